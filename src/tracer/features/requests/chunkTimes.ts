// Measures a streamed response: when its first chunk came, and its longest pause.

import type { Recorder } from '../../recording/recorder.ts';

/** A body that ends sooner after its first chunk was only split, and not streamed. */
const minStreamNs = 10e6;

export class ChunkTimes {
  readonly #firstNs: number;
  #lastNs: number;
  #chunks = 1;
  #pauseNs = 0;
  #pauseEndNs = 0;

  /** To be called for the first chunk. */
  constructor(nowNs: number) {
    this.#firstNs = nowNs;
    this.#lastNs = nowNs;
  }

  add(nowNs: number): void {
    this.#chunks++;
    this.#endPause(nowNs);
  }

  /** To be called before the end of the activity. The time since the last chunk is a pause too. */
  record(recorder: Recorder, activity: number): void {
    this.#endPause(recorder.now());
    if (this.#lastNs - this.#firstNs < minStreamNs) return;
    const pauseStartNs = this.#pauseEndNs - this.#pauseNs;
    recorder.observe('responseStreamed', 0, {
      activity,
      chunks: this.#chunks,
      firstNs: this.#firstNs,
      pauseStartNs,
      pauseEndNs: this.#pauseEndNs,
    });
  }

  #endPause(nowNs: number): void {
    if (nowNs - this.#lastNs > this.#pauseNs) {
      this.#pauseNs = nowNs - this.#lastNs;
      this.#pauseEndNs = nowNs;
    }
    this.#lastNs = nowNs;
  }
}

// Finds the time that a thread has lost to the operating system, and records the stops of its process.

import { isMainThread } from 'node:worker_threads';
import type { ThreadTimes } from '../recording/mapping.ts';
import type { Recorder } from '../recording/recorder.ts';

// Captured at startup, because the program may replace it.
const { round } = Math;

/** Without the addon, no time is known to be lost. */
export class LostTime {
  readonly #recorder: Recorder;
  readonly #addon: ThreadTimes | undefined;
  readonly #buffer = new ArrayBuffer(16);
  readonly #times = new Float64Array(this.#buffer);

  constructor(recorder: Recorder, addon: ThreadTimes | undefined) {
    this.#recorder = recorder;
    this.#addon = addon;
    if (isMainThread) addon?.watchContinues();
  }

  startTurn(): void {
    this.#addon?.refreshTimes();
  }

  /** How long the thread has waited for a CPU, or was stopped, in the turn that started at `startNs`. To be called once, at its end. */
  endTurn(startNs: number): number {
    this.#addon?.takeTimes(this.#buffer);
    return this.#times[0]! + this.recordStop(startNs, this.#times[1]!);
  }

  /**
   * Only the end of a stop is known. It is presumed to have taken all the time before it in which the thread should have run, but slept.
   * @param dueNs - from when the thread should have run
   * @returns the length of the stop; 0 if there was none
   */
  recordStop(dueNs: number, asleepNs: number = Number.POSITIVE_INFINITY): number {
    const agoNs = this.#addon?.sinceContinued();
    if (agoNs === undefined) return 0;
    const recorder = this.#recorder;
    const { clock } = recorder;
    const timeNs = clock.time;
    const readNs = clock.keepingReading(() => clock.read());
    const endNs = readNs - agoNs < timeNs ? readNs - agoNs : timeNs;
    const ns = endNs - dueNs < asleepNs ? endNs - dueNs : asleepNs;
    if (ns <= 0) return 0;
    recorder.observe('processStopped', 0, { pid: 0, ns: round(ns), agoNs: round(timeNs - endNs) }, true);
    return ns;
  }
}

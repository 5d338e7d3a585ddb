// Records which outgoing calls repeat a failed or an open one. Their URLs stay in memory, and the trace gets only a number for each.

import type { Recorder } from '../../recording/recorder.ts';
import { RecentValues } from '../sharedState/recentValues.ts';

export interface Target {
  readonly id: number;
  hasFailed: boolean;
  /** The start of its last call, until that ends; otherwise 0. */
  openNs: number;
}

const maxKeyLength = 500;

export class CallTargets {
  readonly #recorder: Recorder;
  readonly #targets = new RecentValues<Target>();
  #lastId = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  /** To be called right after the record of the call's start. */
  open(key: string, startNs: number): Target | undefined {
    if (key.length > maxKeyLength) return undefined;
    const target = this.#targets.get(key) ?? this.#targets.set(key, { id: ++this.#lastId, hasFailed: false, openNs: 0 });
    if (target.hasFailed || target.openNs !== 0)
      this.#recorder.observe('callRepeated', 0, { target: target.id, openNs: target.openNs }, true);
    target.openNs = startNs;
    return target;
  }

  fail(target: Target, callNs: number): void {
    target.hasFailed = true;
    this.#recorder.observe('callFailed', 0, { callNs, target: target.id });
  }

  close(target: Target, callNs: number): void {
    if (target.openNs === callNs) target.openNs = 0;
  }
}

// Finds the busy time that has no slices at level `watch`, from the samples of the event loop utilization.

import type { UnrecordedWork } from '../model/trace.ts';
import type { ThreadTasks } from './threadTasks.ts';

/** The tracer samples at most every 100 ms. A trace is untrusted, and a sample takes far less space in a file than in memory. */
const minIntervalNs = 50e6;

export class LoopUtilization {
  readonly unrecorded: UnrecordedWork[] = [];
  readonly #thread: ThreadTasks;
  #fromNs = 0;
  #occupiedNs = 0;
  #wasWatching = false;

  constructor(thread: ThreadTasks) {
    this.#thread = thread;
  }

  /** The next sample covers the time from now on. To be called when the series starts, and at the end of a gap. */
  restart(nowNs: number): void {
    this.#fromNs = nowNs;
    this.#occupiedNs = this.#thread.occupiedNs;
  }

  /** `utilization`: the mean since the previous sample. It also counts `Atomics.wait`, which is part of the occupied time. */
  sample(utilization: number, isWatching: boolean): void {
    const [fromNs, toNs] = [this.#fromNs, this.#thread.nowNs];
    const occupiedNs = this.#thread.occupiedNs - this.#occupiedNs;
    const ns = Math.min(1, utilization) * (toNs - fromNs) - occupiedNs;
    if ((isWatching || this.#wasWatching) && ns > 0 && toNs - fromNs >= minIntervalNs)
      this.unrecorded.push({ fromNs, toNs, ns, share: ns / (toNs - fromNs - occupiedNs) });
    this.#wasWatching = isWatching;
    this.restart(toNs);
  }
}

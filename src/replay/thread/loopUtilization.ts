// Finds the busy time that has no slices at level `watch`, from the samples of the event loop utilization.

import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { UnrecordedWork } from '../../model/trace/trace.ts';
import type { ThreadTasks } from './threadTasks.ts';

/** The tracer samples at most every 100 ms. A trace is untrusted, and a sample takes far less space in a file than in memory. */
const minIntervalNs = 50e6;

export class LoopUtilization {
  readonly unrecorded: UnrecordedWork[] = [];
  /** Whether the thread was at level `watch` at any time since the last sample. */
  wasWatching = false;
  readonly #thread: ThreadTasks;
  #fromNs = 0;
  #occupiedNs = 0;
  /** The longest stall since the last sample. */
  #stall: TimeRange = { fromNs: 0, toNs: 0 };

  constructor(thread: ThreadTasks) {
    this.#thread = thread;
  }

  /** The time of the last sample, or of the last restart. */
  get sampledNs(): number {
    return this.#fromNs;
  }

  /** The next sample covers the time from now on. To be called when the series starts, and at the end of a gap. */
  restart(nowNs: number): void {
    this.#fromNs = nowNs;
    this.#occupiedNs = this.#thread.occupiedNs;
    this.#stall = { fromNs: nowNs, toNs: nowNs };
  }

  addStall(startNs: number, endNs: number): void {
    const stall = { fromNs: Math.max(this.#fromNs, startNs), toNs: Math.min(this.#thread.nowNs, endNs) };
    if (lengthOf(stall) > lengthOf(this.#stall)) this.#stall = stall;
  }

  /** `utilization`: the mean since the previous sample. It also counts `Atomics.wait`, which is part of the occupied time. */
  sample(utilization: number, isWatching: boolean): void {
    const [fromNs, toNs] = [this.#fromNs, this.#thread.nowNs];
    const occupiedNs = this.#thread.occupiedNs - this.#occupiedNs;
    const ns = Math.min(1, utilization) * (toNs - fromNs) - occupiedNs;
    if (this.wasWatching && ns > 0 && toNs - fromNs >= minIntervalNs) this.#distribute(ns, occupiedNs, toNs);
    this.wasWatching = isWatching;
    this.restart(toNs);
  }

  /** A stall that the occupied time can't explain gets its part. The rest is spread evenly. */
  #distribute(ns: number, occupiedNs: number, toNs: number): void {
    const [fromNs, stall] = [this.#fromNs, this.#stall];
    const stallNs = Math.min(ns, lengthOf(stall) - occupiedNs);
    if (stallNs < minIntervalNs) return this.#add({ fromNs, toNs }, ns, ns / (toNs - fromNs - occupiedNs));
    const share = (ns - stallNs) / (toNs - fromNs - lengthOf(stall));
    this.#add({ fromNs, toNs: stall.fromNs }, share * (stall.fromNs - fromNs), share);
    this.#add(stall, stallNs, stallNs / lengthOf(stall));
    this.#add({ fromNs: stall.toNs, toNs }, share * (toNs - stall.toNs), share);
  }

  #add(range: TimeRange, ns: number, share: number): void {
    if (ns > 0 && lengthOf(range) > 0) this.unrecorded.push({ ...range, ns, share });
  }
}

function lengthOf({ fromNs, toNs }: TimeRange): number {
  return toNs - fromNs;
}

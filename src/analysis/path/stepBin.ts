// Joins the steps in which the same code ran within a short time. A long path has hundreds of them in each millisecond.

import type { SliceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { lastHoldBefore } from '../time/heldTime.ts';
import { splitByWork } from '../time/threadWork.ts';
import type { StepLabel, WaitChain } from './pathSteps.ts';
import type { StepList } from './stepList.ts';

interface Sum extends StepLabel {
  /** Both are those of the last step. */
  readonly slice: SliceIndex;
  readonly chain: WaitChain | null;
  readonly isAhead: boolean;
  ns: Nanoseconds;
}

/** Is filled from its end. Its steps have the right lengths, but not the order in which the code ran. */
export class StepBin {
  readonly #thread: ThreadIndex;
  readonly #fromNs: Nanoseconds;
  readonly #toNs: Nanoseconds;
  #nowNs: Nanoseconds;
  readonly #sums: Sum[] = [];

  private constructor(thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds) {
    this.#thread = thread;
    this.#fromNs = fromNs;
    this.#toNs = toNs;
    this.#nowNs = toNs;
  }

  /** Null if steps in this time may have to be split. */
  static open(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): StepBin | null {
    const isHeld = (lastHoldBefore(trace, thread, toNs)?.toNs ?? fromNs) > fromNs;
    return isHeld || splitByWork(trace, thread, fromNs, toNs).some(({ kind }) => kind !== 'rest')
      ? null
      : new StepBin(thread, fromNs, toNs);
  }

  /** Whether a step lies in the bin, right before the others. */
  fits(thread: ThreadIndex, startNs: Nanoseconds, endNs: Nanoseconds): boolean {
    return thread === this.#thread && startNs >= this.#fromNs && endNs === this.#nowNs;
  }

  add({ name, source }: StepLabel, slice: SliceIndex, chain: WaitChain | null, isAhead: boolean, startNs: Nanoseconds): void {
    const ns = this.#nowNs - startNs;
    this.#nowNs = startNs;
    const sum = this.#sums.find((each) => each.source === source && each.name === name && each.isAhead === isAhead);
    if (sum === undefined) this.#sums.push({ name, source, slice, chain, isAhead, ns });
    else sum.ns += ns;
  }

  prependTo(steps: StepList): void {
    let endNs = this.#toNs;
    for (const [at, { name, source, slice, chain, isAhead, ns }] of this.#sums.entries()) {
      const startNs = at === this.#sums.length - 1 ? this.#nowNs : endNs - ns;
      steps.prepend({
        what: 'ran',
        name,
        source,
        thread: this.#thread,
        startNs,
        endNs,
        row: { kind: 'slice', index: slice },
        chain,
        isAhead,
      });
      endNs = startNs;
    }
  }
}

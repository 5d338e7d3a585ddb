// Condenses hops to the steps that users care about: messages, new threads, timers, wake-ups, and whatever took long.

import { functionCodes } from '../../model/codes.ts';
import type { SliceIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { lastSliceBy } from '../../model/trace/taskHistory.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { waitReasons } from '../../model/vocabulary.ts';
import { heldFrom } from '../account/readiness.ts';
import { type Point, threadOfSlice, waitBefore } from '../blocks/blocks.ts';
import { wakerOf } from '../blocks/waitCauses.ts';
import { extendChain, type WaitChain } from '../path/pathSteps.ts';
import type { Hop } from './hops.ts';
import { arrivalStep, type ChainStep, momentOfPoint } from './step.ts';

/** Shorter times in which code ran or was ready, and shorter waits inside of Node.js and libraries, are no steps. */
export const minStepNs = 2e6;
const maxSearchedSlices = 1000;

/** Goes back in time: call `enter` and `follow` in turn. */
export class StepCollector {
  /** The latest first. */
  readonly steps: ChainStep[] = [];
  readonly #trace: Trace;
  #chain: WaitChain | null = null;

  constructor(trace: Trace) {
    this.#trace = trace;
  }

  /** The innermost wait in user code that the current block helps to end; −1 if its thread has none. */
  awaitedIn(block: SliceIndex): WaitIndex {
    const { tasks, waits } = this.#trace;
    const wait = this.#chain?.wait ?? -1;
    return wait >= 0 && tasks.thread[waits.task[wait]] === threadOfSlice(this.#trace, block) ? wait : -1;
  }

  /** Passes the code of a block from `point` back to `sinceNs`. */
  enter(point: Point, sinceNs: Nanoseconds): void {
    const trace = this.#trace;
    while (this.#chain !== null && trace.waits.startNs.at(this.#chain.wait) >= sinceNs) this.#chain = this.#chain.outer;
    this.#chain = extendChain(trace, this.#chain, waitBefore(trace, point.block));
    if (point.atNs - sinceNs < minStepNs) return;
    const to = momentOfPoint(trace, point);
    this.steps.push({ kind: 'ran', slice: mainSlice(trace, point, sinceNs), from: { ...to, atNs: sinceNs }, to });
  }

  follow(hop: Hop): void {
    const trace = this.#trace;
    const to = momentOfPoint(trace, hop.to);
    const wait = waitBefore(trace, hop.to.block);
    if (hop.what === 'started') this.steps.push({ ...arrivalStep(trace, eventAt(trace.threads[to.thread], 1)), to });
    else if (hop.event >= 0) this.steps.push(arrivalStep(trace, hop.event));
    else if (wait >= 0 && waitReasons[trace.waits.reason[wait]] !== 'debugger') {
      const heldNs = hop.what === 'waited' ? heldFrom(trace, hop.to.block, hop.atNs) : Infinity;
      const isHeld = hop.to.atNs - heldNs >= minStepNs;
      if (isHeld) this.#addWait({ ...hop, what: 'ready', block: hop.to.block, atNs: heldNs }, wait);
      if (!isHeld || heldNs > hop.atNs) this.#addWait(isHeld ? { ...hop, to: { ...hop.to, atNs: heldNs } } : hop, wait);
      this.#addWaker(hop, wait);
    }
  }

  #addWait(hop: Hop, wait: WaitIndex): void {
    const { waits, tasks } = this.#trace;
    const [from, to] = [momentOfPoint(this.#trace, hop), momentOfPoint(this.#trace, hop.to)];
    const kind = hop.what === 'ready' && from.thread === to.thread ? 'ready' : 'waited';
    const awaited = this.awaitedIn(hop.to.block);
    const outer = awaited < 0 ? wait : awaited;
    const isLastStep = (this.steps.at(-1)?.from.atNs ?? Infinity) >= waits.endNs.at(outer);
    const isWhole = isLastStep && 2 * (to.atNs - from.atNs) >= waits.endNs.at(outer) - waits.startNs.at(outer);
    const isUsers = kind === 'waited' && !hop.isPresumed && (tasks.source[waits.task[wait]] !== 0 || (awaited >= 0 && isWhole));
    if (isUsers || to.atNs - from.atNs >= minStepNs || from.thread !== to.thread)
      this.#addOrRepeat({ kind, wait, outer, isWhole, from, to });
  }

  #addOrRepeat(step: ChainStep & { readonly outer: WaitIndex; readonly wait: WaitIndex }): void {
    const { waits, tasks } = this.#trace;
    const keyOf = ({ kind, outer, wait }: typeof step): string =>
      [kind, waits.task[outer], waits.source[outer], tasks.lane[waits.task[wait]]].join();
    const later = this.steps.at(-1);
    const isLocal = step.from.thread === step.to.thread;
    if (later?.kind !== 'waited' || !isLocal || keyOf(later) !== keyOf(step)) this.steps.push(step);
    else this.steps[this.steps.length - 1] = { ...later, from: step.from, count: (later.count ?? 1) + 1 };
  }

  /** A function that returns to its caller is no step. */
  #addWaker(hop: Hop, wait: WaitIndex): void {
    const trace = this.#trace;
    const { waits, tasks, events } = trace;
    const waker = waits.source[wait] === 0 || waits.awaited[wait] >= 0 ? -1 : wakerOf(trace, wait);
    const task = waker < 0 ? -1 : events.task[waker];
    if (task < 0 || task === waits.task[wait] || tasks.settleEvent[task] === waker || !functionCodes.has(tasks.kind[task])) return;
    const slice = lastSliceBy(trace, task, events.timeNs.at(waker));
    const at = momentOfPoint(trace, hop);
    if (slice >= hop.block && events.timeNs.at(waker) === hop.atNs) this.steps.push({ kind: 'woke', slice, wait, from: at, to: at });
  }
}

/** The innermost slice of user code that ran for most of the time; otherwise the block. */
function mainSlice(trace: Trace, { block, atNs }: Point, sinceNs: Nanoseconds): SliceIndex {
  const { slices, tasks } = trace;
  let main = block;
  for (let slice = block + 1; slice < Math.min(slices.count, block + maxSearchedSlices); slice++) {
    if (threadOfSlice(trace, slice) !== threadOfSlice(trace, block)) continue;
    if (slices.depth[slice] === 0) break;
    const ranNs = Math.min(atNs, slices.endNs.at(slice)) - Math.max(sinceNs, slices.startNs.at(slice));
    if (tasks.source[slices.task[slice]] !== 0 && ranNs > 0.8 * (atNs - sinceNs)) main = slice;
  }
  return main;
}

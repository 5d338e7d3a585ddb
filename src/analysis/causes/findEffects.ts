// Finds what code led to: its messages, threads and marks, and the user code that ran because of it.

import type { EventIndex, SliceIndex } from '../../model/trace/indexes.ts';
import { firstSliceAfter, lastSliceBy } from '../../model/trace/taskHistory.ts';
import { countEventsBefore, eventAt, isDeparture } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { type EventKind, eventKinds, taskKinds } from '../../model/vocabulary.ts';
import { actorOf, blockOf, type Point, pointOfEvent, threadOfSlice } from '../blocks/blocks.ts';
import { hopsInto } from './hops.ts';
import { type ChainStep, eventStep, resumeStep } from './step.ts';

const shownKinds: ReadonlySet<EventKind> = new Set(['send', 'spawn', 'mark', 'abort']);
/** The limits of one search, in blocks and events. */
const maxWork = 5000;
/** Code that a block makes ready runs soon after it. */
const maxBlocksAhead = 300;

/** A part of a block. Times are not exact, so `slice` separates a called function from its callers. */
export interface Code {
  readonly start: Point;
  readonly toNs: Nanoseconds;
  readonly slice: SliceIndex;
}

/** In order of time. Looks through the code of Node.js and libraries. */
export function findEffects(trace: Trace, code: Code): readonly ChainStep[] {
  return new EffectSearch(trace).search(code).sort((a, b) => a.to.atNs - b.to.atNs);
}

/** The code before the callback of a handle that was opened without records, as at level `watch`, need not be related to it. */
function isUnknownHandle({ tasks, slices }: Trace, block: SliceIndex): boolean {
  const task = slices.task[block];
  return taskKinds[tasks.kind[task]] === 'io' && tasks.parent[task] < 0;
}

class EffectSearch {
  readonly #trace: Trace;
  readonly #steps: ChainStep[] = [];
  /** By block: the part of it that is an effect. */
  readonly #reached = new Map<SliceIndex, readonly [Nanoseconds, Nanoseconds]>();
  readonly #seen = new Set<SliceIndex>();
  readonly #causes = new Map<SliceIndex, readonly Point[]>();
  #work = 0;

  constructor(trace: Trace) {
    this.#trace = trace;
  }

  search({ start, toNs: endNs, slice }: Code): ChainStep[] {
    this.#reached.set(start.block, [start.atNs, endNs]);
    for (const [block, [fromNs, toNs]] of this.#reached) {
      if (this.#work >= maxWork) break;
      this.#readEvents({ start: { block, atNs: fromNs }, toNs, slice: Math.max(block, slice) });
      for (let ahead = 1; ahead <= maxBlocksAhead; ahead++) {
        const later = blockOf(this.#trace, block, ahead);
        if (later < 0) break;
        if (this.#causesOf(later).some((from) => from.block === block && from.atNs >= fromNs && from.atNs <= toNs)) this.#reach(later);
      }
      this.#work += maxBlocksAhead / 10;
    }
    return this.#steps;
  }

  /** A handle is called for what arrives, not because it was opened. */
  #causesOf(block: SliceIndex): readonly Point[] {
    const known = this.#causes.get(block);
    if (known !== undefined) return known;
    const hops = hopsInto(this.#trace, { block, atNs: this.#trace.slices.startNs.at(block) });
    const isFromOutside = hops.some(({ what }) => what === 'message') || isUnknownHandle(this.#trace, block);
    const causes = isFromOutside ? [] : hops.filter(({ isPresumed }) => !isPresumed);
    this.#causes.set(block, causes);
    this.#work += hops.length;
    return causes;
  }

  #readEvents({ start: { block, atNs: fromNs }, toNs, slice }: Code): void {
    const trace = this.#trace;
    const thread = trace.threads[threadOfSlice(trace, block)];
    for (let at = countEventsBefore(trace, thread, fromNs) + 1; at <= thread.eventCount && this.#work++ < maxWork; at++) {
      const event = eventAt(thread, at);
      if (trace.events.timeNs.at(event) > toNs) break;
      const isCallers = slice > block && lastSliceBy(trace, actorOf(trace, event), toNs) < slice;
      if (!isCallers && pointOfEvent(trace, event)?.block === block) this.#readEvent(event);
    }
  }

  #readEvent(event: EventIndex): void {
    const { events } = this.#trace;
    const kind = eventKinds[events.kind[event]];
    const task = events.task[event];
    if (shownKinds.has(kind) && !isDeparture(this.#trace, event)) this.#steps.push(eventStep(this.#trace, event));
    else if (kind === 'create' && task >= 0) this.#reach(firstSliceAfter(this.#trace, task, -Infinity));
    else if (kind === 'block' && task >= 0 && isUserTask(this.#trace, task))
      this.#reach(firstSliceAfter(this.#trace, task, events.timeNs.at(event)));
  }

  #reach(slice: SliceIndex): void {
    const { slices } = this.#trace;
    if (slice < 0 || this.#seen.has(slice) || this.#reached.has(slice)) return;
    this.#seen.add(slice);
    if (isUserTask(this.#trace, slices.task[slice])) this.#steps.push(resumeStep(this.#trace, slice));
    else if (slices.depth[slice] === 0) this.#reached.set(slice, [slices.startNs.at(slice), slices.endNs.at(slice)]);
  }
}

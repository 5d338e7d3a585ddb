// A step in a chain of causes, and the steps that single rows of a trace make.

import type { EventIndex, SliceIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type Point, threadOfSlice } from '../blocks/blocks.ts';

export interface Moment {
  readonly thread: ThreadIndex;
  readonly atNs: Nanoseconds;
}

/** `count`: the number of equal steps of a loop that it represents. */
export type ChainStep = { readonly from: Moment; readonly to: Moment; readonly count?: number } & (
  | { readonly kind: 'event'; readonly event: EventIndex }
  /** `event` is a receive, an accept, a join or the start of a thread. */
  | { readonly kind: 'arrived'; readonly event: EventIndex }
  | { readonly kind: 'ran' | 'resumed'; readonly slice: SliceIndex }
  /** The slice ended a wait of another task, as the release of a lock does. */
  | { readonly kind: 'woke'; readonly slice: SliceIndex; readonly wait: WaitIndex }
  /** `outer`: the wait in user code that contains `wait`, or else `wait`. `isWhole`: it consists of little more than this step. */
  | { readonly kind: 'waited' | 'ready'; readonly wait: WaitIndex; readonly outer: WaitIndex; readonly isWhole: boolean }
);

export function momentOfEvent(trace: Trace, event: EventIndex): Moment {
  return { thread: threadOfEvent(trace, event), atNs: trace.events.timeNs.at(event) };
}

export function momentOfPoint(trace: Trace, { block, atNs }: Point): Moment {
  return { thread: threadOfSlice(trace, block), atNs };
}

export function eventStep(trace: Trace, event: EventIndex): ChainStep {
  return { kind: 'event', event, from: momentOfEvent(trace, event), to: momentOfEvent(trace, event) };
}

/** From the cause of the event, if that is known. */
export function arrivalStep(trace: Trace, event: EventIndex): ChainStep {
  const cause = trace.events.cause[event];
  return { kind: 'arrived', event, from: momentOfEvent(trace, cause < 0 ? event : cause), to: momentOfEvent(trace, event) };
}

export function resumeStep(trace: Trace, slice: SliceIndex): ChainStep {
  const start = { thread: threadOfSlice(trace, slice), atNs: trace.slices.startNs.at(slice) };
  return { kind: 'resumed', slice, from: start, to: start };
}

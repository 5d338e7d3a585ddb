// Finds the members of a `Promise.all` behind a slice. Its link to a waker leads only to the member that has settled last.

import type { SliceIndex } from '../../model/trace/indexes.ts';
import { aggregateOfWait } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { waitBefore } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { createWakerSearch, linksOf, type Waker } from './sliceLinks.ts';

const none: readonly never[] = [];
const wakerSearchOf = oncePerTrace(createWakerSearch);

/** For a `Promise.all` of a package: the reactions to its other members. */
export function joinedReactions(trace: Trace, slice: SliceIndex): readonly SliceIndex[] {
  const members = trace.attribution?.joins?.get(trace.slices.task[slice]);
  return members?.map((member) => trace.tasks.lastSlice[member]) ?? none;
}

/** For a `Promise.all` of the user: what has settled its members. */
export function joinedWakers(trace: Trace, slice: SliceIndex): readonly Waker[] {
  const { slices, tasks, aggregates } = trace;
  const row = tasks.source[slices.task[slice]] === 0 ? -1 : aggregateOfWait(trace, waitBefore(trace, slice));
  if (row < 0) return none;
  const first = aggregates.firstMember[row];
  const length = aggregates.firstMember[row + 1] - first;
  const wakers = Array.from({ length }, (_, at) => wakerSearchOf(trace)(aggregates.memberSettle[first + at]));
  return wakers.filter((waker) => waker.slice < slice);
}

/** All that has directly led to a slice: earlier slices in its context, and responses. */
export function causesOf(trace: Trace, slice: SliceIndex): readonly Waker[] {
  const { begunIn, wokenIn, response, context } = linksOf(trace);
  const earlier = [begunIn[slice], ...joinedReactions(trace, slice)].map((each) => ({ slice: each, response: -1 }));
  const all = [...earlier, { slice: wokenIn[slice], response: response[slice] }, ...joinedWakers(trace, slice)];
  return all.map((cause) => (context[cause.slice] === context[slice] ? cause : { ...cause, slice: -1 }));
}

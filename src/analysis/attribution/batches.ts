// Finds the commands and outgoing calls that a library has sent once for several requests, as a data loader does.
//
//     /a waits ─┐                                  ┌─ /a resumes       All have begun to wait before the dispatch,
//     /b waits ─┼─ dispatch ── query ⋯ response ───┼─ /b resumes       and one callback settles a promise for each.
//     /c waits ─┘                                  └─ /c resumes
//
// A lock differs in at least one way. Its holder was resumed by a handover, releases it before it returns, and resumes a single request,
// or also those that began to wait during the query.
//
// A dispatch that sends several commands may send one for each request, or each for all. The trace does not show which.

import { functionCodes } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { EventIndex, SliceIndex, SpanIndex } from '../../model/trace/indexes.ts';
import { resourceOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { waitBefore } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { awaitedWorkOf } from './awaitedWork.ts';
import { commandOfSpan } from './commandFacts.ts';
import { firstReaction, handoversOf } from './handovers.ts';
import { causesOf } from './joinedWork.ts';
import { isHandedOver, ledBy, linksOf, sliceAt } from './sliceLinks.ts';

export interface Batch {
  /** At least two, in the order in which they were resumed. None if the batch has several commands. */
  readonly requests: readonly SpanIndex[];
  /** The slice that has given them their results. */
  readonly settler: SliceIndex;
}

/** By command or outgoing call. O(slices). */
export const batchesOf: (trace: Trace) => ReadonlyMap<SpanIndex, Batch> = oncePerTrace((trace) => {
  const { wokenIn, response, context } = linksOf(trace);
  const { resumed, grants } = handoversOf(trace);
  const settlers = new Map(resumed.filter((slice) => !grants.has(slice)).map((slice): [SliceIndex, SliceIndex[]] => [wokenIn[slice], []]));
  const batches = new Map<SpanIndex, Batch>();
  if (settlers.size === 0) return batches;

  for (let slice = 0; slice < trace.slices.count; slice++) if (wokenIn[slice] >= 0) settlers.get(wokenIn[slice])?.push(slice);
  for (const [settler, waiters] of settlers) {
    if (waiters.length < 2 || waiters.some((slice) => grants.has(slice))) continue;
    const span = response[firstReaction(trace, settler)];
    const members = span < 0 ? [] : findMembers(trace, span, settler, firstWaiters(trace, waiters));
    const requests = [...new Set(members.map((slice) => context[slice]))];
    if (requests.length < 2) continue;
    const sent = findSent(trace, settler, lastToWait(trace, members), settlers);
    for (const sibling of askedIn(trace).get(askingSlice(trace, span)) ?? []) sent.add(sibling);
    for (const each of sent) batches.set(each, { requests: sent.size === 1 ? requests : [], settler });
  }
  return batches;
});

/** The first one of each promise. The others have found it in a cache. */
function firstWaiters(trace: Trace, waiters: readonly SliceIndex[]): readonly SliceIndex[] {
  const bySettle = new Map<EventIndex, SliceIndex>();
  for (const slice of waiters) entryOf(bySettle, trace.waits.wokenBy[waitBefore(trace, slice)], () => slice);
  return [...bySettle.values()];
}

function findMembers(trace: Trace, span: SpanIndex, settler: SliceIndex, waiters: readonly SliceIndex[]): readonly SliceIndex[] {
  const links = linksOf(trace);
  const { begunIn, context, response, turn } = links;
  const awaited = awaitedWorkOf(trace).slices;
  const members = waiters.filter((slice) => isHandedOver(trace, links, slice) || awaited[slice] === 1);
  const path = pathAfter(trace, askingSlice(trace, span), lastToWait(trace, members));
  const { grants } = handoversOf(trace);
  if (path.length === 0 || path.some((slice) => isHandedOver(trace, links, slice) && !grants.has(slice))) return [];

  // A request that has waited for the sender itself can be the holder of a lock. In a batch, it is the one that has set the timer.
  if (awaited[settler] === 1) {
    const dispatch = path.at(-1)!;
    const waiting = begunIn[members[0]];
    const isSetLater = turn[dispatch] !== turn[waiting] && settingSlice(trace, dispatch) > waiting;
    if (context[members[0]] !== context[settler] || isSetLater || response[dispatch] >= 0) return [];
  }
  return members;
}

/** The slice in which a callback was scheduled, or a function has begun to wait. An interval has run in between. */
function settingSlice(trace: Trace, slice: SliceIndex): SliceIndex {
  const { kind, parent, createdNs } = trace.tasks;
  const task = trace.slices.task[slice];
  return functionCodes.has(kind[task]) ? linksOf(trace).begunIn[slice] : sliceAt(trace, parent[task], createdNs.at(task));
}

function lastToWait(trace: Trace, members: readonly SliceIndex[]): SliceIndex {
  const { begunIn } = linksOf(trace);
  return members.reduce((last, slice) => Math.max(last, begunIn[slice]), -1);
}

/** The commands and calls that have led to `settler`, and were asked for after `limit`. The search ends at the previous batch of a loop. */
function findSent(trace: Trace, settler: SliceIndex, limit: SliceIndex, settlers: ReadonlyMap<SliceIndex, unknown>): Set<SpanIndex> {
  const sent = new Set<SpanIndex>();
  const reached = new Set([settler]);
  for (const slice of reached)
    for (const cause of causesOf(trace, slice)) {
      if (cause.response >= 0 && askingSlice(trace, cause.response) > limit) sent.add(cause.response);
      if (cause.slice > limit && !settlers.has(cause.slice)) reached.add(cause.slice);
    }
  return sent;
}

/** By slice: the commands and calls that it has asked for, as far as their responses have resumed code. */
const askedIn = oncePerTrace((trace) => {
  const answered = new Set(linksOf(trace).response.filter((span) => span >= 0));
  return Map.groupBy(answered, (span) => askingSlice(trace, span));
});

/** A slice and those that have led to it, as far as they have run after `limit`. The last one is the dispatch. */
function pathAfter(trace: Trace, last: SliceIndex, limit: SliceIndex): readonly SliceIndex[] {
  const path: SliceIndex[] = [];
  for (let slice = last; slice > limit; slice = ledBy(linksOf(trace), slice)) path.push(slice);
  return path;
}

/** The slice that has asked for a command, or made an outgoing call; −1 if unknown. */
export function askingSlice(trace: Trace, span: SpanIndex): SliceIndex {
  const command = commandOfSpan(trace).get(span);
  if (command !== undefined) return command.asker === null ? -1 : sliceAt(trace, command.asker.task, command.asker.atNs);
  const task = trace.spans.task[span];
  const slice = sliceAt(trace, task, trace.spans.startNs.at(span));
  // The pool of undici creates a scope for each call that it queues, and makes the call in it later.
  const isQueued = slice >= 0 && resourceOf(trace, task) === 'scope' && trace.slices.previous[trace.tasks.lastSlice[task]] < 0;
  return isQueued ? linksOf(trace).begunIn[slice] : slice;
}

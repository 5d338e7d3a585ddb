// Links each slice to the slices that have led to it, and to the request in whose async context it runs.

import { functionCodes, taskCode } from '../../model/codes.ts';
import type { EventIndex, SliceIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { lastSliceBy } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { callStartedAt } from '../activities/callStarts.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { pointOfThread, waitBefore } from '../blocks/blocks.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { bySettle } from './answerCauses.ts';
import { isSharedHandle, recordedOwnerAt } from './owners.ts';

/** The columns are by slice, and have −1 for "none". A link always leads to an earlier slice. */
export interface SliceLinks {
  /** The previous slice of its task, or the one that has created the task. None for the callback of a socket. */
  readonly begunIn: Int32Array;
  /** The slice that has settled the promise for which it has waited. */
  readonly wokenIn: Int32Array;
  /** The command or the outgoing call whose response has resumed it. */
  readonly response: Int32Array;
  /** The request, job or test. Unlike an owner, it is passed on after that has ended. */
  readonly context: Int32Array;
  /** The last callback of the event loop. The slice is that callback, or one of its ticks and microtasks. */
  readonly turn: Int32Array;
}

export interface Waker {
  readonly slice: SliceIndex;
  readonly response: SpanIndex;
}

/** Promises that only follow each other. */
const maxFollowed = 256;
const noWaker: Waker = { slice: -1, response: -1 };
const microtaskCodes: ReadonlySet<number> = new Set([taskCode.promise, taskCode.tick, taskCode.microtask, ...functionCodes]);

/** O(slices). Those before the first request of their thread have no links. */
export const linksOf: (trace: Trace) => SliceLinks = oncePerTrace((trace) => {
  const { slices, tasks, waits } = trace;
  const [begunIn, wokenIn, response, context, turn] = Array.from({ length: 5 }, () => new Int32Array(slices.count).fill(-1));
  const findWaker = createWakerSearch(trace);
  const firstStarts = activitiesOf(trace).map((own) => (own.length === 0 ? Infinity : trace.spans.startNs.at(own[0])));
  const latestTurns = new Int32Array(trace.threads.length);
  for (let slice = 0; slice < slices.count; slice++) {
    const task = slices.task[slice];
    if (slices.depth[slice] === 0 && !microtaskCodes.has(tasks.kind[task])) latestTurns[tasks.thread[task]] = slice;
    turn[slice] = latestTurns[tasks.thread[task]];
    if (slices.endNs.at(slice) < firstStarts[tasks.thread[task]]) continue;
    if (isSharedHandle(trace, task)) {
      // The parser of HTTP calls the handler of the request that it has just read.
      context[slice] = recordedOwnerAt(trace, task, slices.endNs.at(slice));
      continue;
    }
    const begun = slices.previous[slice] < 0 ? sliceAt(trace, tasks.parent[task], tasks.createdNs.at(task)) : slices.previous[slice];
    if (begun < slice) begunIn[slice] = begun;
    const owner = recordedOwnerAt(trace, task, slices.startNs.at(slice));
    context[slice] = owner < 0 ? (context[begunIn[slice]] ?? -1) : owner;

    if (tasks.kind[task] !== taskCode.promise && !functionCodes.has(tasks.kind[task])) continue;
    const waker = findWaker(waits.wokenBy[waitBefore(trace, slice)] ?? -1);
    if (waker.slice < slice) wokenIn[slice] = waker.slice;
    response[slice] = waker.response;
  }
  return { begunIn, wokenIn, response, context, turn };
});

/** The function returns the code behind the settle of a promise. That promise may have followed others. */
export function createWakerSearch(trace: Trace): (settle: EventIndex) => Waker {
  const { events, slices, tasks } = trace;
  const commands = bySettle(trace);
  const callOf = callSearchOf(trace);
  return (settle) => {
    for (let event = settle, step = 0; event >= 0 && step < maxFollowed; event = events.cause[event], step++) {
      const atNs = events.timeNs.at(event);
      const slice = sliceAt(trace, events.task[event], atNs);
      const command = commands.get(event);
      if (command !== undefined) return { slice: -1, response: command.span };
      // An async function of the user settles its promise right after its last slice.
      const isReturn = events.cause[event] < 0 && functionCodes.has(tasks.kind[events.task[event]]);
      if (slice >= 0 && (isReturn || slices.endNs.at(slice) >= atNs)) return { slice, response: callOf(slice) };
    }
    return noWaker;
  };
}

/** The function returns the outgoing call whose status a slice has read, or whose end it passes on; −1 if none. */
const callSearchOf = oncePerTrace((trace) => {
  const { slices, spans, tasks } = trace;
  const byAnswer = new Map<SliceIndex, SpanIndex>();
  const byEnd = new Map<SliceIndex, SpanIndex>();
  for (const { task, timeNs, callNs } of observationsOf(trace, 'callAnswered')) {
    if (task < 0) continue;
    const call = callStartedAt(trace, tasks.thread[task], callNs);
    byAnswer.set(sliceAt(trace, task, timeNs), call);
    const end = spans.endNs.at(call) >= timeNs ? pointOfThread(trace, tasks.thread[task], spans.endNs.at(call)) : null;
    if (end === null || !isSharedHandle(trace, slices.task[end.block])) continue;
    const callback = outermost(trace, end.block);
    byEnd.set(callback, byEnd.has(callback) ? -1 : call);
  }
  return (slice: SliceIndex): SpanIndex => {
    if (byEnd.size === 0 || byAnswer.has(slice)) return byAnswer.get(slice) ?? -1;
    // A client such as Axios settles its promise when the stream of the body has ended, some ticks later.
    let first = slice;
    for (let step = 0; step < maxFollowed && tasks.kind[slices.task[first]] === taskCode.tick; step++)
      first = sliceAt(trace, tasks.parent[slices.task[first]], tasks.createdNs.at(slices.task[first]));
    return byEnd.get(outermost(trace, first)) ?? -1;
  };
});

function outermost({ slices, tasks }: Trace, inner: SliceIndex): SliceIndex {
  const thread = tasks.thread[slices.task[inner]];
  let slice = inner;
  while (slices.depth[slice] > 0 || (slice >= 0 && tasks.thread[slices.task[slice]] !== thread)) slice--;
  return slice;
}

export function sliceAt(trace: Trace, task: TaskIndex, atNs: Nanoseconds): SliceIndex {
  return task < 0 ? -1 : lastSliceBy(trace, task, atNs);
}

/** Whether code in another context has resumed it, as the release of a lock does. A socket and a response do not count. */
export function isHandedOver(trace: Trace, { wokenIn, response, context }: SliceLinks, slice: SliceIndex): boolean {
  const waker = wokenIn[slice];
  if (waker < 0 || response[slice] >= 0) return false;
  return context[slice] >= 0 && context[waker] !== context[slice] && !isSharedHandle(trace, trace.slices.task[waker]);
}

/** The slice that has resumed it within its own context, or else the one in which its wait has begun. */
export function ledBy({ begunIn, wokenIn, context }: SliceLinks, slice: SliceIndex): SliceIndex {
  const waker = wokenIn[slice];
  return waker >= 0 && context[waker] === context[slice] ? waker : begunIn[slice];
}

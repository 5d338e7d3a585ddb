// Finds the requests that ended without the response of their handler, and the calls that were working on that response.

import { activityCode, spanCode, taskCode } from '../../model/codes.ts';
import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { findAncestor } from '../ancestors.ts';
import { ownerOf, tasksOfActivity } from '../attribution/owners.ts';
import { startedSpansOf } from '../attribution/startedSpans.ts';
import { pointOfThread } from '../blocks/blocks.ts';
import { stageOfCall } from '../calls/callParts.ts';
import { isTimerBlock, localCauses } from '../causes/localCauses.ts';
import { closingLineOf } from '../hangs/closingLine.ts';
import { spansByThread } from '../spansByThread.ts';
import type { GiveUp } from './giveUp.ts';
import { isCall, isPendingAt, waitFrom } from './taskFacts.ts';

export const requestsOf: ReturnType<typeof spansByThread> = spansByThread('request');

/** The statuses with which a server says that it has stopped waiting. */
const timeoutStatuses: readonly number[] = [408, 503, 504];
const maxBlocks = 12;

/** O(requests + the tasks of those that are found). */
export function findRequestEnds(trace: Trace): readonly GiveUp[] {
  const { spans, threads, tasks, slices } = trace;
  return requestsOf(trace).flatMap((own, thread) =>
    own.flatMap((request): GiveUp[] => {
      const atNs = spans.endNs.at(request);
      const isClosed = spans.outcome[request] === activityCode.unfinished && atNs < threads[thread].endNs;
      if (!isClosed && !timeoutStatuses.includes(spans.status[request])) return [];
      const moment = { thread, atNs, block: -1, request, spans: [], caller: -1 };
      if (isClosed) {
        const source = closingLineOf(trace, request);
        const closed = {
          ...moment,
          kind: source === null ? 'disconnect' : 'close',
          source: source ?? 0,
          spans: relayedCalls(trace, request, atNs),
        } as const;
        const work = workOfRequest(trace, request, atNs);
        return [work.length > 0 ? { ...closed, tasks: work } : { ...closed, tasks: loopsOf(trace, request, atNs), isPresumed: true }];
      }
      const causes = [...localCauses(trace, pointOfThread(trace, thread, atNs), maxBlocks)];
      const fired = causes.find((block) => isTimerBlock(trace, block));
      if (fired === undefined) return [];
      // A call that has waited for that timer has responded itself.
      const resumed = new Set(causes.map((block) => slices.task[block]));
      const work = workOfRequest(trace, request, atNs).filter((task) => !resumed.has(task));
      return [{ ...moment, kind: 'timeout', source: tasks.source[slices.task[fired]], tasks: work }];
    }),
  );
}

/** The outgoing calls of a request whose bodies were still arriving when it ended. They go on even if its handler has returned. */
function relayedCalls(trace: Trace, request: SpanIndex, atNs: Nanoseconds): readonly SpanIndex[] {
  const { kind, endNs } = trace.spans;
  const own = (startedSpansOf(trace).get(request) ?? []).filter(({ owner }) => owner?.basis === 'recorded').map(({ span }) => span);
  return own.filter(
    (span) => kind[span] === spanCode.outgoing && endNs.at(span) > atNs && stageOfCall(trace, span, atNs)?.stage === 'answered',
  );
}

/** The outermost calls, reactions and timers that are pending for a request at a time. */
export function workOfRequest(trace: Trace, request: SpanIndex, atNs: Nanoseconds): readonly TaskIndex[] {
  const { tasks } = trace;
  const own = [...tasksOfActivity(trace, request)].filter((task) => isUserCall(trace, task) && tasks.createdNs.at(task) <= atNs);
  const callerOf = (task: TaskIndex): TaskIndex => {
    const found = findAncestor(trace, tasks.parent[task], (at) => isCall(trace, at) || ownerOf(trace, at)?.span !== request);
    return ownerOf(trace, found)?.span === request ? found : -1;
  };
  // Synchronous code, such as a middleware, starts its background work before it passes the request on.
  const last = own.findLast((task) => isHandler(trace, request, task)) ?? own.findLast((task) => isCall(trace, task) && callerOf(task) < 0);
  const hasAsyncHandler = last !== undefined && isPendingAt(trace, last, atNs);
  return own.filter((task) => {
    if (!isPendingAt(trace, task, atNs)) return false;
    if (task === last || tasks.kind[task] === taskCode.interval) return true;
    const caller = callerOf(task);
    if (caller >= 0 && isPendingAt(trace, caller, atNs)) return false;
    if (!isCall(trace, task)) return !hasAsyncHandler && tasks.kind[task] !== taskCode.io;
    // A package goes on with a response whose handler has returned a stream.
    const isCalledBack = caller >= 0 && !isUserCall(trace, tasks.parent[task]) && tasks.isObserved[task] === 1;
    return isCalledBack || factsAt(trace, tasks.source[task]).isPackageCallback === true;
  });
}

/** If the handler has returned without ending its response, a loop that it has started may be writing that. */
function loopsOf(trace: Trace, request: SpanIndex, atNs: Nanoseconds): readonly TaskIndex[] {
  const isLooping = (task: TaskIndex): boolean => factsAt(trace, trace.waits.source[waitFrom(trace, task, atNs)]).isInLoop === true;
  return [...tasksOfActivity(trace, request)]
    .filter((task) => isCall(trace, task) && isPendingAt(trace, task, atNs) && isLooping(task))
    .slice(0, 1);
}

/** Whether its function is the last one that has received the request. */
function isHandler(trace: Trace, request: SpanIndex, task: TaskIndex): boolean {
  const { sources, spans, tasks } = trace;
  const handler = spans.source[request];
  const own = tasks.source[task];
  return isCall(trace, task) && handler > 0 && sources.file[handler] === sources.file[own] && sources.line[handler] === sources.line[own];
}

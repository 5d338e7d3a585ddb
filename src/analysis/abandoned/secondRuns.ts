// Finds the retry that has started while the abandoned work was still in progress.

import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { sortIntoBuckets } from '../../model/columns/selectRows.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callStartedAt } from '../activities/callStarts.ts';
import { activityOfMessage, exchangeOf } from '../activities/httpExchanges.ts';
import { nextAttemptOf } from '../attribution/handoffs.ts';
import { tasksOfActivity } from '../attribution/owners.ts';
import { type Point, pointOfEvent, pointOfTask } from '../blocks/blocks.ts';
import { haveSameBody } from '../calls/callBodies.ts';
import { retriesOf } from '../calls/retries.ts';
import { localCauses } from '../causes/localCauses.ts';
import type { Evidence } from '../findings/finding.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { Operation } from './effects.ts';
import type { GiveUp } from './giveUp.ts';
import { isPendingAt, waitFrom } from './taskFacts.ts';

const maxBlocks = 64;
/** In a server, other requests call the same function meanwhile. */
const maxCandidates = 30;

const callsByLane = oncePerTrace(({ tasks, lanes }) => sortIntoBuckets(tasks.count, lanes.length, (task) => tasks.lane[task]));
const repeatsByOpenCall = oncePerTrace((trace) =>
  Map.groupBy(observationsOf(trace, 'callRepeated'), ({ task, openNs }) => callStartedAt(trace, trace.tasks.thread[task], openNs)),
);

/** The first calls of its function that have started after the moment, while it was pending. */
export function laterCallsOf(trace: Trace, { atNs }: GiveUp, call: TaskIndex): readonly TaskIndex[] {
  const { lane, createdNs } = trace.tasks;
  const calls = callsByLane(trace)(lane[call]);
  const next = countBefore(calls.length, (at) => createdNs.at(calls[at]) < atNs);
  return [...calls.subarray(next, next + maxCandidates)].filter((each) => each !== call && isPendingAt(trace, call, createdNs.at(each)));
}

/** A call of the same function that follows from the moment. */
export function retryOfCall(trace: Trace, giveUp: GiveUp, call: TaskIndex): Evidence | null {
  const index = laterCallsOf(trace, giveUp, call).find((each) =>
    followsFrom(trace, pointOfEvent(trace, trace.tasks.createEvent[each]), giveUp),
  );
  return index === undefined ? null : { kind: 'task', index };
}

/** An equal outgoing call that follows from the moment. */
export function retryOfRequest(trace: Trace, giveUp: GiveUp, { span }: Operation): Evidence | null {
  const repeats = repeatsByOpenCall(trace).get(span) ?? [];
  const equal = repeats
    .slice(0, maxCandidates)
    .filter(({ timeNs }) => haveSameBody(trace, span, callStartedAt(trace, giveUp.thread, timeNs)));
  const repeat = equal.find(({ task, timeNs }) => followsFrom(trace, pointOfTask(trace, task, timeNs), giveUp));
  const index = repeat === undefined ? -1 : callStartedAt(trace, giveUp.thread, repeat.timeNs);
  return index < 0 ? null : { kind: 'span', index };
}

/** Code that aborts one call and starts the next replaces it, and does not repeat it. */
function followsFrom(trace: Trace, point: Point | null, { block, kind }: GiveUp): boolean {
  if (kind === 'abort' && point?.block === block) return false;
  return [...localCauses(trace, point, maxBlocks)].includes(block);
}

/** The next attempt of an expired job, if it has started while `call` was pending. */
export function retryOfJob(trace: Trace, { request }: GiveUp, call: TaskIndex): Evidence | null {
  const index = nextAttemptOf(trace, request);
  return index >= 0 && isPendingAt(trace, call, trace.spans.startNs.at(index)) ? { kind: 'span', index } : null;
}

/** By a request at a traced server: the one with which its client has repeated it. */
const repeatedRequests = oncePerTrace((trace) => {
  const served = (call: number): number => {
    const span = activityOfMessage(trace, exchangeOf(trace, call)?.request ?? -1);
    return trace.spans.kind[span] === spanCode.request ? span : -1;
  };
  return new Map(Array.from(retriesOf(trace).byCall, ([retry, { failed }]) => [served(failed), served(retry)]));
});

/** HTTP allows a client to repeat a request with any other method. */
const notIdempotent = /^(?:POST|PATCH) /;

/** The request with which the client has tried again; −1 if none is known. */
function repetitionOf(trace: Trace, { request }: GiveUp): number {
  return request < 0 ? -1 : (repeatedRequests(trace).get(request) ?? -1);
}

/** The repeated request, if it has come to wait at the line where `call` was still waiting. With an idempotency key, it does not. */
export function retryOfHandler(trace: Trace, giveUp: GiveUp, call: TaskIndex): Evidence | null {
  const { spans, strings, waits } = trace;
  const index = repetitionOf(trace, giveUp);
  if (index < 0 || !notIdempotent.test(strings[spans.name[index]]) || !isPendingAt(trace, call, spans.startNs.at(index))) return null;
  const source = waits.source[waitFrom(trace, call, Math.max(giveUp.atNs, spans.startNs.at(index)))];
  const isRepeated = tasksOfActivity(trace, index).some((task) => waitsOf(trace, task).some((wait) => waits.source[wait] === source));
  return source > 0 && isRepeated ? { kind: 'span', index } : null;
}

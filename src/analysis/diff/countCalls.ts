// Counts how the outgoing calls, commands and child processes of an operation have ended. A program that catches their errors succeeds.

import { eventCode } from '../../model/codes.ts';
import type { EventIndex, SpanIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { outgoingCallsOf } from '../activities/callStarts.ts';
import { hasFailed } from '../activities/taskActivities.ts';
import { commandOfSpan, commandsOf } from '../attribution/commandFacts.ts';
import { startsByOperation } from '../attribution/operationWork.ts';
import { ownerOfStart } from '../attribution/remoteWork.ts';
import { startsOf } from '../attribution/startedSpans.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface OutcomeCounts {
  readonly count: number;
  readonly failed: number;
  readonly refused: number;
}

export const minClientError = 400;

export const noCalls: OutcomeCounts = { count: 0, failed: 0, refused: 0 };

/** How many connections a pool opens is a matter of chance, so only those that have failed count. */
const callsOf = oncePerTrace((trace): ReadonlySet<SpanIndex> => {
  const followed = commandsOf(trace).filter(({ isFollowed }) => isFollowed);
  const commands = followed.filter(({ role, span }) => role !== 'connect' || hasFailed(trace, span));
  return new Set([...outgoingCallsOf(trace).flat(), ...commands.map(({ span }) => span)]);
});

const callsByOwner = oncePerTrace((trace) =>
  Map.groupBy(callsOf(trace), (span) => ownerOfStart(trace, startsOf(trace).get(span)!)?.span ?? -1),
);

export function countCallsOf(trace: Trace, activities: readonly SpanIndex[]): OutcomeCounts {
  const callsOfActivity = (activity: SpanIndex): readonly SpanIndex[] => {
    const starts = startsByOperation(trace).get(activity);
    if (starts === undefined) return callsByOwner(trace).get(activity) ?? [];
    return starts.map(({ span }) => span).filter((span) => callsOf(trace).has(span));
  };
  return countOutcomes(trace, activities.flatMap(callsOfActivity));
}

export function countCallsWithoutOwner(trace: Trace): OutcomeCounts {
  return withChildren(countOutcomes(trace, callsByOwner(trace).get(-1) ?? []), trace, Number.POSITIVE_INFINITY);
}

export function countCallsUntil(trace: Trace, untilNs: Nanoseconds): OutcomeCounts {
  const started = [...callsOf(trace)].filter((span) => trace.spans.startNs.at(span) <= untilNs);
  return withChildren(countOutcomes(trace, started), trace, untilNs);
}

/** A signal may be meant, and a traced child has an outcome of its own. Both only rule out a gain, as a status 4xx does. */
function withChildren(calls: OutcomeCounts, trace: Trace, untilNs: Nanoseconds): OutcomeCounts {
  const { events, strings } = trace;
  const exits = childExitsOf(trace).filter((event) => events.timeNs.at(event) <= untilNs);
  const endingOf = (event: EventIndex): string => strings[events.name[event]];
  const unsuccessful = exits.filter((event) => endingOf(event) !== 'exit code 0');
  const failed = unsuccessful.filter((event) => events.cause[event] < 0 && endingOf(event).startsWith('exit code'));
  return {
    count: calls.count + exits.length,
    failed: calls.failed + failed.length,
    refused: calls.refused + unsuccessful.length - failed.length,
  };
}

/** It leaves out workers, because a pool terminates its own. */
const childExitsOf = oncePerTrace((trace): readonly EventIndex[] => {
  const { count, kind, cause } = trace.events;
  const isOfWorker = (event: EventIndex): boolean => cause[event] >= 0 && trace.threads[threadOfEvent(trace, cause[event])].threadId !== 0;
  const exits: EventIndex[] = [];
  for (let event = 0; event < count; event++) if (kind[event] === eventCode.join && !isOfWorker(event)) exits.push(event);
  return exits;
});

function countOutcomes(trace: Trace, calls: readonly SpanIndex[]): OutcomeCounts {
  const { failed = [], others = [] } = Object.groupBy(calls, (span) => (hasFailed(trace, span) ? 'failed' : 'others'));
  const refused = others.filter((span) => !commandOfSpan(trace).has(span) && trace.spans.status[span] >= minClientError);
  return { count: calls.length, failed: failed.length, refused: refused.length };
}

// Counts the commands and outgoing calls that may belong to a request, although their owner is unknown.

import { ownerCodes, taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isWatched } from '../coverage.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { callsOf } from './commandCalls.ts';
import { commandOfSpan } from './commandFacts.ts';
import { isContested } from './handovers.ts';
import { ownerOfStart } from './remoteWork.ts';
import { type StartedSpan, startsOf } from './startedSpans.ts';

/** Those that its thread has sent while it was open. 0 for other spans than requests, jobs and tests. O(log commands). */
export function countUnownedDuring(trace: Trace, activity: SpanIndex): number {
  const { kind, thread, startNs, endNs } = trace.spans;
  const times = ownerCodes.has(kind[activity]) ? (unownedOf(trace).get(thread[activity]) ?? []) : [];
  const countUntil = (atNs: number): number => countBefore(times.length, (at) => !(startNs.at(times[at].span) > atNs));
  return countUntil(endNs.at(activity)) - countUntil(startNs.at(activity));
}

/** Whether the tracer had begun to record only samples of commands in the thread of an activity, before that has ended. */
export function mayLackSampledCommands(trace: Trace, activity: SpanIndex): boolean {
  const { kind, thread, endNs } = trace.spans;
  const first = omissionsOf(trace).get(thread[activity])?.at(0);
  return ownerCodes.has(kind[activity]) && first !== undefined && !(endNs.at(activity) < first.timeNs);
}

const omissionsOf = oncePerTrace((trace) => byThread(trace, observationsOf(trace, 'commandsOmitted')));

/** By thread, in the order of their starts. */
const unownedOf = oncePerTrace((trace) => {
  const { thread, startNs } = trace.spans;
  const unowned = [...startsOf(trace).values()].filter((start) => ownerOfStart(trace, start) === null && mayBeOfRequest(trace, start));
  unowned.sort((a, b) => startNs.at(a.span) - startNs.at(b.span));
  return Map.groupBy(unowned, ({ span }) => thread[span]);
});

/** Work in the background, such as a poller, has a promise or a call that shows its context. A command with a callback has neither. */
function mayBeOfRequest(trace: Trace, { span, isDoubted }: StartedSpan): boolean {
  const command = commandOfSpan(trace).get(span);
  if (command?.role === 'connect' || command?.role === 'blocking' || isWatched(trace, span)) return false;
  if (isDoubted || isContested(trace, span, -1)) return true;
  if (command === undefined) return false;
  const isFromSocket = command.asker === null || trace.tasks.kind[command.asker.task] === taskCode.io;
  return isFromSocket && !callsOf(trace).byCommand.has(command);
}

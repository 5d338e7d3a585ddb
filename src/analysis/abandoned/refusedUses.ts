// Finds the recorded errors of calls that have used a pool or a connection after the program had closed it.
//
// An error after a closing proves nothing. It counts if its line has used that same pool, or if its line or else its call has
// sent its last command over that connection.

import { activityCode, taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { SourceIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { lastWaitEndedBy } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { callsOf, sourceOfCommand } from '../attribution/commandCalls.ts';
import { commandsOf, sentAt, threadOf } from '../attribution/commandFacts.ts';
import { isLibraryWait } from '../attribution/libraryWaits.ts';
import { type RecordedError, recordedErrorsOf } from '../errors/recordedErrors.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Closing, closedConnections, closedResources, connectionKey } from './closedResources.ts';
import { childrenOf } from './taskFacts.ts';

export interface RefusedUse {
  readonly closing: Closing;
  readonly task: TaskIndex;
  /** −1 if the handler of a rejection has got the error. */
  readonly wait: WaitIndex;
  readonly source: SourceIndex;
}

/** O(errors × (log commands + closings)). */
export function findRefusedUses(trace: Trace): readonly RefusedUse[] {
  return recordedErrorsOf(trace).flatMap((error) => refusedUse(trace, error) ?? []);
}

function refusedUse(trace: Trace, { steps: [first], thrownAt }: RecordedError): RefusedUse | null {
  const { task, timeNs, awaitSource, step } = first;
  const wait = awaitSource === 0 ? -1 : lastWaitEndedBy(trace, task, timeNs);
  const isRejectionHandler = step === 'caught' && trace.tasks.kind[task] === taskCode.promise;
  if (!isRejectionHandler && (!isLibraryWait(trace, wait) || hasStartedIo(trace, wait))) return null;
  const thread = trace.tasks.thread[task];
  const all = entryOf(closingsByThread(trace), thread, () => closedResources(trace, thread, 0));
  const closings = all.filter((each) => each.isPool && each.atNs <= timeNs);
  if (closings.length === 0 && closedConnections(trace).size === 0) return null;

  const lines = [awaitSource, thrownAt].filter((source) => source !== 0).map((source) => lineKey(trace, thread, source));
  const [closing] = lines.flatMap((line) => closingBehind(trace, line, wait < 0 ? -1 : task, timeNs, closings) ?? []);
  return closing === undefined || closing.task === task ? null : { closing, task, wait, source: awaitSource || thrownAt };
}

function closingBehind(trace: Trace, line: string, call: TaskIndex, atNs: Nanoseconds, closings: readonly Closing[]): Closing | undefined {
  const commands = commandsByLine(trace).get(line) ?? commandsByCall(trace).get(call) ?? [];
  const last = commands[countBefore(commands.length, (at) => sentAt(trace, commands[at]) <= atNs) - 1];
  // A command such as BLPOP waits for work, and closing its connection is the way to end it.
  if (last?.role === 'blocking' || last?.role === 'close') return undefined;
  const closing = endOfPool(trace, line, atNs, closings) ?? (last && endOfConnection(trace, last, atNs, closings));
  if (closing === undefined || !last?.isAnswered) return closing;
  // The error may be about the response.
  const isUnrelated = trace.spans.outcome[last.span] === activityCode.succeeded || trace.spans.endNs.at(last.span) <= closing.atNs;
  return isUnrelated ? closing : undefined;
}

function endOfPool(trace: Trace, line: string, atNs: Nanoseconds, closings: readonly Closing[]): Closing | undefined {
  const uses = poolUsesByLine(trace).get(line) ?? [];
  const use = uses[countBefore(uses.length, (at) => uses[at].timeNs <= atNs) - 1];
  return use && closings.find((closing) => closing.pool === use.lock && closing.atNs <= use.timeNs);
}

function endOfConnection(trace: Trace, last: Command, atNs: Nanoseconds, closings: readonly Closing[]): Closing | undefined {
  const thread = threadOf(trace, last);
  const closed = closedConnections(trace).get(connectionKey(thread, last.connection));
  if (closed === undefined || closed.atNs > atNs) return undefined;
  // A program that connects again has not shut down.
  const attempts = connectAttempts(trace).get(thread) ?? [];
  if (attempts[countBefore(attempts.length, (at) => attempts[at].timeNs <= closed.atNs)]?.timeNs <= atNs) return undefined;
  const isSameCall = ({ task, source }: Closing): boolean =>
    task === closed.task && lineKey(trace, thread, source) === lineKey(trace, thread, closed.source);
  return closings.findLast(isSameCall) ?? { ...closed, name: last.service };
}

/** A closed client refuses a call without any I/O or timer. */
function hasStartedIo(trace: Trace, wait: WaitIndex): boolean {
  const { waits, tasks } = trace;
  const started = childrenOf(trace, waits.task[wait], waits.endNs.at(waits.previous[wait]) || 0, waits.startNs.at(wait));
  return started.some((task) => tasks.kind[task] === taskCode.io || tasks.kind[task] === taskCode.timer);
}

const connectAttempts = oncePerTrace((trace) =>
  Map.groupBy(observationsOf(trace, 'serviceOpened', 'connectionFailed'), ({ task }) => trace.tasks.thread[task]),
);

function lineKey({ sources }: Trace, thread: number, source: SourceIndex): string {
  return `${thread} ${sources.file[source]} ${sources.line[source]}`;
}

const closingsByThread = oncePerTrace(() => new Map<number, readonly Closing[]>());

const commandsInOrder = oncePerTrace((trace) => commandsOf(trace).toSorted((a, b) => sentAt(trace, a) - sentAt(trace, b)));
const commandsByLine = oncePerTrace((trace) =>
  Map.groupBy(commandsInOrder(trace), (command) => lineKey(trace, threadOf(trace, command), sourceOfCommand(trace, command))),
);
const commandsByCall = oncePerTrace((trace) =>
  Map.groupBy(commandsInOrder(trace), (command) => callsOf(trace).byCommand.get(command)?.task),
);

const poolUsesByLine = oncePerTrace((trace) => {
  const uses = observationsOf(trace, 'poolUsed', 'lockRequested').filter(
    ({ lock, source }) => lock !== 0 && factsAt(trace, source).lockMethod !== 'close',
  );
  return Map.groupBy(uses, ({ task, source }) => lineKey(trace, trace.tasks.thread[task], source));
});

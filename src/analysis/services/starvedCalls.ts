// Finds the moments at which calls were stuck in a library without having sent a command: they have timed out, or still wait at the end.

import { eventCode, outcomeCode, taskCode } from '../../model/codes.ts';
import { isSynchronous } from '../../model/trace/commands.ts';
import type { TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { lastSliceBy } from '../../model/trace/taskHistory.ts';
import { adjacentEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { findAncestor } from '../ancestors.ts';
import { callsOf, serviceSites } from '../attribution/commandCalls.ts';
import { sentAt } from '../attribution/commandFacts.ts';
import { endingTimer, endOfWait, isForCalls, longLibraryWaits, minLongNs } from '../attribution/libraryWaits.ts';
import { awaitedPromise, timerOfPromise } from '../blocks/pendingWaits.ts';
import { limited } from '../cutSearches.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { reachesEnd, seenUntil } from '../traceEnd.ts';
import { isOverdue } from '../waitGraph/overdue.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import { type Transaction, transactionsAt, transactionsOf } from './transactions.ts';

export interface Starvation {
  readonly atNs: Nanoseconds;
  /** The wait that has timed out; −1 at the end of the thread. */
  readonly failed: WaitIndex;
  /** The oldest first. Not empty. */
  readonly waits: readonly WaitIndex[];
  /** Those of the thread that were open. Not empty. */
  readonly transactions: readonly Transaction[];
}

const maxTimeouts = 10;
const maxSearchedEvents = 2000;

/** O(waits + moments × (long waits + transactions)). */
export const findStarvations: (trace: Trace) => readonly Starvation[] = oncePerTrace((trace) => {
  if (transactionsOf(trace).length === 0) return [];
  const { waits, tasks } = trace;
  const long = longLibraryWaits(trace).filter((wait) => waits.source[wait] !== 0 || Number.isNaN(waits.endNs.at(wait)));
  return [...Map.groupBy(long, (wait) => tasks.thread[waits.task[wait]])].flatMap(([thread, own]) => {
    const failed = own.filter((wait) => hasTimedOut(trace, wait)).sort((a, b) => waits.endNs.at(a) - waits.endNs.at(b));
    const firsts = limited(trace, [...Map.groupBy(failed, (wait) => waits.source[wait]).values()], maxTimeouts, 'lines with timeouts').map(
      ([first]) => first,
    );
    const moments = firsts.map((wait) => ({ failed: wait, atNs: firedAt(trace, wait) }));
    if (reachesEnd(trace, thread)) moments.push({ failed: -1, atNs: seenUntil(trace, thread) });
    return moments.flatMap((moment) => starvationAt(trace, thread, own, moment));
  });
});

/** A timer of the library has ended it before it had sent anything. */
function hasTimedOut(trace: Trace, wait: WaitIndex): boolean {
  if (Number.isNaN(trace.waits.endNs.at(wait)) || callsOf(trace).byWait.has(wait) || endingTimer(trace, wait) < 0) return false;
  const task = trace.waits.task[wait];
  return isAtServiceSite(trace, wait) || (trace.tasks.outcome[task] === outcomeCode.rejected && trace.tasks.lastWait[task] === wait);
}

/** Just before the timer, whose effects can free a connection. */
function firedAt(trace: Trace, wait: WaitIndex): Nanoseconds {
  const slice = lastSliceBy(trace, endingTimer(trace, wait), trace.waits.endNs.at(wait));
  return (slice < 0 ? trace.waits.endNs.at(wait) : trace.slices.startNs.at(slice)) - 1;
}

function starvationAt(
  trace: Trace,
  thread: ThreadIndex,
  long: readonly WaitIndex[],
  moment: Pick<Starvation, 'atNs' | 'failed'>,
): Starvation[] {
  const { atNs, failed } = moment;
  const { startNs } = trace.waits;
  const transactions = transactionsAt(trace, atNs).filter(
    ({ begin }) => trace.spans.thread[begin.span] === thread && !isSynchronous(begin),
  );
  if (transactions.length === 0) return [];
  const hasSent = (wait: WaitIndex): boolean =>
    callsOf(trace)
      .byWait.get(wait)
      ?.some((command) => sentAt(trace, command) <= atNs) === true;
  const isLong = (wait: WaitIndex): boolean =>
    failed < 0 ? isOverdue(trace, thread, startNs.at(wait)) : atNs - startNs.at(wait) >= minLongNs / 2;
  const waits = long.filter(
    (wait) => endOfWait(trace, wait) > atNs && isLong(wait) && !hasSent(wait) && !isForCalls(trace, wait) && mayWantConnection(trace, wait),
  );
  return waits.length === 0 || (failed >= 0 && !waits.includes(failed)) ? [] : [{ ...moment, waits, transactions }];
}

/** Whether other calls at its line have sent commands. Otherwise, it is only presumed that the wait is for a connection. */
export function isAtServiceSite(trace: Trace, wait: WaitIndex): boolean {
  return serviceSites(trace).has(trace.waits.source[wait]);
}

function mayWantConnection(trace: Trace, wait: WaitIndex): boolean {
  if (isAtServiceSite(trace, wait)) return true;
  const graph = waitGraphOf(trace);
  const isOpen = Number.isNaN(trace.waits.endNs.at(wait));
  const promise = awaitedPromise(trace, wait);
  const isPause = isOpen
    ? promise !== null && timerOfPromise(trace, promise) >= 0
    : endingTimer(trace, wait) >= 0 && !hasTimedOut(trace, wait);
  if (isPause || promise?.source || (isOpen && graph.requests.has(graph.ofTask(trace.waits.task[wait])))) return false;
  return !hasStarted(trace, wait, taskCode.io);
}

/** Whether the call that a wait is for has created a task of this kind, or has sent a message. */
export function hasStarted(trace: Trace, wait: WaitIndex, kind: number): boolean {
  const { events, tasks, waits, slices } = trace;
  const caller = waits.task[wait];
  const sinceNs = slices.startNs.at(Math.max(0, lastSliceBy(trace, caller, waits.startNs.at(wait))));
  const isOwn = (task: TaskIndex): boolean =>
    findAncestor(trace, task, (at) => at <= caller || tasks.source[at] !== 0 || tasks.createdNs.at(at) < sinceNs) === caller;
  let event = waits.previous[wait] < 0 ? tasks.createEvent[caller] : waits.wokenBy[waits.previous[wait]];
  for (let step = 0; step < maxSearchedEvents && event >= 0; step++, event = adjacentEvent(trace, event, 1)) {
    if (events.timeNs.at(event) >= endOfWait(trace, wait)) break;
    const isCreation = events.kind[event] === eventCode.create && tasks.kind[events.task[event]] === kind;
    if ((isCreation || events.kind[event] === eventCode.send) && events.timeNs.at(event) >= sinceNs && isOwn(events.task[event]))
      return true;
  }
  return false;
}

// Decides whether it mattered that a call was not awaited, or whether it was meant to run in the background.

import { maxWaitsPerRound } from '../../../model/backgroundTask.ts';
import { countBefore } from '../../../model/columns/binarySearch.ts';
import { lastName } from '../../../model/facts/sites.ts';
import type { TaskIndex, ThreadIndex } from '../../../model/trace/indexes.ts';
import { programThreadOf } from '../../../model/trace/runs.ts';
import { factsAt } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { activityOutcomes, outcomes, taskKinds, waitReasons } from '../../../model/vocabulary.ts';
import { hasWord, type Purpose } from '../../../model/words.ts';
import { findAncestor } from '../../ancestors.ts';
import { isProvokedByTest } from '../../findings/provoked.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { hasRunEnded } from '../../traceEnd.ts';
import { callersOf, isCutOff, marksOf, missedValueMeanwhile, printedMeanwhile, testOf } from './milestones.ts';
import type { UnawaitedCall } from './unawaitedCalls.ts';

/** The most certain first. */
export const consequences = [
  'predicate',
  'predicateResult',
  'value',
  'noPromise',
  'noPause',
  'notCaught',
  'cleanedUp',
  'disposed',
  'notReturned',
  'listener',
  'cutOff',
  'testEnded',
  'overtaken',
  'inconsistent',
] as const;
export type Consequence = (typeof consequences)[number];

/** By source: whether some call of that function was awaited. */
const awaitedFunctions = oncePerTrace(({ sources, tasks }) => {
  const isAwaited = new Uint8Array(sources.count);
  for (let task = 0; task < tasks.count; task++) isAwaited[tasks.source[task]] |= tasks.isObserved[task];
  return isAwaited;
});

/** The tasks with a `for await`, which observes the promises of an array without a record. */
const iterating = oncePerTrace(({ waits }) => {
  const found = new Set<number>();
  for (let wait = 0; wait < waits.count; wait++) if (waitReasons[waits.reason[wait]] === 'for await') found.add(waits.task[wait]);
  return found;
});

/** Null if nothing shows that the call should have been awaited. */
export function consequenceOf(trace: Trace, call: UnawaitedCall, purpose: Purpose): Consequence | null {
  const { use } = call;
  if (use === 'predicate') return 'predicate';
  if (use === 'listener') return outlivedInput(trace, call) ? 'listener' : null;
  if (use === 'reducer')
    return hasRunEnded(trace, call.caller) && outcomes[trace.tasks.outcome[call.caller]] === 'fulfilled' ? 'value' : null;
  if (use === 'predicate result') return 'predicateResult';
  if (use === 'awaited callback API') return 'noPromise';
  if (use === 'returned before cleanup') return call.settledNs <= call.returnedNs ? null : 'cleanedUp';
  if (use === 'returned before disposal') return call.settledNs <= call.returnedNs ? null : 'disposed';
  if (use === 'returned in try') return hasEscaped(trace, call) ? 'notCaught' : null;
  return mayBeAwaitedLater(trace, call) ? null : consequenceOfIgnoring(trace, call, purpose);
}

function consequenceOfIgnoring(trace: Trace, call: UnawaitedCall, purpose: Purpose): Consequence | null {
  const { use, task } = call;
  if (use === 'used as value') return 'value';
  if (use === 'dropped in try' && outcomes[trace.tasks.outcome[task]] === 'rejected') return 'notCaught';
  if (call.settledNs <= call.returnedNs || isEndlessLoop(trace, call)) return null;
  const isInTest = testOf(trace, call) >= 0;
  const isBackground = purpose === 'background';
  if ((purpose === 'pause' || factsAt(trace, call.source).role === 'pause') && !isInTest) return 'noPause';
  if (isCutOff(trace, call) && (!isBackground || !hasWaitedSince(trace, call))) return 'cutOff';
  if (isBackground && use !== 'iteration') return null;
  if (use === 'not returned') return 'notReturned';
  if (purpose === 'setup' && call.name.includes('.') && missedValueMeanwhile(trace, call)) return 'overtaken';
  return isInTest ? consequenceForTest(trace, call, purpose) : consequenceForCaller(trace, call, purpose);
}

/** A test that passes shows that the error is meant to reach the caller. */
function hasEscaped(trace: Trace, { task, caller, returnedNs }: UnawaitedCall): boolean {
  return (
    [task, caller].some((each) => outcomes[trace.tasks.outcome[each]] === 'rejected') &&
    !isProvokedByTest(trace, trace.tasks.thread[caller], returnedNs)
  );
}

/** The promises from `map` are kept in an array. Their caller may be about to await them, or have failed before it got to that. */
function mayBeAwaitedLater(trace: Trace, call: UnawaitedCall): boolean {
  const { passedTo = '', callback } = factsAt(trace, call.source);
  if (call.use !== 'iteration' || lastName(passedTo) === 'forEach' || callback !== undefined || isCutOff(trace, call)) return false;
  const { tasks } = trace;
  if (!endedFirst(trace, call) || callersOf(trace, call.caller).some((task) => iterating(trace).has(task))) return true;
  return (
    !hasRunEnded(trace, call.caller) || outcomes[tasks.outcome[call.caller]] === 'rejected' || awaitedFunctions(trace)[call.source] === 1
  );
}

/** Tests often leave calls pending on purpose. */
function consequenceForTest(trace: Trace, call: UnawaitedCall, purpose: Purpose): Consequence | null {
  const { spans, tasks } = trace;
  const test = testOf(trace, call);
  if (Number.isNaN(spans.endNs.at(test))) return null;
  const hasFailed = activityOutcomes[spans.outcome[test]] === 'failed' || outcomes[tasks.outcome[call.task]] === 'rejected';
  const isOvertaken = endedFirst(trace, call);
  if (call.settledNs <= spans.endNs.at(test)) return hasFailed && isOvertaken ? 'overtaken' : null;
  return isOvertaken && (hasFailed || call.use === 'iteration' || purpose === 'assertion' || purpose === 'change') ? 'testEnded' : null;
}

function consequenceForCaller(trace: Trace, call: UnawaitedCall, purpose: Purpose): Consequence | null {
  const { tasks } = trace;
  const hasReturned = taskKinds[tasks.kind[call.caller]] === 'async function' && endedFirst(trace, call);
  const hasMisled = hasReturned && tasks.isObserved[call.caller] === 1;
  // A request handler may leave work behind that deals with its own errors.
  const isChange = purpose === 'change' && (hasMisled || factsAt(trace, call.source).role !== 'catches errors');
  if (call.use === 'iteration' || isChange) return hasReturned || printedMeanwhile(trace, call) !== null ? 'overtaken' : null;
  if (purpose === 'setup' && hasReturned && outcomes[tasks.outcome[call.caller]] === 'rejected') return 'overtaken';
  if (hasShown(trace, call)) return 'overtaken';
  const isAwaitedElsewhere =
    taskKinds[tasks.kind[call.task]] === 'async function' && awaitedFunctions(trace)[tasks.source[call.task]] === 1;
  // A function that calls itself without `await` schedules its next round.
  const isNextRound = callersOf(trace, call.caller).some((task) => tasks.source[task] === tasks.source[call.task]);
  return hasMisled && isAwaitedElsewhere && !isNextRound ? 'inconsistent' : null;
}

/** Whether the call failed after its caller had reported success, or the caller printed that it was done. */
function hasShown(trace: Trace, call: UnawaitedCall): boolean {
  const { tasks } = trace;
  if (outcomes[tasks.outcome[call.task]] === 'rejected' && tasks.isObserved[call.caller] === 1 && endedFirst(trace, call)) return true;
  return hasWord(printedMeanwhile(trace, call) ?? '', 'end') && !hasWaitedSince(trace, call);
}

function endedFirst({ tasks }: Trace, { caller, settledNs }: UnawaitedCall): boolean {
  return tasks.settledNs.at(caller) < (Number.isNaN(settledNs) ? Number.POSITIVE_INFINITY : settledNs);
}

function hasWaitedSince({ tasks, waits }: Trace, { caller, returnedNs }: UnawaitedCall): boolean {
  return tasks.lastWait[caller] >= 0 && waits.startNs.at(tasks.lastWait[caller]) >= returnedNs;
}

function isEndlessLoop({ tasks, waits }: Trace, { task, settledNs }: UnawaitedCall): boolean {
  const last = task < 0 || !Number.isNaN(settledNs) ? -1 : tasks.lastWait[task];
  if (last < 0) return false;
  for (let wait = waits.previous[last], step = 0; wait >= 0 && step < maxWaitsPerRound; wait = waits.previous[wait], step++)
    if (waits.source[wait] === waits.source[last]) return true;
  return waitReasons[waits.reason[last]] === 'for await';
}

const runOfTask = (trace: Trace, task: TaskIndex): ThreadIndex => programThreadOf(trace, trace.tasks.thread[task]);
const functionInRun = (trace: Trace, task: TaskIndex): number => runOfTask(trace, task) * trace.sources.count + trace.tasks.source[task];

/** By {@link functionInRun}. */
const lastCalls = oncePerTrace((trace) => {
  const last = new Map<number, TaskIndex>();
  for (let task = 0; task < trace.tasks.count; task++) last.set(functionInRun(trace, task), task);
  return last;
});

/** By the main thread of their run. */
const announcements = oncePerTrace((trace) => {
  const byRun = Map.groupBy([...marksOf(trace).prints.values()].flat(), (event) => runOfTask(trace, trace.events.task[event]));
  return new Map(Array.from(byRun, ([run, prints]) => [run, announcementsAmong(trace, prints)]));
});

/** In order of time. A text that is repeated with other numbers reports progress. */
function announcementsAmong({ events, strings }: Trace, all: readonly number[]): readonly number[] {
  const byText = Map.groupBy(all, (event) => strings[events.name[event]].replace(/\d+/g, ''));
  return [...byText]
    .flatMap(([text, prints]) => (prints.length === 1 && hasWord(text, 'end') ? prints : []))
    .sort((a, b) => events.timeNs.at(a) - events.timeNs.at(b));
}

/**
 * Decides whether a program took the end of its input for the end of its async listeners. Whether the process ended during a listener of
 * `exit`, or other code printed that it was done after the last event, but during this call.
 */
function outlivedInput(trace: Trace, { source, task, settledNs }: UnawaitedCall): boolean {
  const { tasks, events } = trace;
  if (!hasRunEnded(trace, task)) return false;
  if (factsAt(trace, source).event === 'exit') return Number.isNaN(settledNs);
  const [last, prints] = [lastCalls(trace).get(functionInRun(trace, task))!, announcements(trace).get(runOfTask(trace, task)) ?? []];
  const print = prints[countBefore(prints.length, (at) => events.timeNs.at(prints[at]) < tasks.createdNs.at(last))];
  if (print === undefined || task === last || settledNs <= events.timeNs.at(print)) return false;
  return (
    tasks.thread[events.task[print]] === tasks.thread[task] &&
    findAncestor(trace, events.task[print], (at) => tasks.source[at] === source) < 0
  );
}

// Says in which package a call waits, and what has happened there meanwhile. Findings, details and tools all show this text.

import { outcomeCode, taskCode } from '../../model/codes.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isPlainCall, isUserCall } from '../../model/userCode.ts';
import { endOfWait, isForCalls, isLibraryWait, isSleep } from '../attribution/libraryWaits.ts';
import { detailOf, recordedGaps } from '../coverage.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { nameOfTask, placeOf } from '../waitGraph/describeWaits.ts';
import { describeFewerCalls } from './fewerCalls.ts';
import { describeRefusals, describeSilence, type Work } from './lostMessages.ts';
import { packageOfWait, workOfWait } from './workBeneath.ts';

type Facts = Record<'failures' | 'others', readonly TranslatableText[]>;
const maxDelays = 5;

/** Clauses, the most telling first. `failures` contradict the guess that a wait is idle, or that it only lacks a release. */
export function factsOfWait(trace: Trace, wait: WaitIndex, atNs: number = Infinity): Facts {
  const { waits, tasks } = trace;
  const caller = waits.task[wait];
  const fromNs = waits.endNs.at(waits.previous[wait]) || tasks.createdNs.at(caller);
  const [thread, toNs] = [tasks.thread[caller], Math.min(atNs, endOfWait(trace, wait))];
  if (!isBeneathUser(trace, wait) || detailOf(trace, thread, fromNs, toNs) !== 'full') return { failures: [], others: [] };
  if (recordedGaps(trace, thread).some((gap) => gap.fromNs < toNs && gap.toNs > fromNs)) return { failures: [], others: [] };
  const work: Work = { thread, fromNs, toNs, wait, started: workOfWait(trace, wait, fromNs) };
  return {
    failures: [...describeRefusals(trace, work), ...describeFailedCalls(trace, work)],
    others: [...describeSilence(trace, work), ...describeFewerCalls(trace, wait, toNs), ...describeTimers(trace, work)],
  };
}

export function isBeneathUser(trace: Trace, wait: WaitIndex): boolean {
  if (!(trace.waits.source[wait] > 0)) return false;
  return isLibraryWait(trace, wait, isPlainCall) && !isForCalls(trace, wait, isPlainCall) && !isSleep(trace, wait);
}

/** Whole sentences; null if nothing is known. O(tasks that follow from the call + messages). */
export function explainWait(trace: Trace, wait: WaitIndex, atNs: number = Infinity): TranslatableText | null {
  const { failures, others } = factsOfWait(trace, wait, atNs);
  const [facts, name] = [[...failures, ...others], isBeneathUser(trace, wait) ? packageOfWait(trace, wait) : ''];
  const where = name === '' ? null : translatableText('The wait is in the package {0}.', name);
  if (facts.length === 0) return where;
  const list = joinFacts(facts);
  return where === null ? translatableText('Meanwhile, {0}.', list) : translatableText('{0} Meanwhile, {1}.', where, list);
}

export function withExplanation(trace: Trace, message: TranslatableText, wait: WaitIndex, atNs: number = Infinity): TranslatableText {
  const explanation = explainWait(trace, wait, atNs);
  return explanation === null ? message : translatableText('{0} {1}', message, explanation);
}

/** For an open handle. No record says which timers are for it, so these are of all packages in its thread. `left/` has the refusals. */
export function withTimersOfPackages(trace: Trace, message: TranslatableText, thread: ThreadIndex): TranslatableText {
  const { tasks } = trace;
  const started = new Set<TaskIndex>();
  for (let task = 0; task < tasks.count; task++)
    if (tasks.thread[task] === thread && tasks.kind[task] === taskCode.timer) started.add(task);
  const facts = describeTimers(trace, { thread, fromNs: 0, toNs: Infinity, wait: -1, started });
  return facts.length === 0 ? message : translatableText('{0} In packages, {1}.', message, joinFacts(facts));
}

function joinFacts(facts: readonly TranslatableText[]): TranslatableText {
  return facts.reduce((all, each) => translatableText('{0}; {1}', all, each));
}

/** Of the user's functions that were called back, the one that has failed first. */
function describeFailedCalls(trace: Trace, { started, toNs }: Work): readonly TranslatableText[] {
  const { outcome, settledNs, source } = trace.tasks;
  const calls = [...started].filter((task) => isPlainCall(trace, task));
  const failed = calls.filter((task) => outcome[task] === outcomeCode.rejected && settledNs.at(task) <= toNs);
  const count = failed.filter((task) => source[task] === source[failed[0]]).length;
  if (count === 0) return [];
  const name = translatableText('{0} ({1})', nameOfTask(trace, failed[0]), placeOf(trace, source[failed[0]]));
  return [count === 1 ? translatableText('{0} failed once', name) : translatableText('{0} failed {1} times', name, { count })];
}

const delaysOf = oncePerTrace((trace) => new Map(observationsOf(trace, 'timerSet').map((row) => [`${row.task} ${row.timeNs}`, row.ms])));

/** Only the timers that packages have set. */
function describeTimers(trace: Trace, { started, toNs, wait }: Work): readonly TranslatableText[] {
  const { kind, parent, createdNs, settledNs, lastSlice } = trace.tasks;
  const delayOf = (timer: TaskIndex): number => (delaysOf(trace).get(`${parent[timer]} ${createdNs.at(timer)}`) ?? 0) * 1e6;
  const firedNs = (timer: TaskIndex): number => trace.slices.startNs.at(lastSlice[timer]);
  const timers = [...started]
    .filter((task) => kind[task] === taskCode.timer && !isUserCall(trace, task) && createdNs.at(task) <= toNs)
    .filter((timer) => delayOf(timer) > 0 || (wait >= 0 && packageOfWait(trace, wait) !== '' && !isUserCall(trace, parent[timer])))
    .sort((a, b) => createdNs.at(a) - createdNs.at(b));
  const fired = timers
    .filter((timer) => firedNs(timer) <= toNs)
    .map((at): TextValue => ({ ns: delayOf(at) || firedNs(at) - createdNs.at(at) }));
  const pending = timers.findLast((timer) => toNs === Infinity && delayOf(timer) > 0 && Number.isNaN(settledNs.at(timer)));
  const last = pending === undefined ? [] : [translatableText('a timer of {0} was set, and has not fired', { ns: delayOf(pending) })];
  if (fired.length < 2) return [...fired.map((delay) => translatableText('a timer of {0} fired', delay)), ...last];
  const shown = fired.length > maxDelays ? [...fired.slice(0, maxDelays - 2), '…', fired.at(-1)!] : fired;
  const delays = shown.reduce((all, each) => translatableText('{0}, {1}', all, each));
  return [translatableText('{0} timers fired ({1})', { count: fired.length }, delays), ...last];
}

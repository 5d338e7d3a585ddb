// Finds what a program did while a call was pending: it printed, failed, ended a test, or exited.

import { markCode, taskCode } from '../../../model/codes.ts';
import { countBefore } from '../../../model/columns/binarySearch.ts';
import { entryOf } from '../../../model/entryOf.ts';
import type { EventIndex, SpanIndex, TaskIndex, ThreadIndex } from '../../../model/trace/indexes.ts';
import type { IgnoredPromise } from '../../../model/trace/promiseFacts.ts';
import { programThreadOf } from '../../../model/trace/runs.ts';
import { threadOfEvent } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { codeOf, markKinds } from '../../../model/vocabulary.ts';
import { ancestorsUpTo } from '../../ancestors.ts';
import { testOfCode } from '../../attribution/owners.ts';
import { eventsOfKind } from '../../eventsOfKind.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';

const failureMarks = [codeOf(markKinds, 'uncaughtException'), codeOf(markKinds, 'unhandledRejection')];
const missingValue = /Cannot read properties of (?:undefined|null)/;

interface Marks {
  readonly exits: ReadonlyMap<ThreadIndex, TaskIndex>;
  /** By the main thread of a run. */
  readonly missingValueNs: ReadonlyMap<ThreadIndex, number>;
  readonly prints: ReadonlyMap<TaskIndex, readonly EventIndex[]>;
}

export const marksOf: (trace: Trace) => Marks = oncePerTrace((trace) => {
  const { events, tasks, strings } = trace;
  const exits = new Map<ThreadIndex, TaskIndex>();
  const prints: EventIndex[] = [];
  const missingValueNs = new Map<ThreadIndex, number>();
  for (const event of eventsOfKind(trace, 'mark')) {
    if (failureMarks.includes(events.detail[event]) && missingValue.test(strings[events.name[event]]))
      entryOf(missingValueNs, programThreadOf(trace, threadOfEvent(trace, event)), () => events.timeNs.at(event));
    if (events.task[event] < 0) continue;
    if (events.detail[event] === markCode['process.exit']) exits.set(tasks.thread[events.task[event]], events.task[event]);
    else if (events.detail[event] === markCode.console) prints.push(event);
  }
  return { exits, missingValueNs, prints: Map.groupBy(prints, (event) => events.task[event]) };
});

/** What the caller printed next, if the call was still pending then. */
export function printedMeanwhile(trace: Trace, { caller, returnedNs, settledNs }: IgnoredPromise): string | null {
  const { timeNs } = trace.events;
  const prints = marksOf(trace).prints.get(caller) ?? [];
  const next = prints[countBefore(prints.length, (at) => timeNs.at(prints[at]) < returnedNs)];
  return next === undefined || settledNs <= timeNs.at(next) ? null : trace.strings[trace.events.name[next]];
}

/** Whether the program failed on an undefined value while the call was pending. */
export function missedValueMeanwhile(trace: Trace, { caller, returnedNs, settledNs }: IgnoredPromise): boolean {
  const missingValueNs = marksOf(trace).missingValueNs.get(programThreadOf(trace, trace.tasks.thread[caller])) ?? Number.NaN;
  return returnedNs < missingValueNs && !(settledNs <= missingValueNs);
}

/** Whether code that could have awaited the call has called `process.exit` before it settled. */
export function isCutOff(trace: Trace, { caller, settledNs }: IgnoredPromise): boolean {
  const { tasks, waits } = trace;
  const exiting = marksOf(trace).exits.get(tasks.thread[caller]);
  if (exiting === undefined || !Number.isNaN(settledNs)) return false;
  // `main().then(() => process.exit())`
  const finished = tasks.kind[exiting] === taskCode.promise ? waits.awaited[tasks.lastWait[exiting]] : exiting;
  return callersOf(trace, caller).some((task) => task === exiting || task === finished);
}

/** The test in which the call was made; −1 if there is none. */
export function testOf(trace: Trace, { caller, returnedNs }: IgnoredPromise): SpanIndex {
  return testOfCode(trace, caller, returnedNs);
}

/** The task and its callers, up to the first one that is not an async function. */
export function callersOf(trace: Trace, task: TaskIndex): readonly TaskIndex[] {
  return ancestorsUpTo(trace, task, (at) => trace.tasks.kind[at] !== taskCode['async function']);
}

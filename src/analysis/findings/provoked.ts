// Recognizes errors that a test causes on purpose.

import { activityCode } from '../../model/codes.ts';
import { titleSeparator } from '../../model/testRunners.ts';
import type { SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { programThreadOf, runOf } from '../../model/trace/runs.ts';
import { countEventsBefore, eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { hasOwnTests, isPartOf, testsOfRunAt, testsOfThreadAround, testsOfThreadAt } from '../activities/runningTests.ts';
import { testOfCode } from '../attribution/owners.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

interface Moment {
  readonly thread: ThreadIndex;
  readonly timeNs: Nanoseconds;
  /** −1 if unknown. */
  readonly task: TaskIndex;
}

const failedSuites = oncePerTrace((trace) => byThread(trace, observationsOf(trace, 'suiteFailed')));

/** Whether the run of a thread has. */
export function hasSucceeded(trace: Trace, thread: ThreadIndex): boolean {
  const { ended, excerpt } = runOf(trace, thread);
  return (ended?.code ?? excerpt?.exitCode) === 0;
}

/** Whether what happened in a thread at this time was the work of a test that passed, whatever became of the other tests. */
export function isProvokedByTest(trace: Trace, thread: ThreadIndex, timeNs: Nanoseconds): boolean {
  const running = testsOfRunAt(trace, programThreadOf(trace, thread), timeNs);
  if (!running.some((test) => hasPassed(trace, test))) return false;
  if (hasSucceeded(trace, thread)) return true;
  const own = ownTestsAt(trace, thread, timeNs);
  if (own.length > 0 || hasOwnTests(trace, thread)) return own.length > 0 && own.every((test) => hasPassed(trace, test));
  // The thread serves several tests. If it ends, that may be why the next ones fail.
  return innermost(trace, running).every((test) => hasPassed(trace, test) && !(trace.threads[thread].endNs <= trace.spans.endNs.at(test)));
}

/** Whether what happened in a thread at this time may be the work of a test that did not pass. */
export function isInFailedTest(trace: Trace, thread: ThreadIndex, timeNs: Nanoseconds): boolean {
  return !hasSucceeded(trace, thread) && ownTestsAt(trace, thread, timeNs).some((test) => !hasPassed(trace, test));
}

/** Whether a test that passed has started the thread, directly or not. `runningAtNs`: the test must not have ended before. */
export function isStartedByPassingTest(trace: Trace, thread: ThreadIndex, runningAtNs: Nanoseconds = 0): boolean {
  const spawn = spawnOf(trace, thread);
  const own = spawn === null ? [] : ownTestsAt(trace, spawn.thread, spawn.timeNs);
  return own.length > 0 && own.every((test) => hasPassed(trace, test) && trace.spans.endNs.at(test) >= runningAtNs);
}

/**
 * Whether what happened in a thread at this time was the work of a hook that passed, as did the tests that it has prepared. Hooks are not
 * recorded, so this applies to all work that starts and ends between two tests. After the last test, that one must have passed.
 */
export function isProvokedByHook(trace: Trace, thread: ThreadIndex, timeNs: Nanoseconds): boolean {
  const { spans } = trace;
  const origin = momentAmongTests(trace, thread, timeNs);
  if (origin === null || testsOfThreadAt(trace, origin.thread, origin.timeNs).length > 0) return false;
  const [tests, next] = testsOfThreadAround(trace, origin.thread, origin.timeNs);
  const nextNs = next < tests.length ? spans.startNs.at(tests[next]) : Number.POSITIVE_INFINITY;
  const hasHookFailed = failedSuites(trace)
    .get(origin.thread)
    ?.some((row) => origin.timeNs <= row.timeNs && row.timeNs <= nextNs);
  if (nextNs < timeNs || hasHookFailed) return false;
  const outcomes = (next < tests.length ? preparedTests(trace, tests, next) : tests.slice(-1)).map((test) => spans.outcome[test]);
  return (
    outcomes.includes(activityCode.succeeded) && !outcomes.includes(activityCode.failed) && !outcomes.includes(activityCode.unfinished)
  );
}

/** The tests from `first` to the end of the outermost suite that begins with it. If none does, of the suite that it is in. */
function preparedTests({ spans, strings }: Trace, tests: readonly SpanIndex[], first: number): readonly SpanIndex[] {
  const isIn = (suite: string, at: number): boolean => at in tests && strings[spans.name[tests[at]]].startsWith(suite);
  let suite = '';
  for (const title of strings[spans.name[tests[first]]].split(titleSeparator).slice(0, -1)) {
    suite += title + titleSeparator;
    if (!isIn(suite, first - 1)) break;
  }
  let end = first;
  while (isIn(suite, end)) end++;
  return tests.slice(first, end);
}

function hasPassed({ spans }: Trace, test: SpanIndex): boolean {
  return spans.outcome[test] === activityCode.succeeded;
}

/** The running tests that the work can belong to: those of its thread, or those that have started its thread. */
function ownTestsAt(trace: Trace, thread: ThreadIndex, timeNs: Nanoseconds): readonly SpanIndex[] {
  const moment = momentAmongTests(trace, thread, timeNs);
  if (moment === null) return [];
  const tests = innermost(trace, testsOfThreadAt(trace, moment.thread, moment.timeNs));
  const caller = tests.length > 1 ? testOfCode(trace, moment.task, moment.timeNs) : -1;
  return (tests.includes(caller) ? [caller] : tests).filter((test) => !(trace.spans.endNs.at(test) < timeNs));
}

/** The moment itself if its thread has tests. Otherwise that in which a thread with tests has started it, directly or not. */
function momentAmongTests(trace: Trace, thread: ThreadIndex, timeNs: Nanoseconds): Moment | null {
  const last = eventAt(trace.threads[thread], countEventsBefore(trace, trace.threads[thread], timeNs + 1));
  let moment: Moment | null = { thread, timeNs, task: last < 0 ? -1 : trace.events.task[last] };
  for (let step = 0; moment !== null && !hasOwnTests(trace, moment.thread); step++)
    moment = step < trace.threads.length ? spawnOf(trace, moment.thread) : null;
  return moment;
}

function spawnOf(trace: Trace, thread: ThreadIndex): Moment | null {
  const { events, threads } = trace;
  const { creator, startNs } = threads[thread];
  const start = eventAt(threads[thread], 1);
  const spawn = start < 0 ? -1 : events.cause[start];
  if (spawn >= 0) return { thread: threadOfEvent(trace, spawn), timeNs: events.timeNs.at(spawn), task: events.task[spawn] };
  return creator < 0 ? null : { thread: creator, timeNs: startNs, task: -1 };
}

/** A test fails with any of its subtests, which says nothing about the one that is running. */
function innermost(trace: Trace, tests: readonly SpanIndex[]): readonly SpanIndex[] {
  return tests.filter((test) => hasPassed(trace, test) || !tests.some((other) => isPartOf(trace, other, test)));
}

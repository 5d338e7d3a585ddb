// Recognizes errors that a test causes on purpose.

import { activityCode } from '../../model/codes.ts';
import type { SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { programThreadOf, runOf } from '../../model/trace/runs.ts';
import { countEventsBefore, eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { callingTestOf, hasOwnTests, isPartOf, testsOfRunAt, testsOfThreadAt } from '../activities/runningTests.ts';

interface Moment {
  readonly thread: ThreadIndex;
  readonly timeNs: Nanoseconds;
  /** −1 if unknown. */
  readonly task: TaskIndex;
}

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

function hasPassed({ spans }: Trace, test: SpanIndex): boolean {
  return spans.outcome[test] === activityCode.succeeded;
}

/** The running tests that the work can belong to: those of its thread, or those that have started its thread. */
function ownTestsAt(trace: Trace, thread: ThreadIndex, timeNs: Nanoseconds): readonly SpanIndex[] {
  const last = eventAt(trace.threads[thread], countEventsBefore(trace, trace.threads[thread], timeNs + 1));
  let moment: Moment | null = { thread, timeNs, task: last < 0 ? -1 : trace.events.task[last] };
  for (let step = 0; moment !== null && !hasOwnTests(trace, moment.thread); step++)
    moment = step < trace.threads.length ? spawnOf(trace, moment.thread) : null;
  if (moment === null) return [];
  const tests = innermost(trace, testsOfThreadAt(trace, moment.thread, moment.timeNs));
  const caller = tests.length > 1 ? callingTestOf(trace, moment.task) : -1;
  return (tests.includes(caller) ? [caller] : tests).filter((test) => !(trace.spans.endNs.at(test) < timeNs));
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

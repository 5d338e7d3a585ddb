// Relates the tests of a trace to what else happened on their threads.

import { activityCode, spanCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { testRunners } from '../../model/testRunners.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { programThreadOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { traceHas } from '../coverage.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** By start. O(spans + tests log tests). */
export function testsOf({ spans }: Trace): readonly SpanIndex[] {
  const tests: SpanIndex[] = [];
  for (let span = 0; span < spans.count; span++) if (spans.kind[span] === spanCode.test) tests.push(span);
  return tests.sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b));
}

/** By the main thread of their run, then by start. */
export const testsByRun: (trace: Trace) => ReadonlyMap<ThreadIndex, readonly SpanIndex[]> = oncePerTrace((trace) =>
  Map.groupBy(testsOf(trace), (test) => programThreadOf(trace, trace.spans.thread[test])),
);

/** Whether the run of a thread has tests. */
export function hasTests(trace: Trace, thread: ThreadIndex): boolean {
  return testsByRun(trace).has(programThreadOf(trace, thread));
}

/** Whether a test runner has ended well without running a test. False if the trace could lack one. */
export function hasRunNoTest(trace: Trace): boolean {
  const { ended, excerpt, hasUnseenProcesses } = trace.header;
  const isWhole = ended?.code === 0 && excerpt === null && !hasUnseenProcesses && traceHas(trace, 'no gaps');
  if (!isWhole || observationsOf(trace, 'detailLost').length > 0) return false;

  // `node --test` and tap also take a plain script for a test, so they have run no test only if they have run no file.
  const runners = observationsOf(trace, 'runnerStarted');
  const hasRunner = runners.some(({ name }) => testRunners.some((runner) => runner.name === name));
  const areIdle = runners.length > 0 && runners.every((runner) => hasRunNoFile(trace, runner));
  const expectsTests = hasRunner || areIdle || observationsOf(trace, 'testDefined').length > 0;
  return expectsTests && testsOf(trace).every((test) => trace.spans.outcome[test] === activityCode.skipped);
}

/** Whether a runner has neither started a process nor run a file of the user in its own. False if the trace can't tell. */
function hasRunNoFile({ threads, tasks, header }: Trace, { task, isFromStart, isIsolating }: Observation<'runnerStarted'>): boolean {
  const runner = tasks.thread[task];
  if (!isFromStart || threads.some(({ creator, threadId }) => creator === runner && threadId === 0)) return false;

  // What an isolating runner loads itself is a reporter or a setup.
  if (isIsolating) return true;
  return !header.hasCoverage && !threads.some(({ pid, hasInstrumentedFile }) => hasInstrumentedFile && pid === threads[runner].pid);
}

/** Whether a test in the run of a thread has failed. O(tests). */
export function hasFailedTests(trace: Trace, thread: ThreadIndex): boolean {
  const tests = testsByRun(trace).get(programThreadOf(trace, thread)) ?? [];
  return tests.some((test) => trace.spans.outcome[test] === activityCode.failed);
}

// Recognizes errors that a test causes on purpose.

import { activityCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { programThreadOf, runOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { testsByRun } from '../tests.ts';

/** By the main thread of their run: the tests that passed, by start, each with the latest end so far. */
const passedTests = oncePerTrace((trace) => new Map(Array.from(testsByRun(trace), ([run, tests]) => [run, timesOfPassed(trace, tests)])));

function timesOfPassed({ spans }: Trace, tests: readonly SpanIndex[]): readonly Record<'startNs' | 'endNs', Nanoseconds>[] {
  let endNs = 0;
  return tests
    .filter((test) => spans.outcome[test] === activityCode.succeeded)
    .map((test) => {
      endNs = Math.max(endNs, spans.endNs.at(test));
      return { startNs: spans.startNs.at(test), endNs };
    });
}

/** Whether the run of a thread has. */
export function hasSucceeded(trace: Trace, thread: ThreadIndex): boolean {
  const { ended, excerpt } = runOf(trace, thread);
  return (ended?.code ?? excerpt?.exitCode) === 0;
}

/** Whether a test ran at this time in any process of the thread's run, and both the test and the run succeeded. O(log tests). */
export function isProvokedByTest(trace: Trace, thread: ThreadIndex, timeNs: Nanoseconds): boolean {
  if (!hasSucceeded(trace, thread)) return false;
  const tests = passedTests(trace).get(programThreadOf(trace, thread)) ?? [];
  const started = countBefore(tests.length, (at) => tests[at].startNs <= timeNs);
  return started > 0 && timeNs <= tests[started - 1].endNs;
}

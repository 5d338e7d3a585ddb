// Recognizes errors that a test causes on purpose.

import { activityCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { testsOf } from '../tests.ts';

/** The tests that passed, by start, each with the latest end so far. */
const passedTests = oncePerTrace((trace) => {
  const { spans } = trace;
  let endNs = 0;
  return testsOf(trace)
    .filter((test) => spans.outcome[test] === activityCode.succeeded)
    .map((test) => {
      endNs = Math.max(endNs, spans.endNs.at(test));
      return { startNs: spans.startNs.at(test), endNs };
    });
});

export function hasSucceeded({ header }: Trace): boolean {
  return (header.ended?.code ?? header.excerpt?.exitCode) === 0;
}

/** Whether a test ran at this time in any process, and both the test and the run succeeded. O(log tests). */
export function isProvokedByTest(trace: Trace, timeNs: Nanoseconds): boolean {
  if (!hasSucceeded(trace)) return false;
  const tests = passedTests(trace);
  const started = countBefore(tests.length, (at) => tests[at].startNs <= timeNs);
  return started > 0 && timeNs <= tests[started - 1].endNs;
}

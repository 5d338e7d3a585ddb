// Finds the tests that were running at a time.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { titleSeparator } from '../../model/testRunners.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isWithinLimit } from '../cutSearches.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { testsByRun, testsOf } from './tests.ts';

interface Timeline {
  /** By start. */
  readonly tests: readonly SpanIndex[];
  /** For each test: the latest end so far. */
  readonly reachNs: readonly Nanoseconds[];
}

/** Limits the work for a trace in which thousands of tests overlap. */
const maxSearchedTests = 1000;

const timelinesOfRuns = oncePerTrace((trace) => toTimelines(trace, testsByRun(trace)));
const timelinesOfThreads = oncePerTrace((trace) =>
  toTimelines(
    trace,
    Map.groupBy(testsOf(trace), (test) => trace.spans.thread[test]),
  ),
);

function toTimelines(trace: Trace, groups: ReadonlyMap<ThreadIndex, readonly SpanIndex[]>): ReadonlyMap<ThreadIndex, Timeline> {
  return new Map(
    Array.from(groups, ([key, tests]) => {
      let latestNs = 0;
      return [key, { tests, reachNs: tests.map((test) => (latestNs = Math.max(latestNs, endOf(trace, test)))) }];
    }),
  );
}

export function endOf({ spans }: Trace, test: SpanIndex): Nanoseconds {
  return Number.isNaN(spans.endNs.at(test)) ? Number.POSITIVE_INFINITY : spans.endNs.at(test);
}

export function hasOwnTests(trace: Trace, thread: ThreadIndex): boolean {
  return timelinesOfThreads(trace).has(thread);
}

/** `run`: its main thread. */
export function testsOfRunAt(trace: Trace, run: ThreadIndex, timeNs: Nanoseconds): readonly SpanIndex[] {
  return runningAt(trace, timelinesOfRuns(trace).get(run), timeNs);
}

export function testsOfThreadAt(trace: Trace, thread: ThreadIndex, timeNs: Nanoseconds): readonly SpanIndex[] {
  return runningAt(trace, timelinesOfThreads(trace).get(thread), timeNs);
}

/** The tests of a thread by start, and how many of them had started at a time. */
export function testsOfThreadAround(trace: Trace, thread: ThreadIndex, timeNs: Nanoseconds): readonly [readonly SpanIndex[], number] {
  const tests = timelinesOfThreads(trace).get(thread)?.tests ?? [];
  return [tests, startedUntil(trace, tests, timeNs)];
}

/** O(log tests + the tests that started since the oldest running one). */
function runningAt(trace: Trace, timeline: Timeline | undefined, timeNs: Nanoseconds): readonly SpanIndex[] {
  if (timeline === undefined) return [];
  const { tests, reachNs } = timeline;
  const end = startedUntil(trace, tests, timeNs);
  const first = countBefore(end, (at) => reachNs[at] < timeNs);
  const from = isWithinLimit(trace, end - first, maxSearchedTests, 'overlapping tests') ? first : end - maxSearchedTests;
  return tests.slice(from, end).filter((test) => endOf(trace, test) >= timeNs);
}

function startedUntil({ spans }: Trace, tests: readonly SpanIndex[], timeNs: Nanoseconds): number {
  return countBefore(tests.length, (at) => spans.startNs.at(tests[at]) <= timeNs);
}

/** Whether `part` is a subtest of `whole`, directly or not. */
export function isPartOf(trace: Trace, part: SpanIndex, whole: SpanIndex): boolean {
  const { spans, strings } = trace;
  return (
    spans.thread[part] === spans.thread[whole] &&
    spans.startNs.at(whole) <= spans.startNs.at(part) &&
    strings[spans.name[part]].startsWith(strings[spans.name[whole]] + titleSeparator)
  );
}

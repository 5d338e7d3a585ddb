// Relates the tests of a trace to what else happened on their threads.

import { functionCodes, spanCode } from '../model/codes.ts';
import { countBefore } from '../model/columns/binarySearch.ts';
import type { SpanIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Nanoseconds } from '../model/units.ts';

export interface OpenWait {
  /** Of the function that waits. */
  readonly name: string;
  readonly location: SourceLocation;
}

const maxWaitsPerTest = 5;

/** By start. O(spans + tests log tests). */
export function testsOf({ spans }: Trace): readonly SpanIndex[] {
  const tests: SpanIndex[] = [];
  for (let span = 0; span < spans.count; span++) if (spans.kind[span] === spanCode.test) tests.push(span);
  return tests.sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b));
}

/**
 * For each of `tests`: where functions that started during the test were waiting at its end, callers first. Nothing for tests that overlap
 * with others, because a function could belong to any of them. O(tasks log tests + waits).
 */
export function waitsAtEndOf(trace: Trace, tests: readonly SpanIndex[]): ReadonlyMap<SpanIndex, readonly OpenWait[]> {
  const { tasks, waits, spans, strings } = trace;
  if (tests.length === 0) return new Map();
  const found = new Map(tests.map((test) => [test, new Map<number, OpenWait>()]));
  const findTest = createTestFinder(trace);
  for (let task = 0; task < tasks.count; task++) {
    const test = functionCodes.has(tasks.kind[task]) ? findTest(tasks.thread[task], tasks.createdNs.at(task)) : -1;
    const bySource = found.get(test);
    if (bySource === undefined || bySource.size === maxWaitsPerTest) continue;
    let wait = tasks.lastWait[task];
    while (wait >= 0 && waits.startNs.at(wait) > spans.endNs.at(test)) wait = waits.previous[wait];
    if (wait < 0 || waits.endNs.at(wait) <= spans.endNs.at(test)) continue;
    const location = sourceLocation(trace, waits.source[wait]);
    if (location !== null) bySource.set(waits.source[wait], { name: strings[tasks.name[task]], location });
  }
  return new Map(Array.from(found, ([test, bySource]) => [test, [...bySource.values()]]));
}

/** The function returns the test that runs at a time; −1 if there is none, or it overlaps with another one. */
export function createTestFinder(trace: Trace): (thread: ThreadIndex, atNs: Nanoseconds) => SpanIndex {
  const { spans } = trace;
  const byThread = Map.groupBy(testsOf(trace), (test) => spans.thread[test]);
  for (const [thread, tests] of byThread) byThread.set(thread, withoutOverlaps(trace, tests));
  return (thread, atNs) => {
    const tests = byThread.get(thread);
    if (tests === undefined) return -1;
    const test = tests[countBefore(tests.length, (at) => spans.startNs.at(tests[at]) <= atNs) - 1];
    return test !== undefined && atNs <= spans.endNs.at(test) ? test : -1;
  };
}

function withoutOverlaps({ spans }: Trace, tests: readonly SpanIndex[]): SpanIndex[] {
  let latestEndNs = 0;
  return tests.filter((test, at) => {
    const startsAlone = latestEndNs <= spans.startNs.at(test);
    latestEndNs = Math.max(latestEndNs, spans.endNs.at(test));
    return startsAlone && (at + 1 === tests.length || latestEndNs <= spans.startNs.at(tests[at + 1]));
  });
}

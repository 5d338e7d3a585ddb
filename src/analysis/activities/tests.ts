// Relates the tests of a trace to what else happened on their threads.

import { activityCode, functionCodes, spanCode } from '../../model/codes.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { programThreadOf } from '../../model/trace/runs.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { testAt } from './taskActivities.ts';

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

/** By the main thread of their run, then by start. */
export const testsByRun: (trace: Trace) => ReadonlyMap<ThreadIndex, readonly SpanIndex[]> = oncePerTrace((trace) =>
  Map.groupBy(testsOf(trace), (test) => programThreadOf(trace, trace.spans.thread[test])),
);

/** Whether the run of a thread has tests. */
export function hasTests(trace: Trace, thread: ThreadIndex): boolean {
  return testsByRun(trace).has(programThreadOf(trace, thread));
}

/** Whether a test in the run of a thread has failed. O(tests). */
export function hasFailedTests(trace: Trace, thread: ThreadIndex): boolean {
  const tests = testsByRun(trace).get(programThreadOf(trace, thread)) ?? [];
  return tests.some((test) => trace.spans.outcome[test] === activityCode.failed);
}

/**
 * For each of `tests`: where functions that started during the test were waiting at its end, callers first. Nothing for tests that overlap
 * with others, because a function could belong to any of them. O(tasks log tests + waits).
 */
export function waitsAtEndOf(trace: Trace, tests: readonly SpanIndex[]): ReadonlyMap<SpanIndex, readonly OpenWait[]> {
  const { tasks, waits, spans, strings } = trace;
  if (tests.length === 0) return new Map();
  const found = new Map(tests.map((test) => [test, new Map<number, OpenWait>()]));

  for (let task = 0; task < tasks.count; task++) {
    const test = functionCodes.has(tasks.kind[task]) ? testAt(trace, tasks.thread[task], tasks.createdNs.at(task)) : -1;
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

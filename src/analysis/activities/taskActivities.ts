// Lists the tests, requests, jobs and handlers of each thread, and finds the one that was open at a time. Which calls belong to them: see attribution/.

import { activityCode, servedKinds } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { spansByThread } from '../spansByThread.ts';
import { innerOperationOf } from './operations.ts';

const withOperations = spansByThread('test', 'operation', ...servedKinds);

/** By thread, in the order of their starts. An operation is listed only if it is in no other activity. */
export const activitiesOf: ReturnType<typeof spansByThread> = oncePerTrace((trace) =>
  withOperations(trace).map((own) => own.filter((span) => innerOperationOf(trace, span) === undefined)),
);

/** The span of the activity that an observation names by its id; −1 if that has no record. */
export function spanOfFact(trace: Trace, { task, activity }: { readonly task: TaskIndex; readonly activity: number }): SpanIndex {
  return trace.attribution?.activities[trace.tasks.thread[task]]?.get(activity) ?? -1;
}

/** Also true for an attempt that is tried again. */
export function hasFailed({ spans }: Trace, span: SpanIndex): boolean {
  return spans.outcome[span] === activityCode.failed || spans.outcome[span] === activityCode.retried;
}

/** The last of `sorted` that has started by a time; −1 if there is none, or it has ended before. */
export function lastOpenAt({ spans }: Trace, sorted: readonly SpanIndex[], atNs: Nanoseconds): SpanIndex {
  const last = sorted[countBefore(sorted.length, (at) => spans.startNs.at(sorted[at]) <= atNs) - 1];
  return last === undefined || spans.endNs.at(last) < atNs ? -1 : last;
}

/** The test that runs at a time; −1 if there is none, or it overlaps with another one. */
export function testAt(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): SpanIndex {
  return lastOpenAt(trace, loneTestsOf(trace)[thread], atNs);
}

const testsByThread = spansByThread('test');
const loneTestsOf = oncePerTrace((trace) => testsByThread(trace).map((tests) => withoutOverlaps(trace, tests)));

function withoutOverlaps({ spans }: Trace, tests: readonly SpanIndex[]): SpanIndex[] {
  let latestEndNs = 0;
  return tests.filter((test, at) => {
    const startsAlone = latestEndNs <= spans.startNs.at(test);
    latestEndNs = Math.max(latestEndNs, spans.endNs.at(test));
    return startsAlone && (at + 1 === tests.length || latestEndNs <= spans.startNs.at(tests[at + 1]));
  });
}

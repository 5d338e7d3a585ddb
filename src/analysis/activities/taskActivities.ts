// Answers which tasks belong to a test or request, and the reverse. Rules and views ask here, and do not search by time themselves.

import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { activityOutcomes, spanKinds } from '../../model/vocabulary.ts';
import { isWatched } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { spansByThread } from '../spansByThread.ts';
import { linksFromEnd } from './linksFromEnd.ts';
import { type ActivityLink, lastOpenAt, linksFromStart } from './linksFromStart.ts';

export { lastEventOfRequest } from './linksFromEnd.ts';
export { type ActivityLink, activitiesOf, linkOfTask as activityOfTask } from './linksFromStart.ts';

/** At level `watch`, the start of a request may lack records, so the search for an answered one begins at its end. */
export function tasksOfActivity(trace: Trace, span: SpanIndex): readonly ActivityLink[] {
  return isAnsweredAtWatch(trace, span) ? linksFromEnd(trace, span) : linksFromStart(trace, span);
}

export function isAnsweredAtWatch(trace: Trace, span: SpanIndex): boolean {
  const { kind, outcome } = trace.spans;
  return spanKinds[kind[span]] === 'request' && activityOutcomes[outcome[span]] !== 'unfinished' && isWatched(trace, span);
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

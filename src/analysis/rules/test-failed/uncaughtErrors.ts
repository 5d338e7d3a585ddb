// Folds an uncaught error or an unhandled rejection into the test that its runner has failed with it.

import type { EventIndex, SpanIndex } from '../../../model/trace/indexes.ts';
import { threadOfEvent } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { type Failure, findFailures } from '../../failures/findFailures.ts';
import type { Found } from '../../findings/rule.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';

function marksOf({ evidence }: Failure): readonly EventIndex[] {
  return evidence.flatMap(({ kind, index }) => (kind === 'event' ? [index] : []));
}

const placeOf = ({ location }: Pick<Found, 'location'>): string => `${location?.file}:${location?.line}:${location?.column}`;

/** By the place where the error was created. */
const failuresByPlace = oncePerTrace((trace) => {
  const failures = [...findFailures(trace, 'uncaughtException'), ...findFailures(trace, 'unhandledRejection')];
  return Map.groupBy(failures, placeOf);
});

/**
 * `found`: about the failed tests with one name and place. It explains an error from that place if each occurrence was during one of
 * them. For example, Mocha gets a failed assertion in a timer as an uncaught error, and fails the running test with it.
 */
export function withUncaughtError(trace: Trace, found: Found): Found {
  const { spans, events } = trace;
  const tests = found.evidence.map(({ index }): SpanIndex => index);
  const isDuring = (mark: EventIndex, test: SpanIndex): boolean =>
    threadOfEvent(trace, mark) === spans.thread[test] &&
    spans.startNs.at(test) <= events.timeNs.at(mark) &&
    events.timeNs.at(mark) <= spans.endNs.at(test);
  const isOwn = (failure: Failure): boolean => {
    const marks = marksOf(failure);
    return marks.length === tests.length && marks.every((mark, at) => isDuring(mark, tests[at]));
  };
  const own = spans.source[tests[0]] === 0 ? undefined : failuresByPlace(trace).get(placeOf(found))?.find(isOwn);
  return own === undefined ? found : { ...found, related: [...own.related, ...found.related], explains: own.evidence };
}

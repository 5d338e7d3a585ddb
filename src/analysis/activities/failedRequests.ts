// Counts the requests that a server answered with an error, by route.

import type { Trace } from '../../model/trace/trace.ts';
import { activityOutcomes, spanKinds } from '../../model/vocabulary.ts';
import { omittedRequests } from './omittedRequests.ts';

export interface FailedRequests {
  /** Empty for the requests that were only counted, because the server was under load. */
  readonly route: string;
  /** `HTTP 500`; empty if unknown. */
  readonly status: string;
  readonly count: number;
}

/** The most frequent first. O(spans). */
export function findFailedRequests(trace: Trace): readonly FailedRequests[] {
  const { spans, strings } = trace;
  const failed = Array.from({ length: spans.count }, (_, span) => span).filter(
    (span) => spanKinds[spans.kind[span]] === 'request' && activityOutcomes[spans.outcome[span]] === 'failed',
  );
  const groups = Map.groupBy(failed, (span) => `${spans.name[span]} ${spans.detail[span]}`);
  return Array.from(groups.values(), ({ 0: span, length }) => ({
    route: strings[spans.name[span]],
    status: strings[spans.detail[span]],
    count: length,
  }))
    .concat({ route: '', status: '', count: omittedRequests(trace).failed })
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);
}

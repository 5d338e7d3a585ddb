// Counts the activities of a trace by their names and results.

import { spanCode } from '../../src/model/codes.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { activityOutcomes } from '../../src/model/vocabulary.ts';

/** Such as `{ 'GET /items 200 succeeded': 2 }`. An activity without a status has its detail there. */
export function describeActivities({ spans, strings }: Trace, kind: keyof typeof spanCode): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (let span = 0; span < spans.count; span++) {
    if (spans.kind[span] !== spanCode[kind]) continue;
    const parts = [strings[spans.name[span]], spans.status[span] || strings[spans.detail[span]], activityOutcomes[spans.outcome[span]]];
    const text = parts.filter(Boolean).join(' ');
    counts[text] = (counts[text] ?? 0) + 1;
  }
  return counts;
}

// Arranges the activities of each lane in rows, so that those that overlap in time don't hide each other.

import { omittedActivities } from '../analysis/activities/omittedRequests.ts';
import { retriesOf } from '../analysis/calls/retries.ts';
import { activityCode, spanCode } from '../model/codes.ts';
import { hasOutcome, isFailure } from '../model/trace/hasOutcome.ts';
import type { LaneIndex, SpanIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { activityOutcomes, spanKinds } from '../model/vocabulary.ts';
import { formatCount } from '../text/format.ts';
import { t } from '../text/translate.ts';
import type { ThreadSpans } from './threads/threadSpans.ts';

/** The last row shows all activities that don't fit into the others. */
const maxRows = 32;

interface ActivityLane {
  /** By start. Includes the activities of the lanes below. */
  readonly spans: SpanIndex[];
  /** By row: the end of its last activity. */
  readonly rowEnds: number[];
  failed: number;
  /** The sum of the durations. An open activity lasts until the end of the trace. */
  totalNs: number;
}

export interface ActivityRows {
  readonly lanes: ReadonlyMap<LaneIndex, ActivityLane>;
  /** By span: its row within its lane. */
  readonly rowInLane: Uint8Array;
  /** By span: its row within the lane of all activities of its thread and kind. */
  readonly rowInParent: Uint8Array;
}

/** O(spans). */
export function arrangeActivities(trace: Trace, byThread: readonly ThreadSpans[]): ActivityRows {
  const { spans } = trace;
  const lanes = new Map<LaneIndex, ActivityLane>();
  const rowInLane = new Uint8Array(spans.count);
  const rowInParent = new Uint8Array(spans.count);
  const addTo = (lane: LaneIndex, span: SpanIndex): number => {
    const known = lanes.get(lane);
    const ns = (spans.endNs.at(span) || trace.header.durationNs) - spans.startNs.at(span) || 0;
    if (known === undefined) {
      // Most tests have their own lane, and a list that has grown has room for 17 items.
      lanes.set(lane, {
        spans: [span],
        rowEnds: [Math.max(0, spans.endNs.at(span))],
        failed: Number(isFailedActivity(trace, span)),
        totalNs: ns,
      });
      return 0;
    }
    known.spans.push(span);
    known.totalNs += ns;
    if (isFailedActivity(trace, span)) known.failed++;
    return takeRow(known.rowEnds, spans.startNs.at(span), spans.endNs.at(span));
  };
  for (const { items } of byThread) {
    for (const span of items) {
      if (spans.lane[span] < 0) continue;
      rowInParent[span] = addTo(trace.lanes[spans.lane[span]].parent, span);
      rowInLane[span] = addTo(spans.lane[span], span);
    }
  }
  return { lanes, rowInLane, rowInParent };
}

/** A row with an open activity ends at NaN, so it is never free. */
function takeRow(rowEnds: number[], startNs: number, endNs: number): number {
  const free = rowEnds.findIndex((end) => end <= startNs);
  const row = free >= 0 ? free : Math.min(rowEnds.length, maxRows - 1);
  rowEnds[row] = Math.max(rowEnds[row] ?? 0, endNs);
  return row;
}

export function isFailedActivity({ spans }: Trace, span: SpanIndex): boolean {
  return isFailure(spans.kind[span], activityOutcomes[spans.outcome[span]]);
}

/** Translated. A test passes, and any other activity succeeds. */
export function outcomeLabel({ spans }: Trace, span: SpanIndex): string {
  const hasPassed = spans.kind[span] === spanCode.test && spans.outcome[span] === activityCode.succeeded;
  return hasPassed ? t('passed') : t(activityOutcomes[spans.outcome[span]]);
}

/** The outcome of a lane's only activity, or else their number. Samples say nothing about the share that has failed. */
export function activityFacts(
  { trace, activities }: { readonly trace: Trace; readonly activities: ActivityRows },
  lane: LaneIndex,
): string {
  const { spans = [], failed = 0 } = activities.lanes.get(lane) ?? {};
  const areSamples = omittedActivities(trace, spanKinds[trace.spans.kind[spans[0]]]).count > 0;
  if (areSamples) return failed === 0 ? t('{0} recorded', formatCount(spans.length)) : t('{0} failed', formatCount(failed));
  if (spans.length === 1) {
    const outcome = activityOutcomes[trace.spans.outcome[spans[0]]];
    return hasOutcome(trace.spans.kind[spans[0]], outcome) ? outcomeLabel(trace, spans[0]) : trace.strings[trace.spans.detail[spans[0]]];
  }
  if (failed === 0) return `×${formatCount(spans.length)}`;
  const { byCall } = retriesOf(trace);
  const retries = byCall.size === 0 ? 0 : spans.filter((span) => byCall.has(span)).length;
  const text = t('{0} of {1} failed', formatCount(failed), formatCount(spans.length));
  return retries === 0 ? text : t('{0}, {1} retried', text, formatCount(retries));
}

// Says in a few words what matters about a request or test: why it has failed, or what has taken most of its time.

import { type GiveUpMark, giveUpMarksOf } from '../../analysis/abandoned/marks.ts';
import { streamOf } from '../../analysis/activities/streamedResponses.ts';
import { withoutPauses } from '../../analysis/pausable.ts';
import { timeOfActivities } from '../../analysis/workload/activityTime.ts';
import { blockedArrivalOf } from '../../analysis/workload/blockedArrival.ts';
import { innermostOpenWait } from '../../analysis/workload/decidingWaits.ts';
import { isFailedActivity } from '../../layout/activityRows.ts';
import { textsOfWait } from '../../layout/calls/labelWaits.ts';
import type { RowCaption } from '../../layout/geometry.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import { spanOf, type TimeWindow } from '../../layout/timeWindow.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { activityCode } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { describeStream } from '../../report/flowParts.ts';
import { captionOfPart } from '../../report/mainPart.ts';
import { formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { errorCaption } from '../detail/describeErrors.ts';

/** O(slices of the activity). */
export function captionOf(index: TraceIndex, span: SpanIndex): RowCaption {
  const { trace } = index;
  const { spans, strings } = trace;
  const bar = { fromNs: spans.startNs.at(span), toNs: endOfSpan(index, span) };
  if (spans.outcome[span] === activityCode.skipped) return { bar, text: '' };
  const arrival = blockedArrivalOf(trace, span);
  // The status of a request is in its label.
  const detail = isFailedActivity(trace, span) && spans.status[span] === 0 ? strings[spans.detail[span]] : '';
  const error = detail || errorCaption(trace, span);
  if (arrival !== null) {
    const unreadFromNs = arrival.fromNs;
    const blocked = formatDuration(spans.endNs.at(arrival.stall) - unreadFromNs);
    return { bar, unreadFromNs, text: error || t('may have waited up to {0} for the blocked event loop', blocked) };
  }
  if (error !== '') return { bar, text: error };
  const mark = giveUpMarksOf(trace).span.get(span);
  if (mark !== undefined) return { bar: { ...bar, toNs: Math.max(bar.toNs, mark.toNs) }, text: describeMark(mark), part: mark };
  const streamed = streamCaption(index, span);
  const isMostlyStreaming = streamed !== undefined && 2 * (bar.toNs - streamOf(trace, span)!.firstNs) > spanOf(bar);
  if (isMostlyStreaming) return streamed;

  return { bar, ...(openWaitCaption(trace, span, bar) ?? largestPartCaption(trace, span) ?? { text: '' }) };
}

type Caption = Pick<RowCaption, 'text' | 'part'>;

/** Undefined unless the activity is still open, and waits. The text has no duration, which would grow while it is shown. */
function openWaitCaption(trace: Trace, span: SpanIndex, bar: TimeWindow): Caption | undefined {
  if (trace.spans.outcome[span] !== activityCode.unfinished) return undefined;
  const wait = innermostOpenWait(trace, span, bar);
  const text = wait < 0 ? undefined : textsOfWait(trace, wait, 0).at(0);
  return text === undefined ? undefined : { text, part: { fromNs: Math.max(bar.fromNs, trace.waits.startNs.at(wait)), toNs: bar.toNs } };
}

function largestPartCaption(trace: Trace, span: SpanIndex): Caption | undefined {
  const largest = withoutPauses(timeOfActivities(trace, [span])).at(0);
  if (largest === undefined || largest.kind === 'unseen') return undefined;
  const { fromNs, toNs } = largest.longest;
  return { text: captionOfPart(trace, largest), part: { fromNs, toNs } };
}

/** Undefined unless the response was streamed. The line on the bar is the time of its chunks, and is dashed during their longest pause. */
export function streamCaption(index: TraceIndex, span: SpanIndex): RowCaption | undefined {
  const stream = streamOf(index.trace, span);
  if (stream === undefined) return undefined;
  const { firstNs, pauseStartNs, pauseEndNs } = stream;
  const bar = { fromNs: index.trace.spans.startNs.at(span), toNs: endOfSpan(index, span) };
  const lines = [
    { fromNs: firstNs, toNs: pauseStartNs },
    { fromNs: pauseStartNs, toNs: pauseEndNs, isDashed: true },
    { fromNs: pauseEndNs, toNs: bar.toNs },
  ];
  return { bar, lines, text: describeStream(index.trace, span) };
}

function describeMark(mark: GiveUpMark): string {
  const duration = formatDuration(spanOf(mark));
  switch (mark.kind) {
    case 'timeout':
      return t('timed out; work went on for {0}', duration);
    case 'abort':
      return t('aborted; work went on for {0}', duration);
    case 'disconnect':
      return t('client disconnected; work went on for {0}', duration);
    case 'close':
      return t('connection closed; work went on for {0}', duration);
    case 'expiry':
      return t('expired; work went on for {0}', duration);
    case 'cancel':
      return t('cancelled; work went on for {0}', duration);
    case 'shutdown':
      return t('cut short by the shutdown');
  }
}

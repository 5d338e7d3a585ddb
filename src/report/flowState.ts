// Words what has failed or not ended in a flow.

import { endOfActivity } from '../analysis/activities/endOfActivity.ts';
import { exactNameOf } from '../analysis/activities/exactName.ts';
import { hasFailed } from '../analysis/activities/taskActivities.ts';
import { lastAttemptOf, sendsOf } from '../analysis/attribution/handoffs.ts';
import { extentOfFlow } from '../analysis/flows/flows.ts';
import type { FlowPart } from '../analysis/flows/flowTree.ts';
import { awaitsRetry, isCutOff, isUnfinished, timeSince, whyNoHandler } from '../analysis/flows/openParts.ts';
import { spanCode } from '../model/codes.ts';
import { isDetached } from '../model/contract/launch.ts';
import type { SpanIndex } from '../model/trace/indexes.ts';
import { runOf } from '../model/trace/runs.ts';
import type { Trace } from '../model/trace/trace.ts';
import { formatCount, formatDuration } from '../text/format.ts';
import { t } from '../text/translate.ts';
import { resultOf, titleOfActivity, titleOfSend } from './flowParts.ts';

/** The title of its first activity. A job with further attempts has no number, because the flow stands for all of them. */
export function titleOfFlow(trace: Trace, span: SpanIndex): string {
  return lastAttemptOf(trace, span) === span ? titleOfActivity(trace, span, false) : exactNameOf(trace, span);
}

/** The result of its first activity or of that job's last attempt, unless a part has failed for good or not ended. */
export function resultOfFlow(trace: Trace, span: SpanIndex): string {
  const extent = extentOfFlow(trace, span);
  if (trace.spans.kind[span] === spanCode.test) return resultOf(trace, span);
  if (extent.hasFailed) return hasFailed(trace, span) ? resultOf(trace, span) : t('failed');
  if (extent.isUnfinished) return t('unfinished');
  return extent.isQueued ? t('queued') : resultOf(trace, lastAttemptOf(trace, span));
}

/** `led to payments/charge`, for a flow whose parts are not shown. `further`: its jobs, handlers and requests after the first one. */
export function describeFurther({ spans, strings }: Trace, first: SpanIndex, further: readonly SpanIndex[]): string {
  const names = [...new Set(further.map((span) => spans.name[span]))].filter((name) => name !== spans.name[first]);
  if (names.length === 0) return '';
  const name = strings[names[0]];
  return t('led to {0}', names.length === 1 ? name : t('{0} and {1} more', name, formatCount(names.length - 1)));
}

/** For a flow whose parts are not shown. Empty if all of them succeeded. */
export function remarksOnFlow(trace: Trace, span: SpanIndex): readonly string[] {
  const { hasFailed, hasFailedAttempt, hasCutAttempt, isUnfinished, isQueued, hasHandlers } = extentOfFlow(trace, span);
  const remarks = [
    hasFailedAttempt && !hasFailed && t('a failed attempt'),
    hasCutAttempt && t('an unfinished attempt'),
    isUnfinished && hasHandlers && t('a part has not ended'),
    isQueued && t('a job is presumably still queued'),
  ];
  return remarks.filter((remark) => remark !== false);
}

/** `its process ended`, for an activity that was open then; otherwise empty. */
export function describeCutOff(trace: Trace, span: SpanIndex): string {
  const thread = trace.spans.thread[span];
  const { ended } = runOf(trace, thread);
  if (!isCutOff(trace, span) || ended === null || isDetached(ended)) return '';
  return trace.threads[thread].threadId === 0 ? t('its process ended') : t('its thread ended');
}

/** A sentence on the last part that has not ended; empty if there is none. */
export function describeOpenPart(trace: Trace, parts: readonly FlowPart[]): string {
  const first = parts[0].item.index;
  const extent = extentOfFlow(trace, first);
  if (!extent.isUnfinished && !extent.isQueued) return '';
  const spans = parts.flatMap(({ item }) => (item.kind === 'span' ? [item.index] : []));
  const unfinished = spans.findLast((span) => isUnfinished(trace, span));
  if (unfinished !== undefined) {
    const duration = formatDuration(endOfActivity(trace, unfinished) - trace.spans.startNs.at(unfinished));
    return t('This flow has not ended: {0} was unfinished after {1}.', exactNameOf(trace, unfinished), duration);
  }
  const retried = spans.findLast((span) => awaitsRetry(trace, span));
  if (retried !== undefined) {
    const duration = formatDuration(timeSince(trace, endOfActivity(trace, retried)));
    return t('This flow has not ended: {0} has waited {1} for its next attempt.', exactNameOf(trace, retried), duration);
  }
  const sends = parts.flatMap(({ item }) => (item.kind === 'send' ? [sendsOf(trace)[item.index]] : []));
  const queued = sends.find((send) => whyNoHandler(trace, send) === 'queued');
  if (queued === undefined) return '';
  const duration = formatDuration(timeSince(trace, queued.fact.timeNs));
  return t('This flow has not ended: {0} is presumably still queued after {1}.', titleOfSend(queued), duration);
}

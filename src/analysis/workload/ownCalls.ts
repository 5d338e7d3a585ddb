// Lists the commands, HTTP calls and back-offs of an activity. They name the time in which only a library has waited for the activity.

import { entryOf } from '../../model/entryOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { endOfActivity } from '../activities/endOfActivity.ts';
import { commandOfSpan } from '../attribution/commandFacts.ts';
import { senderWithoutLine } from '../attribution/commandSenders.ts';
import { startsByOperation } from '../attribution/operationWork.ts';
import { startedSpansOf } from '../attribution/startedSpans.ts';
import { reasonOfRetry, retriesOf } from '../calls/retries.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type PartLabel, partLabel } from './partLabels.ts';

/** A time within an activity that has a name of its own. */
export interface InnerTime extends TimeRange {
  readonly span: SpanIndex;
  readonly label: PartLabel;
}

const known = oncePerTrace(() => new Map<SpanIndex, readonly InnerTime[]>());

/** In the order of their starts. */
export function ownCallsOf(trace: Trace, activity: SpanIndex): readonly InnerTime[] {
  const started = startsByOperation(trace).get(activity) ?? startedSpansOf(trace).get(activity);
  if (started === undefined) return [];
  return entryOf(known(trace), activity, () => started.flatMap(({ span }) => timesOfCall(trace, span)).sort((a, b) => a.fromNs - b.fromNs));
}

/** The call, and the back-off before it if it is a retry. That a wait was for the call is presumed, because only its owner is recorded. */
function timesOfCall(trace: Trace, span: SpanIndex): readonly InnerTime[] {
  const { spans, strings } = trace;
  const sender = senderWithoutLine(trace, commandOfSpan(trace).get(span));
  const name = sender === null ? '' : sender.method || sender.package;
  const label = partLabel(trace, { kind: 'presumedCommand', name, location: sender?.location ?? null, detail: strings[spans.name[span]] });
  const call = { span, label, fromNs: spans.startNs.at(span), toNs: endOfActivity(trace, span) };
  const retry = retriesOf(trace).byCall.get(span);
  if (retry === undefined || retry.backOffNs === 0) return [call];

  const backOff = partLabel(trace, { kind: 'backOff', name: '', location: null, reason: reasonOfRetry(trace, retry.failed) });
  return [{ span: -1, label: backOff, fromNs: endOfActivity(trace, retry.failed), toNs: call.fromNs }, call];
}

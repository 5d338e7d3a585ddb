// Describes a span: garbage collection, a stall, a `performance.measure`, a gap in the recording or an activity.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { streamOf } from '../../analysis/activities/streamedResponses.ts';
import { commandOfSpan } from '../../analysis/attribution/commandFacts.ts';
import { packageSenderOf } from '../../analysis/attribution/commandSenders.ts';
import { describeParts, partsOfCall } from '../../analysis/calls/callParts.ts';
import { callerOf } from '../../analysis/calls/outgoingCalls.ts';
import { retriesOf } from '../../analysis/calls/retries.ts';
import { placeOfActivity } from '../../analysis/flows/flowTree.ts';
import { packageOfStall } from '../../analysis/stalls/stallFrames.ts';
import { unheldTime } from '../../analysis/time/heldTime.ts';
import { blockedArrivalOf } from '../../analysis/workload/blockedArrival.ts';
import { outcomeLabel } from '../../layout/activityRows.ts';
import { isLevel, spanName } from '../../layout/spanName.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { ownerCodes } from '../../model/codes.ts';
import { sampledName, throttledName, tickNs } from '../../model/contract/levels.ts';
import { hasOutcome } from '../../model/trace/hasOutcome.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { activityOutcomes, spanKinds } from '../../model/vocabulary.ts';
import type { Phrase } from '../../protocol/timelineSource.ts';
import { describeSharing } from '../../report/commandOwners.ts';
import { describeStream } from '../../report/flowParts.ts';
import { formatDuration, formatInstant } from '../../text/format.ts';
import { t, translateCount, translateText } from '../../text/translate.ts';
import { spanKindLabel } from '../kindLabels.ts';
import { sourcePhrases, taskPhrase, threadPhrase } from '../labels.ts';
import { translatePhrases } from '../translatePhrases.ts';
import { errorLead } from './describeErrors.ts';
import { flowLead } from './describeFlow.ts';
import { describePause } from './describePause.ts';
import { describeWork } from './describeWork.ts';
import { type Description, fact, noHistory, sourceOrTask } from './description.ts';
import { historyOfTask } from './history.ts';
import { stateFacts } from './stateFacts.ts';

export function describeSpan(index: TraceIndex, span: SpanIndex): Description {
  const { spans } = index.trace;
  const word = spanKindLabel(spans.kind[span]);
  const task = spans.task[span];
  const [thread, fromNs, toNs] = [spans.thread[span], spans.startNs.at(span), endOfSpan(index, span)];
  if (spanKinds[spans.kind[span]] === 'paused') return describePause(index, thread, task, fromNs, toNs);
  return {
    title: (spans.lane[span] < 0 ? spanName : exactNameOf)(index.trace, span) || word,
    kind: word,
    source: sourceOfSpan(index, span),
    facts: [
      ...activityFacts(index, span),
      ...levelFacts(index, span),
      ...packageFacts(index, span),
      ...senderFacts(index, span),
      fact(t('duration'), t('{0}, starting at {1}', formatDuration(unheldTime(index.trace, thread, fromNs, toNs)), formatInstant(fromNs))),
      ...(spanKinds[spans.kind[span]] === 'stopped' ? [fact(t('start'), t('when the tracer first noticed the suspension'))] : []),
      ...callFacts(index, span, fromNs, toNs),
      ...stateFacts(index.trace, thread, fromNs, toNs),
      { name: t('thread'), value: [threadPhrase(index.trace, thread)] },
      ...(task >= 0 ? [{ name: t('task'), value: [taskPhrase(index, task)] }] : []),
    ],
    ...(ownerCodes.has(index.trace.spans.kind[span]) && { work: describeWork(index, span) }),
    history: task >= 0 ? historyOfTask(index, task) : noHistory,
    messages: [],
  };
}

function sourceOfSpan({ trace }: TraceIndex, span: SpanIndex): Description['source'] {
  const { kind, source, task } = trace.spans;
  if (spanKinds[kind[span]] === 'outgoing') return callerOf(trace, span).location;
  const own = sourceOrTask(trace, source[span], task[span]);
  if (commandOfSpan(trace).has(span)) return placeOfActivity(trace, span) ?? own;
  return own ?? (ownerCodes.has(kind[span]) ? placeOfActivity(trace, span) : null);
}

function senderFacts({ trace }: TraceIndex, span: SpanIndex): Description['facts'] {
  const command = commandOfSpan(trace).get(span);
  const sender = command && packageSenderOf(trace, command);
  const sharing = describeSharing(trace, span);
  return [
    ...(sender ? [fact(t('sent by'), [sender.method, sender.package].filter(Boolean).join(' · '))] : []),
    ...(sharing === '' ? [] : [fact(t('batch'), sharing)]),
  ];
}

/** The first lines about a request or test. */
export function activityLead(index: TraceIndex, span: SpanIndex): Phrase[][] {
  const traceId = index.trace.strings[index.trace.spans.traceId[span]];
  const lines = [
    outcomePhrases(index, span),
    ...errorLead(index.trace, span),
    ...retryLead(index, span),
    ...flowLead(index.trace, span),
    streamPhrases(index, span),
    arrivalPhrases(index, span),
    traceId === '' ? [] : [{ text: `${t('trace id')} ${traceId}` }],
  ];
  return lines.filter((line) => line.length > 0);
}

function streamPhrases({ trace }: TraceIndex, span: SpanIndex): Phrase[] {
  const stream = streamOf(trace, span);
  return stream === undefined ? [] : [{ text: `${translateCount(stream.chunks, 'chunk', 'chunks')}: ${describeStream(trace, span)}` }];
}

function arrivalPhrases({ trace }: TraceIndex, span: SpanIndex): Phrase[] {
  const arrival = blockedArrivalOf(trace, span);
  if (arrival === null) return [];
  const { stall, fromNs } = arrival;
  const blocked = formatDuration(trace.spans.endNs.at(stall) - fromNs);
  const link: Phrase = { text: blocked, select: { kind: 'span', index: stall } };
  return translatePhrases(
    'The request was read right after the event loop had been blocked for {0}. Its client may have waited that much longer.',
    link,
  );
}

function retryLead({ trace }: TraceIndex, span: SpanIndex): Phrase[][] {
  const retry = retriesOf(trace).byCall.get(span);
  if (retry === undefined) return [];
  const failure: Phrase = { text: trace.strings[trace.spans.detail[retry.failed]], select: { kind: 'span', index: retry.failed } };
  return [
    retry.backOffNs > 0
      ? translatePhrases('Attempt {0}, after {1} and a back-off of {2}.', String(retry.attempt), failure, formatDuration(retry.backOffNs))
      : translatePhrases('Attempt {0}, after {1}.', String(retry.attempt), failure),
  ];
}

function callFacts({ trace }: TraceIndex, span: SpanIndex, fromNs: number, toNs: number): Description['facts'] {
  const parts = partsOfCall(trace, span, fromNs, toNs);
  return parts === null ? [] : [fact(t('of which'), translateText(describeParts(parts, true)!))];
}

function packageFacts({ trace }: TraceIndex, span: SpanIndex): Description['facts'] {
  const library = spanKinds[trace.spans.kind[span]] === 'stall' ? packageOfStall(trace, span) : undefined;
  return library === undefined ? [] : [fact(t('package'), `${library.name} · ${formatDuration(library.ns)}`)];
}

/** Of a request or test: `failed · 503`. Of an imported slice: its arguments, if it has any. */
function outcomePhrases({ trace }: TraceIndex, span: SpanIndex): Phrase[] {
  const { spans, strings } = trace;
  const outcome = activityOutcomes[spans.outcome[span]];
  const text = [hasOutcome(spans.kind[span], outcome) && outcomeLabel(trace, span), strings[spans.detail[span]]]
    .filter(Boolean)
    .join(' · ');
  return text === '' ? [] : [{ text }];
}

function levelFacts(index: TraceIndex, span: SpanIndex): Description['facts'] {
  return isLevel(index.trace.spans.kind[span]) ? [fact(t('recorded'), describeDetail(index, span))] : [];
}

function describeDetail({ trace }: TraceIndex, level: SpanIndex): string {
  if (spanKinds[trace.spans.kind[level]] === 'look') return t('all tasks and waits');
  const name = trace.strings[trace.spans.name[level]];
  if (name === sampledName)
    return t(
      'HTTP requests, calls that took over {0}, and a sample of the other calls. The time of a call can be up to {0} too early',
      formatDuration(tickNs),
    );
  if (name !== throttledName) return t('only HTTP requests, and the waits that lasted longer than one turn of the event loop');
  return t(
    'because of heavy load, only slow or failed HTTP requests, calls that took over {0}, and a sample of the other calls',
    formatDuration(tickNs),
  );
}

function activityFacts(index: TraceIndex, span: SpanIndex): Description['facts'] {
  const { kind, lane, outcome, source, traceId } = index.trace.spans;
  if (lane[span] < 0) return [];
  const location = sourcePhrases(index.trace, source[span], '');
  const value = outcomePhrases(index, span);
  const name = hasOutcome(kind[span], activityOutcomes[outcome[span]]) ? t('outcome') : t('details');
  return [
    ...(value.length > 0 ? [{ name, value }] : []),
    ...(traceId[span] === 0 ? [] : [fact(t('trace id'), index.trace.strings[traceId[span]])]),
    ...(location.length > 0 ? [{ name: t('source'), value: location }] : []),
  ];
}

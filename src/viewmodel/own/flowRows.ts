// Gives the rows of a waterfall what a flow needs: where each part ran, its result, its waits in queues, and the rows of sends.

import { giveUpMarksOf } from '../../analysis/abandoned/marks.ts';
import { endOfActivity } from '../../analysis/activities/endOfActivity.ts';
import { positionOfSend } from '../../analysis/attribution/caused.ts';
import { handlersOfSend, sendsOf } from '../../analysis/attribution/handoffs.ts';
import type { Branch } from '../../analysis/attribution/waterfall.ts';
import { durationOfFlow, extentOfFlow, firstOfFlow } from '../../analysis/flows/flows.ts';
import { outputOfActivity, partsOfFlow, sendsBefore } from '../../analysis/flows/flowTree.ts';
import { timeSince, whyNoHandler } from '../../analysis/flows/openParts.ts';
import type { QueueWait } from '../../analysis/flows/queueWaits.ts';
import { queueWaitOf } from '../../analysis/flows/queueWaits.ts';
import { isScriptMiss } from '../../analysis/services/routineAnswers.ts';
import { isFailedActivity } from '../../layout/activityRows.ts';
import type { Row, RowCaption } from '../../layout/geometry.ts';
import type { ChosenRow } from '../../layout/rows/ownRows.ts';
import { sendKey } from '../../layout/rows/rowKey.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { handlerCodes, ownerCodes, servedCodes, spanCode, transportCode } from '../../model/codes.ts';
import type { Send } from '../../model/trace/handoffs.ts';
import type { MessageIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import {
  describeQueueWait,
  describeResponse,
  describeRoutineAnswer,
  describeSend,
  describeStream,
  failureOfActivity,
  lineToQuote,
  resultOf,
  titleOfActivity,
  titleOfSend,
  waitOfSend,
  whereOf,
} from '../../report/flowParts.ts';
import { describeCutOff, describeFurther, remarksOnFlow, resultOfFlow, titleOfFlow } from '../../report/flowState.ts';
import { sentencesOnFlow } from '../../report/flowSummary.ts';
import { titleOfRepeats } from '../../report/repeats.ts';
import { formatDuration } from '../../text/format.ts';
import { captionOf } from '../activities/captionOf.ts';
import { showsFlows } from '../activities/listActivities.ts';
import { errorCaption } from '../detail/describeErrors.ts';
import type { ItemRow, SendRow } from './rowParts.ts';
import { withBasis } from './rowParts.ts';

/** A flow nests deeper than the calls of one request, and its labels are wider. */
const maxLevel = 12;
const maxQuoted = 60;
/** A line of a note, which fits beside the labels and the details in a window of 1280 pixels. */
const noteLine = /\S.{0,71}(?=\s|$)|\S+/g;

export function levelInFlow(depth: number): number {
  return Math.min(depth, maxLevel);
}

/** Whether an activity is a job or a handler, has caused one, or has queued one. */
export function hasFlow(trace: Trace, span: SpanIndex): boolean {
  const kind = trace.spans.kind[span];
  if (!ownerCodes.has(kind) || !showsFlows(trace)) return false;
  const { hasHandlers, isQueued } = extentOfFlow(trace, span);
  return handlerCodes.has(kind) || hasHandlers || isQueued;
}

/** The activity whose waterfall shows this one: the first of its flow if that has jobs or handlers, or else itself. */
export function firstShown(trace: Trace, span: SpanIndex): SpanIndex {
  if (!ownerCodes.has(trace.spans.kind[span]) || !showsFlows(trace)) return span;
  const first = firstOfFlow(trace, span);
  return hasFlow(trace, first) ? first : span;
}

/** The lane of the first activity of a flow. `hidden`: the rest of its waterfall, if that is known and folded. */
export function withFlow(index: TraceIndex, lane: ItemRow, span: SpanIndex, hidden: readonly Branch[]): ItemRow {
  const { trace } = index;
  const row = { ...lane, where: whereOf(trace, span) };
  if (!hasFlow(trace, span)) return row;
  const { endNs, hasFailed, isUnfinished, isQueued } = extentOfFlow(trace, span);
  const further = hidden.flatMap(({ item }) => (item.kind === 'span' && servedCodes.has(trace.spans.kind[item.index]) ? [item.index] : []));
  const caption = captionInFlow(index, span, queueWaitOf(trace, span), lane.caption?.text);
  const rest = endNs > caption.bar.toNs ? [{ fromNs: caption.bar.toNs, toNs: endNs }] : [];
  const isOpen = (isUnfinished || isQueued) && !hasFailed;
  const text = [describeFurther(trace, span, further), ...remarksOnFlow(trace, span), caption.text].filter(Boolean).join(' · ');
  return {
    ...row,
    label: titleOfFlow(trace, span),
    facts: formatDuration(durationOfFlow(trace, span)),
    result: { text: resultOfFlow(trace, span), isFailure: hasFailed, isRefusal: isOpen },
    caption: { ...caption, text, lines: [...(caption.lines ?? []), ...rest] },
  };
}

/** `calls`: those that are drawn on the row of an activity. */
export function inFlow(index: TraceIndex, row: ItemRow, { item, depth, send }: Branch, calls: readonly TaskIndex[]): ItemRow {
  const { trace } = index;
  const level = levelInFlow(depth);
  if (item.kind !== 'span') return { ...row, level };
  const span = item.index;
  const own = { ...row, level, where: whereOf(trace, span), result: resultInFlow(trace, span) };
  if (trace.spans.kind[span] === spanCode.outgoing) return own;
  const label = titleOfActivity(trace, span, send !== undefined);
  if (!servedCodes.has(trace.spans.kind[span])) {
    const text = describeRoutineAnswer(trace, span);
    const bar = { fromNs: trace.spans.startNs.at(span), toNs: endOfSpan(index, span) };
    return { ...own, label, ...(text !== '' && { caption: { text, bar } }) };
  }
  // The row of the send has the wait of its first handler.
  const wait = send !== undefined && handlersOfSend(trace, send)[0] === span ? null : queueWaitOf(trace, span, send);
  return { ...own, label, caption: captionInFlow(index, span, wait), ...(calls.length > 0 && { calls: { tasks: calls, fromNs: 0 } }) };
}

/** Equal sends share a row, which has the longest of their waits. */
export function sendRow(index: TraceIndex, branches: readonly Branch[], depth: number): SendRow {
  const { trace } = index;
  const sends = branches.map(({ item }) => sendsOf(trace)[item.index]);
  const waitedUntil = (send: Send): Nanoseconds => {
    const { timeNs } = send.fact;
    return whyNoHandler(trace, send) === 'queued' ? timeNs + timeSince(trace, timeNs) : (waitOfSend(trace, send)?.toNs ?? timeNs);
  };
  const longest = sends.reduce((most, send) => (waitedUntil(send) - send.fact.timeNs > waitedUntil(most) - most.fact.timeNs ? send : most));
  const bar = { fromNs: longest.fact.timeNs, toNs: waitedUntil(longest) };
  const handlers = sends.flatMap((send) => handlersOfSend(trace, send));
  const endNs = handlers.reduce((latest, span) => Math.max(latest, endOfActivity(trace, span)), sends[0].fact.timeNs);
  const location = sourceLocation(trace, longest.fact.source);
  const message = messageOfSend(index, longest);
  return {
    kind: 'send',
    key: sendKey(branches[0].item.index),
    sender: longest.fact.task,
    ...(message !== undefined && { message }),
    label: titleOfRepeats(sends.length, titleOfSend(longest)),
    level: levelInFlow(depth),
    where: longest.fact.library,
    result: { text: '', isFailure: false, isRefusal: false },
    facts: withBasis(branches[0], formatDuration(handlers.length === 0 ? Number.NaN : endNs - sends[0].fact.timeNs)),
    caption: { text: describeSend(trace, longest), bar, lines: [bar], isError: Boolean(longest.settled?.failure) },
    ...(location && { location: shortLocation(location) }),
  };
}

/** The message to its first handler. Undefined if it goes straight to its peer, as a remote call does. */
function messageOfSend({ trace, messages }: TraceIndex, { fact, thread }: Send): MessageIndex | undefined {
  const own = trace.threads[thread];
  for (let sequence = countEventsBefore(trace, own, fact.timeNs) + 1; sequence <= own.eventCount; sequence++) {
    const event = eventAt(own, sequence);
    if (trace.events.timeNs.at(event) > fact.timeNs) break;
    const sent = messages.sentBy(event).filter((message) => trace.messages.transport[message] === transportCode.broker);
    if (sent.length > 0) return sent.toSorted((a, b) => messages.endOf(a) - messages.endOf(b))[0];
  }
  return undefined;
}

/** The sends that have started a flow. */
export function rowsOfSendsBefore(index: TraceIndex, span: SpanIndex, depth: number): readonly SendRow[] {
  return sendsBefore(index.trace, span).map((send) =>
    sendRow(index, [{ item: { kind: 'send', index: positionOfSend(index.trace, send) }, depth, basis: 'recorded' }], depth),
  );
}

/** The sentences below a flow. Each starts a row. */
export function summaryRows(trace: Trace, span: SpanIndex): readonly ChosenRow[] {
  const sentences = hasFlow(trace, span) ? sentencesOnFlow(trace, partsOfFlow(trace, span)) : [];
  const lines = sentences.flatMap((sentence) => sentence.match(noteLine) ?? []);
  return lines.map((note, at) => ({ kind: 'heading', label: '', note, startsBlock: at === 0 }));
}

export function resultInFlow(trace: Trace, span: SpanIndex): NonNullable<Row['result']> {
  return { text: resultOf(trace, span), isFailure: isFailedActivity(trace, span) && !isScriptMiss(trace, span), isRefusal: false };
}

/** `usual`: the text if there is nothing else to say. */
function captionInFlow(index: TraceIndex, span: SpanIndex, wait: QueueWait | null, usual = ''): RowCaption {
  const { trace } = index;
  const bar = { fromNs: trace.spans.startNs.at(span), toNs: endOfSpan(index, span) };
  const lines = wait === null ? [] : [{ fromNs: wait.fromNs, toNs: wait.toNs, isDashed: wait.after === 'failure' }];
  const error = errorCaption(trace, span) || failureOfActivity(trace, span)?.text;
  if (error !== undefined) return { bar, lines, text: error, isError: true };
  if (giveUpMarksOf(trace).span.has(span)) return { ...captionOf(index, span), lines };
  const printed = lineToQuote(outputOfActivity(trace, span));
  const quoted = printed !== undefined && `“${printed.length > maxQuoted ? `${printed.slice(0, maxQuoted)}…` : printed}”`;
  const texts = [
    describeResponse(trace, span),
    wait && describeQueueWait(trace, wait),
    describeCutOff(trace, span),
    describeStream(trace, span),
    quoted,
  ];
  return { bar, lines, text: texts.filter(Boolean).join(' · ') || usual };
}

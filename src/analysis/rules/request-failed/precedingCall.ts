// Finds the call to another service that had failed right before an activity did.

import { activityCode, spanCode } from '../../../model/codes.ts';
import type { Send } from '../../../model/trace/handoffs.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { activityOfMessage, exchangeOf } from '../../activities/httpExchanges.ts';
import { handlersOfSend, sendsOfActivity } from '../../attribution/handoffs.ts';
import { startedSpansOf } from '../../attribution/startedSpans.ts';
import { callerOf } from '../../calls/outgoingCalls.ts';

export interface FailedCall {
  readonly name: string;
  /** Such as `HTTP 500` or `FAILED_PRECONDITION`. */
  readonly result: string;
  readonly location: SourceLocation | null;
  /** The activity that the call has become in a traced server; −1 if there is none. */
  readonly served: SpanIndex;
}

/** Null if the activity has started another call, send or command between that failure and `failedNs`. */
export function findPrecedingCall(trace: Trace, activity: SpanIndex, failedNs: Nanoseconds): FailedCall | null {
  const { kind, outcome, startNs } = trace.spans;
  const spans = (startedSpansOf(trace).get(activity) ?? []).map(({ span }) => span).filter((span) => startNs.at(span) <= failedNs);
  const sends = sendsOfActivity(trace, activity).filter(({ fact }) => fact.timeNs <= failedNs);
  const starts = [...spans.map((span) => startNs.at(span)), ...sends.map(({ fact }) => fact.timeNs)];
  const lastStartNs = starts.reduce((latest, timeNs) => Math.max(latest, timeNs), 0);
  const isLastResult = (timeNs: Nanoseconds): boolean => lastStartNs <= timeNs && timeNs <= failedNs;

  const send = sends.find(({ settled }) => settled !== undefined && settled.failure !== '' && isLastResult(settled.timeNs));
  if (send !== undefined) return describeSend(trace, send);
  const failedCalls = spans.filter((span) => kind[span] === spanCode.outgoing && outcome[span] === activityCode.failed);
  const call = failedCalls.find((span) => isLastResult(resultTimeOf(trace, span)));
  return call === undefined ? null : describeHttpCall(trace, call);
}

function describeSend(trace: Trace, send: Send): FailedCall {
  const { name, channel, source } = send.fact;
  const served = handlersOfSend(trace, send).at(-1) ?? -1;
  return { name: name || channel, result: send.settled!.failure, location: sourceLocation(trace, source), served };
}

function describeHttpCall(trace: Trace, call: SpanIndex): FailedCall {
  const { spans, strings } = trace;
  const exchange = exchangeOf(trace, call);
  const served = exchange === null ? -1 : activityOfMessage(trace, exchange.request);
  return { name: strings[spans.name[call]], result: strings[spans.detail[call]], location: callerOf(trace, call).location, served };
}

/** The caller knows the status before the body has arrived. */
function resultTimeOf(trace: Trace, call: SpanIndex): Nanoseconds {
  const response = exchangeOf(trace, call)?.response ?? -1;
  const receive = response < 0 ? -1 : trace.messages.receive[response];
  return receive < 0 ? trace.spans.endNs.at(call) : trace.events.timeNs.at(receive);
}

// Lists the requests that have failed, each with its error and the failed call that has preceded it.

import { activityCode, spanCode } from '../../../model/codes.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { activityOfMessage, exchangeOf } from '../../activities/httpExchanges.ts';
import { activitiesOf } from '../../activities/taskActivities.ts';
import { startedSpansOf } from '../../attribution/startedSpans.ts';
import { errorBehind } from '../../errors/errorBehind.ts';
import type { RecordedError } from '../../errors/recordedErrors.ts';

export interface Failure {
  readonly span: SpanIndex;
  readonly error: RecordedError | null;
  /** Its outgoing call that has failed, if it has started no other call or command between that and its own error; otherwise −1. */
  readonly failedCall: SpanIndex;
  /** The request that this call has become in a traced server; −1 if there is none. */
  readonly calledRequest: SpanIndex;
}

/** O(requests + the work of those that have failed). */
export function findFailures(trace: Trace): readonly Failure[] {
  return activitiesOf(trace)
    .flat()
    .flatMap((span) => {
      if (trace.spans.kind[span] !== spanCode.request) return [];
      const error = errorBehind(trace, span);
      if (trace.spans.outcome[span] !== activityCode.failed && !hasLostResponse(trace, span, error)) return [];
      const failedCall = findFailedCall(trace, span, error?.steps[0].timeNs ?? trace.spans.endNs.at(span));
      const exchange = failedCall < 0 ? null : exchangeOf(trace, failedCall);
      return [{ span, error, failedCall, calledRequest: exchange === null ? -1 : activityOfMessage(trace, exchange.request) }];
    });
}

/** The connection was closed after an error. Without one, the client has probably left. */
function hasLostResponse({ spans }: Trace, span: SpanIndex, error: RecordedError | null): boolean {
  return error !== null && !Number.isNaN(spans.endNs.at(span));
}

function findFailedCall(trace: Trace, request: SpanIndex, failedNs: Nanoseconds): SpanIndex {
  const { kind, outcome, startNs } = trace.spans;
  const started = (startedSpansOf(trace).get(request) ?? []).map(({ span }) => span).filter((span) => startNs.at(span) <= failedNs);
  const lastStartNs = started.reduce((latest, span) => Math.max(latest, startNs.at(span)), 0);
  const isLastFailure = (span: SpanIndex): boolean => {
    if (kind[span] !== spanCode.outgoing || outcome[span] !== activityCode.failed) return false;
    const resultNs = resultTimeOf(trace, span);
    return lastStartNs <= resultNs && resultNs <= failedNs;
  };
  return started.find(isLastFailure) ?? -1;
}

/** The caller knows the status before the body has arrived. */
function resultTimeOf(trace: Trace, call: SpanIndex): Nanoseconds {
  const response = exchangeOf(trace, call)?.response ?? -1;
  const receive = response < 0 ? -1 : trace.messages.receive[response];
  return receive < 0 ? trace.spans.endNs.at(call) : trace.events.timeNs.at(receive);
}

// Answers which activities an activity has caused, in any process, and the reverse.

import { handlerCodes, spanCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Basis } from '../../model/trace/attribution.ts';
import type { Send } from '../../model/trace/handoffs.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { activityOfMessage, exchangeOf } from '../activities/httpExchanges.ts';
import { innerOperationOf, operationsBelow } from '../activities/operations.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { causesOfActivity, previousAttemptOf, sendsOf } from './handoffs.ts';
import { otelSpansOf, parentOfOtelSpan } from './otelSpans.ts';
import { ownerOfStart, workByOwner } from './remoteWork.ts';
import { startsOf } from './startedSpans.ts';

/** A job or a handler that an activity has caused. */
export interface Handler {
  readonly span: SpanIndex;
  /** Null if it is unknown which send of the activity it was, and for a further attempt of a job without a known cause. */
  readonly send: Send | null;
  readonly basis: Basis;
}

/** Its position in `sendsOf`. */
export function positionOfSend(trace: Trace, send: Send): number {
  return sendPositions(trace).get(send)!;
}

/** The spans of OpenTelemetry right below an activity or another such span. With −1, those that start a flow. */
export function otelSpansBelow(trace: Trace, span: SpanIndex): readonly SpanIndex[] {
  return otelChildren(trace).get(span) ?? [];
}

/** In the order of their starts. A batch is listed once for each of its items. */
export function handlersOfActivity(trace: Trace, span: SpanIndex): readonly Handler[] {
  return linksOf(trace).handlers.get(span) ?? [];
}

/** The request that an outgoing call has caused; −1 if its server is not traced. */
export function requestOfCall(trace: Trace, call: SpanIndex): SpanIndex {
  const exchange = exchangeOf(trace, call);
  const span = exchange === null ? -1 : activityOfMessage(trace, exchange.request);
  return trace.spans.kind[span] === spanCode.request ? span : -1;
}

/** The reverse of {@link requestOfCall}. */
export function callOfRequest(trace: Trace, request: SpanIndex): SpanIndex {
  return callsByRequest(trace).get(request) ?? -1;
}

/** The operations, jobs, handlers and requests that an activity has caused directly. */
export function activitiesCausedBy(trace: Trace, span: SpanIndex): readonly SpanIndex[] {
  const calls = (workByOwner(trace).spans.get(span) ?? []).map((start) => requestOfCall(trace, start.span));
  const handlers = handlersOfActivity(trace, span).map((handler) => handler.span);
  return [...operationsBelow(trace, span), ...handlers, ...calls.filter((request) => request >= 0)];
}

/** The activity that has caused another one; for a batch, the first one. −1 if it starts a flow. */
export function causeOfActivity(trace: Trace, span: SpanIndex): SpanIndex {
  if (trace.spans.kind[span] === spanCode.operation) return innerOperationOf(trace, span)?.outer ?? -1;
  if (trace.spans.kind[span] === spanCode.otelSpan) return otelParents(trace).get(span) ?? -1;
  if (trace.spans.kind[span] !== spanCode.request) return linksOf(trace).causes.get(span) ?? -1;
  const start = startsOf(trace).get(callOfRequest(trace, span));
  const caller = (start && ownerOfStart(trace, start))?.span ?? -1;
  return caller === span ? -1 : caller;
}

const sendPositions = oncePerTrace((trace) => new Map(sendsOf(trace).map((send, at) => [send, at])));

/** By span of OpenTelemetry: its parent, or else the activity for which it was started. A parent in another activity does not count. */
const otelParents = oncePerTrace((trace) => {
  const owners = new Map([-1, ...activitiesOf(trace).flat()].flatMap((owner) => otelSpansOf(trace, owner).map((span) => [span, owner])));
  const parents = new Map<SpanIndex, SpanIndex>();
  for (const [span, owner] of owners) {
    const parent = parentOfOtelSpan(trace, span);
    const isBelowParent = parent >= 0 && (owner < 0 || owners.get(parent) === owner);
    parents.set(span, isBelowParent ? parent : owner);
  }
  return parents;
});

const otelChildren = oncePerTrace((trace) => Map.groupBy(otelParents(trace).keys(), (span) => otelParents(trace).get(span)!));

const callsByRequest = oncePerTrace((trace) => {
  const calls = [...startsOf(trace).keys()].filter((span) => requestOfCall(trace, span) >= 0);
  return new Map(calls.map((call) => [requestOfCall(trace, call), call]));
});

const linksOf = oncePerTrace((trace) => {
  const { kind, startNs } = trace.spans;
  const handlers = new Map<SpanIndex, Handler[]>();
  const causes = new Map<SpanIndex, SpanIndex>();
  const add = (cause: SpanIndex, handler: Handler): void => {
    entryOf(handlers, cause, () => []).push(handler);
    if (!causes.has(handler.span)) causes.set(handler.span, cause);
  };

  const all = activitiesOf(trace).flatMap((own) => own.filter((span) => handlerCodes.has(kind[span])));
  const firstAttempts = new Map<SpanIndex, SpanIndex>();
  for (const span of all.sort((a, b) => startNs.at(a) - startNs.at(b))) {
    const own = causesOfActivity(trace, span);
    for (const { owner, send } of own) if (owner !== null && owner.span !== span) add(owner.span, { span, send, basis: owner.basis });

    const previous = previousAttemptOf(trace, span);
    if (previous < 0 || previous === span || causes.has(span)) continue;
    const first = firstAttempts.get(previous) ?? previous;
    firstAttempts.set(span, first);
    add(first, { span, send: null, basis: own[0].received.idKey === 0 ? 'presumed' : 'recorded' });
  }
  return { handlers, causes };
});

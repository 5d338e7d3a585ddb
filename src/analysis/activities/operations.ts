// Answers which operations a request, job or test has, and the reverse.
//
// An operation is a part of the activity in which it has run, so its work has that activity as its owner, and no sum counts it twice.
// Only an operation outside of any other activity, as in a script, is an owner itself.

import { activityCode, spanCode } from '../../model/codes.ts';
import type { RecordedOperation } from '../../model/trace/attribution.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

const minServerError = 500;

const innerOperationsOf = oncePerTrace((trace) => (trace.attribution?.operations ?? []).filter(({ outer }) => outer >= 0));

const bySpan = oncePerTrace((trace) => new Map(innerOperationsOf(trace).map((operation) => [operation.span, operation])));

const byOuter = oncePerTrace((trace) => Map.groupBy(innerOperationsOf(trace), ({ outer }) => outer));

/** An outer operation precedes those within it. */
const outermostBySpan = oncePerTrace((trace) => {
  const found = new Map<SpanIndex, SpanIndex>();
  const byStart = innerOperationsOf(trace).toSorted((a, b) => trace.spans.startNs.at(a.span) - trace.spans.startNs.at(b.span));
  for (const { span, outer } of byStart) found.set(span, found.get(outer) ?? outer);
  return found;
});

const byOutermost = oncePerTrace((trace) => Map.groupBy(outermostBySpan(trace).keys(), (span) => outermostOf(trace, span)));

/** Undefined unless the span is an operation within another activity. */
export function innerOperationOf(trace: Trace, span: SpanIndex): RecordedOperation | undefined {
  return bySpan(trace).get(span);
}

/** All operations that are within another activity. */
export function innerOperations(trace: Trace): readonly SpanIndex[] {
  return [...bySpan(trace).keys()];
}

/** The request, job or test that owns the work of an operation. Any other span is its own result. */
export function outermostOf(trace: Trace, span: SpanIndex): SpanIndex {
  return outermostBySpan(trace).get(span) ?? span;
}

/** The operations right below an activity. */
export function operationsBelow(trace: Trace, span: SpanIndex): readonly SpanIndex[] {
  return (byOuter(trace).get(span) ?? []).map((operation) => operation.span);
}

/** The operations of a request, job or test at any depth, in the order of their starts. */
export function operationsWithin(trace: Trace, span: SpanIndex): readonly SpanIndex[] {
  return byOutermost(trace).get(span) ?? [];
}

/** The operations that the client of a request has asked for. The request is named after them. */
export function requestedOperationsOf(trace: Trace, request: SpanIndex): readonly SpanIndex[] {
  return (byOuter(trace).get(request) ?? []).filter(({ route }) => route >= 0).map(({ span }) => span);
}

/** Whether its request is listed under its name. */
export function namesItsRequest(trace: Trace, span: SpanIndex): boolean {
  const operation = innerOperationOf(trace, span);
  return operation !== undefined && operation.route >= 0 && trace.spans.name[operation.outer] === trace.spans.name[span];
}

/** `POST /graphql`, also if the request has the name of its operation. */
export function routeOfRequest(trace: Trace, request: SpanIndex): string {
  const named = byOuter(trace)
    .get(request)
    ?.find(({ route }) => route >= 0);
  return trace.strings[named?.route ?? trace.spans.name[request]];
}

/** Whether a request has failed because of an operation, although its status says otherwise. */
export function hasFailedBehindStatus({ spans }: Trace, span: SpanIndex): boolean {
  const hasPlainStatus = spans.status[span] > 0 && spans.status[span] < minServerError;
  return spans.kind[span] === spanCode.request && spans.outcome[span] === activityCode.failed && hasPlainStatus;
}

/** The class and code of the error with which an operation has refused a mistake of its client; otherwise empty. */
export function refusalOf({ spans, strings }: Trace, span: SpanIndex): string {
  return spans.kind[span] === spanCode.operation ? strings[spans.detail[span]] : '';
}

// Tells whether two outgoing calls to one target have had the same body.

import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callStartedAt } from '../activities/callStarts.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

const withoutBody = /^(?:GET|HEAD) /;

const hashesOf = oncePerTrace((trace) => {
  const facts = observationsOf(trace, 'callBody');
  return new Map(facts.map(({ task, callNs, body }) => [callStartedAt(trace, trace.tasks.thread[task], callNs), body]));
});

/** The keyed hash of its body, or 0 if its method has none. Undefined if the body is unknown, so that no other call is equal to it. */
export function bodyOfCall(trace: Trace, call: SpanIndex): number | undefined {
  if (call < 0) return undefined;
  return withoutBody.test(trace.strings[trace.spans.name[call]]) ? 0 : hashesOf(trace).get(call);
}

export function haveSameBody(trace: Trace, earlier: SpanIndex, later: SpanIndex): boolean {
  const body = bodyOfCall(trace, earlier);
  return body !== undefined && body === bodyOfCall(trace, later);
}

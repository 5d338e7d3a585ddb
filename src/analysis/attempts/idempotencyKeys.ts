// Finds the recorded hashes of the idempotency keys of outgoing calls.

import type { Observation } from '../../model/facts/observations.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callStartedAt } from '../activities/callStarts.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** By the span of their call. */
export const idempotencyKeysOf: (trace: Trace) => ReadonlyMap<SpanIndex, Observation<'idempotencyKey'>> = oncePerTrace((trace) => {
  const facts = observationsOf(trace, 'idempotencyKey');
  return new Map(facts.map((fact) => [callStartedAt(trace, trace.tasks.thread[fact.task], fact.callNs), fact]));
});

/** Whether two calls with keys have had the same URL and body. */
export function isSameRequest(trace: Trace, a: SpanIndex, b: SpanIndex): boolean {
  const request = idempotencyKeysOf(trace).get(a)?.request;
  return Boolean(request) && request === idempotencyKeysOf(trace).get(b)?.request;
}

export function hasSameKey(trace: Trace, a: SpanIndex, b: SpanIndex): boolean {
  const key = idempotencyKeysOf(trace).get(a)?.key;
  return key !== undefined && key === idempotencyKeysOf(trace).get(b)?.key;
}

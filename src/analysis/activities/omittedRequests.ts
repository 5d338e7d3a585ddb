// Counts the answered requests, jobs and handlers that have no span, because their server was under load.

import type { Trace } from '../../model/trace/trace.ts';
import type { SpanKind } from '../../model/vocabulary.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

interface Omitted {
  readonly count: number;
  readonly failed: number;
}

const kindsByRow = { omittedRequests: 'request', omittedOperations: 'operation' } as const;

/** O(observations) once per trace. */
export function omittedActivities(trace: Trace, kind: SpanKind): Omitted {
  return omittedByKind(trace).get(kind) ?? { count: 0, failed: 0 };
}

export function omittedRequests(trace: Trace): Omitted {
  return omittedActivities(trace, 'request');
}

const omittedByKind = oncePerTrace((trace): ReadonlyMap<SpanKind, Omitted> => {
  const rows = observationsOf(trace, 'omittedRequests', 'omittedHandlers', 'omittedOperations');
  const byKind = Map.groupBy(rows, (row) => (row.kind === 'omittedHandlers' ? row.handoff : kindsByRow[row.kind]));
  return new Map(Array.from(byKind, ([kind, own]) => [kind, sumOf(own)]));
});

function sumOf(rows: readonly Omitted[]): Omitted {
  return {
    count: rows.reduce((sum, { count }) => sum + count, 0),
    failed: rows.reduce((sum, { count, failed }) => sum + Math.min(failed, count), 0),
  };
}

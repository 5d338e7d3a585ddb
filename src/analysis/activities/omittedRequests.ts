// Counts the answered requests that have no span, because their server was under load.

import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** O(observations) once per trace. */
export const omittedRequests: (trace: Trace) => { readonly count: number; readonly failed: number } = oncePerTrace((trace) => {
  const rows = observationsOf(trace, 'omittedRequests');
  return {
    count: rows.reduce((sum, { count }) => sum + count, 0),
    failed: rows.reduce((sum, { count, failed }) => sum + Math.min(failed, count), 0),
  };
});

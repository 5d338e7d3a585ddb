// Counts the answered requests that have no span, because their server was under load.

import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** O(observations) once per trace. */
export const omittedRequests: (trace: Trace) => { readonly count: number; readonly failed: number } = oncePerTrace((trace) => {
  const { object, value } = trace.observations;
  const rows = observationsOf(trace, 'omittedRequests');
  return {
    count: rows.reduce((sum, row) => sum + object[row], 0),
    failed: rows.reduce((sum, row) => sum + Math.min(value[row], object[row]), 0),
  };
});

// Counts what the budgets of the tracer have refused, so that the trace can say what it lacks.

import { type TracerLimit, tracerLimits } from '../../model/kinds/tracerLimits.ts';

export const refusals = Object.fromEntries(tracerLimits.map((kind) => [kind, 0])) as Record<TracerLimit, number>;

export function refuse(limit: TracerLimit): undefined {
  refusals[limit]++;
}

/** Counts an object for as long as it would have a record if its line were known. @returns `isLacking` */
export function countLackingLine(wasLacking: boolean, isLacking: boolean): boolean {
  refusals.lines += Number(isLacking) - Number(wasLacking);
  return isLacking;
}

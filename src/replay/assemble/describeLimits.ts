// Says which limits of the tracer a run has reached.

import { type TracerLimit, tracerLimits } from '../../model/kinds/tracerLimits.ts';

/** The other limits only cost details of what has records anyway. */
const labels: Partial<Record<TracerLimit, string>> = {
  objects: 'emitters, streams and handles to follow',
  events: 'events without a listener',
  lines: 'lines to find from stacks',
  accesses: 'accesses of shared state to check',
  callbacks: 'skipped callbacks and flags to follow',
  locks: 'uses of locks',
  files: 'accesses of files',
};

/** `refusals`: those of each thread. Returns one sentence, or none. */
export function describeLimits(refusals: readonly Partial<Record<TracerLimit, number>>[]): readonly string[] {
  const reached = tracerLimits.flatMap((limit) => {
    const count = refusals.reduce((sum, each) => sum + (each[limit] ?? 0), 0);
    return count > 0 && limit in labels ? [`${labels[limit]} (${count} left out)`] : [];
  });
  return reached.length === 0 ? [] : [`Findings can be missing, because the tracer reached its limit of ${reached.join(', and of ')}.`];
}

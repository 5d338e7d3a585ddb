// Decides whether a span has an outcome to show, and whether that is a failure.

import { spanCode } from '../codes.ts';
import type { ActivityOutcome } from '../vocabulary.ts';

/** Other tools state the outcome of few spans, so it is not missing from the others. `kind`: code in `spanKinds`. */
export function hasOutcome(kind: number, outcome: ActivityOutcome): boolean {
  return kind !== spanCode.imported || outcome !== 'unknown';
}

/** An attempt of a job has failed even if another one follows. A test runner reports only the last attempt of a test. */
export function isFailure(kind: number, outcome: ActivityOutcome): boolean {
  return outcome === 'failed' || (outcome === 'retried' && kind !== spanCode.test);
}

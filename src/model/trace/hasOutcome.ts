// Decides whether a span has an outcome to show.

import { spanCode } from '../codes.ts';
import type { ActivityOutcome } from '../vocabulary.ts';

/** Other tools state the outcome of few spans, so it is not missing from the others. `kind`: code in `spanKinds`. */
export function hasOutcome(kind: number, outcome: ActivityOutcome): boolean {
  return kind !== spanCode.imported || outcome !== 'unknown';
}

// Decides whether a difference between two runs is shown with the number of its occurrences.

import type { Difference } from '../analysis/diff/difference.ts';

/** The message of these kinds is about all occurrences, so a factor beside it would count them twice. */
export function hasCountInMessage(kind: Difference['kind']): boolean {
  return kind === 'wait' || kind === 'finding';
}

// Finds the write that has stored what two reads have seen of two different states.
//
//     closeDay    SELECT till 1                                  SELECT till 2    INSERT the sum
//     carry                      UPDATE till 1, UPDATE till 2

import { conflictOf } from '../conflicts.ts';
import { isWrite } from '../rowAccesses.ts';
import { type CalledAccess, reaches, usesOf } from './callers.ts';
import { columnsReadBy } from './changes.ts';
import type { Cycle } from './findCycles.ts';
import { isOf } from './reliance.ts';
import type { Units } from './units.ts';

/** Undefined if there is none. Two reads of one row don't count, because their difference can be what the program wants. */
export function findSkewedWrite(units: Units, { first, last, call, outward, returns }: Cycle): CalledAccess | undefined {
  if (isWrite(first) || isWrite(last) || !outward.isCertain) return undefined;
  const seen = returns.find(({ earlier, isCertain }) => isCertain && conflictOf(first, earlier) === 'none');
  if (seen === undefined || conflictOf(last, outward.later) !== 'none') return undefined;

  const isComputedFrom = (write: CalledAccess, read: CalledAccess, other: CalledAccess): boolean =>
    usesOf(units.trace, read).some(
      (use) =>
        use.kind === 'computed' && columnsReadBy(read, other).some((column) => isOf(read, use, column)) && reaches(units.trace, use, write),
    );
  return units
    .changesAfter(call, last)
    .find((write) => isComputedFrom(write, first, outward.later) && isComputedFrom(write, last, seen.earlier));
}

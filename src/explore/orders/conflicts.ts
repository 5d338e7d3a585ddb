// Says whether two steps can give another result if they change places.

import { type Footprint, type Location, wholeOwner } from '../../model/schedule/choices.ts';

/**
 * A missing footprint is that of a step in which the process has ended.
 * @param sharedOwners - if the steps are from two runs, the number of owners that these had met when they parted
 */
export function areInConflict(a: Footprint | undefined, b: Footprint | undefined, sharedOwners: number = Infinity): boolean {
  if (a === undefined || b === undefined) return !onlyReadsFiles(a ?? b);
  const bothRunCode = a.extent !== 'files' && b.extent !== 'files';
  if (bothRunCode && (a.extent === 'unknown' || b.extent === 'unknown')) return true;

  const overlap = (some: readonly Location[], others: readonly Location[]): boolean =>
    some.some((one) => others.some((other) => mayBeSame(one, other, sharedOwners)));
  return overlap(a.writes, b.writes) || overlap(a.writes, b.reads) || overlap(a.reads, b.writes);
}

function onlyReadsFiles(footprint: Footprint | undefined): boolean {
  return footprint?.extent === 'files' && footprint.writes.length === 0;
}

function mayBeSame([owner, key]: Location, [otherOwner, otherKey]: Location, sharedOwners: number): boolean {
  if (key !== otherKey && key !== wholeOwner && otherKey !== wholeOwner) return false;
  if (Math.abs(owner) <= sharedOwners || Math.abs(otherOwner) <= sharedOwners) return owner === otherOwner;
  // Each run has numbered these by itself. They can be one object only if it is older than the parting.
  return owner < 0 && otherOwner < 0;
}

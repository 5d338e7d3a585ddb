// Says whether two steps can give another result if they change places.

import { type Footprint, haveOverlap, type Location, wholeOwner } from '../../model/schedule/choices.ts';

/**
 * A missing footprint is that of a step in which the process has ended.
 * @param sharedOwners - if the steps are from two runs, the number of owners that these had met when they parted
 */
export function areInConflict(a: Footprint | undefined, b: Footprint | undefined, sharedOwners: number = Infinity): boolean {
  if (a === undefined || b === undefined) return !onlyReadsFiles(a ?? b);
  const bothRunCode = a.extent !== 'files' && b.extent !== 'files';
  if (bothRunCode && (a.extent === 'unknown' || b.extent === 'unknown')) return true;

  const overlap = (some: readonly Location[], others: readonly Location[]): boolean => haveOverlap(some, others, sharedOwners);
  // Which of the two runs the continuation depends on their order. Only races.ts, which has the whole run, can tell that this is harmless.
  if (a.arrival && b.arrival && overlap([[a.arrival.join, wholeOwner]], [[b.arrival.join, wholeOwner]])) return true;
  return overlap(a.writes, b.writes) || overlap(a.writes, b.reads) || overlap(a.reads, b.writes);
}

function onlyReadsFiles(footprint: Footprint | undefined): boolean {
  return footprint?.extent === 'files' && footprint.writes.length === 0;
}

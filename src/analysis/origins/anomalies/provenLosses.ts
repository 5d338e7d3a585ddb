// Asks the proofs of the findings about a lost update that `why` suspects, so that both agree on what is lost.

import { branchesOf } from '../../values/callTree.ts';
import { type Change, placeAt } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { Evidence } from '../races/evidence.ts';
import { findLostRead, keepsOtherWrite, mayIntendLoss } from '../races/lostUpdates.ts';
import { hasAwaitedRival, overlapOf, overlapWithStarter, type WritePair } from '../races/overlaps.ts';
import type { Read } from '../slice/slicer.ts';

/** `other`, if the call has started its writer before the read, and has lost that write. */
export function lostToStarter(log: ValueLog, read: Read, own: Change, other: Change | undefined): Change | undefined {
  const pair = other && pairAt(log, read, own, other);
  const overlap = pair && overlapWithStarter(log, pair, branchesOf(log, own.row, pair.other.row));
  if (overlap === undefined || read.row < overlap.branch.start || hasAwaitedRival(log, overlap)) return undefined;
  return findLostRead(new Evidence(log), overlap) === undefined ? undefined : other;
}

/** What `own`, which is computed from the read, has done to the write `other`. */
export function fateOf(log: ValueLog, read: Read, own: Change, other: Change): 'kept' | 'lost' | 'maybeIntended' {
  const pair = pairAt(log, read, own, other);
  const overlap = pair && overlapOf(pair, branchesOf(log, own.row, other.row));
  if (overlap === undefined) return 'lost';
  const evidence = new Evidence(log);
  if (keepsOtherWrite(evidence, overlap, own)) return 'kept';
  return mayIntendLoss(evidence, overlap, own, read.row) ? 'maybeIntended' : 'lost';
}

/** Undefined unless a variable, field or entry was read and then set. */
function pairAt(log: ValueLog, read: Read, own: Change, other: Change): WritePair | undefined {
  const place = read.of === 'place' && own.kind === 'set' ? placeAt(log, read.row) : null;
  return place === null ? undefined : { place, other, own, end: own.row };
}

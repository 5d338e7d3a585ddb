// Asks the proof of the findings whether a write has lost an update of a variable, a field or an entry.

import { branchesOf } from '../../values/callTree.ts';
import type { Change, Place } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { Evidence } from '../races/evidence.ts';
import { proveLoss } from '../races/lostUpdates.ts';
import { hasAwaitedRival, overlapOf, overlapWithStarter, type WritePair } from '../races/overlaps.ts';

/** Each proof is a slice of its own. */
const maxProofs = 4;

/** `between`: the changes between the read and `own`. Returns the first of them that is lost. */
export function findProvenLoss(
  log: ValueLog,
  place: Place,
  own: Change,
  between: readonly Change[],
): { readonly other: Change; readonly mayBeIntended: boolean } | undefined {
  const evidence = new Evidence(log);
  for (const other of between.slice(0, maxProofs)) {
    const pair: WritePair = { place, other, own, end: own.row };
    const branches = branchesOf(log, own.row, other.row);
    const betweenCalls = overlapOf(pair, branches);
    const withStarter = overlapWithStarter(log, pair, branches);
    let loss = betweenCalls && proveLoss(evidence, betweenCalls);
    if (withStarter !== undefined && !hasAwaitedRival(log, withStarter)) loss ??= proveLoss(evidence, withStarter);
    if (loss !== undefined) return { other, mayBeIntended: loss.mayBeIntended };
  }
  return undefined;
}

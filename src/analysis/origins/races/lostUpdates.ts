// Decides whether the later of two overlapping writes lost the earlier one. findValueRaces.ts defines the terms of this folder.
//
//     const user = users.get(id);                    reads { name: 'a', age: 1 }
//     await check(user);                             another call stores { name: 'a', age: 2 }
//     users.set(id, { ...user, name: 'b' });         is computed from the stale read alone, so the new age is lost

import type { ValueIndex } from '../../../model/trace/values.ts';
import type { Change } from '../../values/places.ts';
import { type Evidence, guardsOf } from './evidence.ts';
import { membersOf, type Overlap } from './overlaps.ts';

interface Loss {
  /** The read from which the second write is computed. */
  readonly read: ValueIndex;
  /** Whether the call only puts back the value of that read, or has compared it with the new one before it wrote. */
  readonly mayBeIntended: boolean;
}

/** Returns undefined unless the later write lost the earlier one. Both the findings and `why` use this function. */
export function proveLoss(evidence: Evidence, overlap: Overlap): Loss | undefined {
  const { log } = evidence;
  const { own, other } = overlap;
  if (own?.kind !== 'set') return undefined;
  // Two calls that store one object keep each other's changes.
  if (log.objectOf(own.value) !== 0 && log.isSame(own.value, other.value)) return undefined;
  const read = staleReadOfWrite(evidence, overlap, own);
  if (read === undefined || log.isSame(other.value, read)) return undefined;

  const isRestored = log.isSame(own.value, read);
  const comparesOldWithNew = (test: ValueIndex): boolean => {
    const { stale, fresh } = evidence.readsBehind(test, overlap);
    return stale.length > 0 && fresh.length > 0;
  };
  return { read, mayBeIntended: isRestored || guardsOf(log, own.row, overlap.branch).some(comparesOldWithNew) };
}

/**
 * Returns the stale read behind a write. A value that also depends on a fresh read loses nothing, but in `{ ...rows.get(id), ...patch }` a
 * field of the patch can still be stale.
 */
function staleReadOfWrite(evidence: Evidence, overlap: Overlap, own: Change): ValueIndex | undefined {
  const { log } = evidence;
  const { stale, fresh } = evidence.readsBehind(own.value, overlap);
  if (stale.length === 0 || fresh.length === 0) return stale.at(0)?.row;
  const others = membersOf(log, overlap.other.value);
  for (const [key, value] of membersOf(log, own.value)) {
    const replaced = others.get(key) ?? value;
    if (replaced === value) continue;
    const reads = evidence.readsBehind(value, overlap);
    const read = reads.fresh.length === 0 ? reads.stale.at(0)?.row : undefined;
    const old = membersOf(log, read ?? -1).get(key);
    if (old !== undefined && !log.isSame(old, replaced)) return read;
  }
  return undefined;
}

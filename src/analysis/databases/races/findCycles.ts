// Finds the cycles between two units: each must come before the other, so that no serial order of the two explains the run.
//
//     request 1                           request 2
//     SELECT balance   first ──missed──→  SELECT balance ───┐
//                                         UPDATE balance    │ missed
//     UPDATE balance   last  ←─overwritten──┘ ←─────────────┘
//
// This is the one detector of races in databases. A cycle does not show that it has done harm: see `harm.ts`.

import { endedAt, sentAt } from '../../attribution/commandFacts.ts';
import { hasChanged } from '../rowAccesses.ts';
import type { CalledAccess } from './callers.ts';
import { type Dependency, dependencyOf } from './dependencies.ts';
import { RivalIndex } from './rivalIndex.ts';
import type { Stretch, Units } from './units.ts';

export interface Cycle extends Stretch {
  /** From `first` to an access of the rival unit. */
  readonly outward: Dependency;
  /** From accesses of that unit to `last`. There is at least one. */
  readonly returns: readonly Dependency[];
}

/** Finds each cycle at the access that closes it. */
export class CycleFinder {
  readonly #units: Units;
  readonly #index: RivalIndex;

  constructor(units: Units) {
    this.#units = units;
    this.#index = new RivalIndex(units.accesses);
  }

  /** The shortest first. Takes a bounded time, apart from binary searches. */
  *cyclesClosedBy(last: CalledAccess): Generator<Cycle, void> {
    const units = this.#units;
    // A write without an effect, or a read, can have come after a write that was sent later.
    const untilNs = hasChanged(last) ? last.sentNs : last.endedNs;
    if (!this.#index.hasWrites(last)) return;
    const returnsByAccess = new Map<CalledAccess, Dependency | undefined>();
    const returnOf = (access: CalledAccess): Dependency | undefined => {
      if (!returnsByAccess.has(access)) returnsByAccess.set(access, dependencyOf(units, access, last));
      return returnsByAccess.get(access);
    };

    for (const stretch of units.stretchesTo(last))
      for (const rival of this.#rivalsOf(stretch, untilNs)) {
        const outward = dependencyOf(units, stretch.first, rival);
        if (outward === undefined) continue;
        const isCandidate = (each: CalledAccess): boolean =>
          each.table === last.table && each.sentNs <= untilNs && units.isRival(stretch, each);
        const returns = units.unitAround(rival, last, isCandidate).flatMap((each) => returnOf(each) ?? []);
        if (returns.length > 0) yield { ...stretch, outward, returns };
      }
  }

  /** Without those that were over before the stretch, or before its snapshot. */
  #rivalsOf(stretch: Stretch, untilNs: number): readonly CalledAccess[] {
    const { trace } = this.#units;
    const { first } = stretch;
    const startNs = Math.min(first.sentNs, sentAt(trace, first.session.block?.opening ?? first.command));
    const isCandidate = (other: CalledAccess): boolean =>
      endedAt(trace, other.session.commit ?? other.command) > startNs && this.#units.isRival(stretch, other);
    return this.#index.rivalsOf(first, untilNs, isCandidate);
  }
}

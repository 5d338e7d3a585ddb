// Finds the races of a run, and how each can be reversed. See "Source Sets" by Abdulla, Aronis, Jonsson and Sagonas (2017).
//
// A step happens before a later one if it has made that one pending, if the two are in conflict, or through a chain of such pairs. Two
// steps race if they are in conflict, and nothing else orders them.
//
//     0: a writes x     1: b     2: c reads x, and was made pending by b
//
// To run c before a, the run must go on differently at position 0: with one of the steps that c needs, and that don't need a. That is b.
//
// A step can use other locations once it has moved: `if (y === 0) x++` writes x only before the step that sets y. If it is asleep at the
// earlier position, what it uses there is known. The other steps that this conflicts with must then be tried before it too.
//
// The continuation of a join follows all its arrivals, so it races with none of them. A later step that conflicts with it races with each
// of them, because delaying any one arrival delays the continuation.

import type { Choice, ChoiceName, Footprint, Uses } from '../../model/schedule/choices.ts';
import { areInConflict } from './conflicts.ts';

/** A callback that another run has tried first, with what it has used there. */
export interface Sleeper {
  readonly name: ChoiceName;
  readonly footprint: Footprint | undefined;
  /** See `Choice.owners`. */
  readonly owners: number;
}

export interface Reversal {
  readonly position: number;
  /** Running any one of these there is enough. */
  readonly starts: readonly ChoiceName[];
}

/** A set of positions, with one bit for each. */
type Positions = bigint;

interface Race {
  readonly rival: number;
  readonly later: number;
}

/** `sleepers`: by position. The races of steps beyond its end are left out. O(steps²) conflicts. */
export function findReversals(steps: readonly Choice[], sleepers: readonly (readonly Sleeper[])[]): readonly Reversal[] {
  const { earlierSteps, races } = orderSteps(steps);
  return races
    .filter(({ later }) => later < sleepers.length)
    .flatMap(({ rival, later }) => {
      const asleep = sleepers[rival]!.find(({ name }) => name === steps[later]!.chosen);
      const mustPrecede = (at: number): boolean =>
        at > rival && !has(earlierSteps[at]!, rival) && areInConflict(asleep!.footprint, steps[at]!.footprint, asleep!.owners);
      const others = asleep === undefined ? [] : [...steps.keys()].filter(mustPrecede);
      return [
        { position: rival, starts: findStarts(steps, earlierSteps, rival, later, () => true) },
        ...others.map((last) => ({
          position: rival,
          starts: findStarts(steps, earlierSteps, rival, last, (at) => has(earlierSteps[last]!, at)),
        })),
      ];
    });
}

/** Returns the file operations of a run whose middle a racing step could see. */
export function listUnsplitInRaces(steps: readonly Choice[]): readonly string[] {
  if (steps.every(({ unsplit }) => unsplit === undefined)) return [];
  return orderSteps(steps).races.flatMap(({ rival, later }) => [rival, later].flatMap((at) => steps[at]!.unsplit ?? []));
}

/** `earlierSteps`: for each step, those that happen before it. */
function orderSteps(steps: readonly Choice[]): { readonly earlierSteps: readonly Positions[]; readonly races: readonly Race[] } {
  const earlierSteps: Positions[] = [];
  const races: Race[] = [];
  /** By join: the steps that have arrived so far with those that happen before them, and the continuation once it has run. */
  const arrived = new Map<number | undefined, Positions>();
  const continuations = new Map<number | undefined, Uses>();
  const conflictsWith = (at: number, uses: Uses | undefined): boolean => {
    const { footprint } = steps[at]!;
    const continuation = continuations.get(footprint?.arrival?.join);
    return areInConflict(ownUsesOf(footprint), uses) || (continuation !== undefined && areInConflict(continuation, uses));
  };
  /** Returns `known` with the further steps that happen before `later`. */
  const addRivals = (later: number, uses: Uses | undefined, known: Positions, enabler = -1): Positions => {
    let earlier = known;
    for (let at = later - 1; at >= 0; at--) {
      if (has(earlier, at) || (at !== enabler && !conflictsWith(at, uses))) continue;
      earlier |= earlierSteps[at]! | bitOf(at);
      if (at !== enabler) races.push({ rival: at, later });
    }
    return earlier;
  };

  for (const [later, { chosen, footprint }] of steps.entries()) {
    const enabler = steps.findLastIndex(({ pending }, at) => at < later && !pending.includes(chosen));
    const ofEnabler = steps[enabler]?.footprint?.arrival;
    const awaited = ofEnabler?.parts?.started.includes(chosen) ? arrived.get(ofEnabler.join)! : 0n;
    let earlier = addRivals(later, ownUsesOf(footprint), awaited, enabler);
    if (footprint?.arrival !== undefined) {
      const { join, parts } = footprint.arrival;
      const beforeContinuation = (arrived.get(join) ?? 0n) | earlier;
      const rivals = parts === undefined ? 0n : addRivals(later, parts.continuation, beforeContinuation) & ~beforeContinuation;
      earlier |= rivals;
      arrived.set(join, beforeContinuation | rivals | bitOf(later));
      if (parts !== undefined) continuations.set(join, parts.continuation);
    }
    earlierSteps.push(earlier);
  }
  return { earlierSteps, races };
}

function ownUsesOf(footprint: Footprint | undefined): Uses | undefined {
  if (footprint?.arrival === undefined) return footprint;
  const { reads, writes, extent } = footprint.arrival.parts?.own ?? footprint;
  return { reads, writes, extent };
}

/** Of `last`, and the steps between `rival` and it that `mayMove` and don't need `rival`: those that need none of the others. */
function findStarts(
  steps: readonly Choice[],
  earlierSteps: readonly Positions[],
  rival: number,
  last: number,
  mayMove: (position: number) => boolean,
): readonly ChoiceName[] {
  const starts: ChoiceName[] = [];
  let moved: Positions = 0n;
  for (let at = rival + 1; at <= last; at++) {
    if (at < last && (has(earlierSteps[at]!, rival) || !mayMove(at))) continue;
    if ((earlierSteps[at]! & moved) === 0n) starts.push(steps[at]!.chosen);
    moved |= bitOf(at);
  }
  return starts;
}

function bitOf(position: number): Positions {
  return 1n << BigInt(position);
}

function has(positions: Positions, position: number): boolean {
  return (positions & bitOf(position)) !== 0n;
}

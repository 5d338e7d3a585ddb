// The choices of a run of `explore --all`: which callbacks were pending, which one has run, and what that has read and written.

/** The lineage of the step that would run. It stays the same if independent steps change places. */
export type ChoiceName = string;

export interface ChoicePlan {
  /** The first choices. After them, the callback that has been pending longest runs. */
  readonly prefix: readonly ChoiceName[];
  /** These run only if nothing else can, because other runs have tried them first. */
  readonly avoided: readonly ChoiceName[];
}

/**
 * A variable, a field, or a part of the world such as the output.
 *
 * `owner` is an object or a call. Owners are numbered from 1 in the order in which the run meets them, so two runs have the same numbers
 * until they part. The number is negative if the owner may be older than that meeting, and 0 for the world.
 * A string stands for a folder, whose keys are its entries. `key` is the hash of a name, or {@link wholeOwner}.
 */
export type Location = readonly [owner: number | string, key: number];

export const wholeOwner = 0;

export interface Uses {
  readonly reads: readonly Location[];
  readonly writes: readonly Location[];
  /**
   * `listed`: it has used only these locations. `unknown`: it may also have used any object or variable. `files`: it has run no code of
   * the program, and has used no object.
   */
  readonly extent: 'listed' | 'unknown' | 'files';
}

/**
 * A **join** is a call of `Promise.all` or `allSettled`, and a step **arrives** there if it settles one of the inputs. The last arrival
 * also runs the **continuation**: all that follows from the result of the join. A step has an `Arrival` only if it runs nothing else
 * afterwards, so that the continuation is the same whichever arrival is last.
 */
interface Arrival {
  /** The owner that is the promise of the join. */
  readonly join: number;
  /** Only for the last arrival. `started`: the callbacks that the continuation has made pending. */
  readonly parts?: { readonly own: Uses; readonly continuation: Uses; readonly started: readonly ChoiceName[] };
}

/** All that a step has used. */
export interface Footprint extends Uses {
  readonly arrival?: Arrival;
}

const indexes = new WeakMap<readonly Location[], ReadonlyMap<Location[0], readonly Location[]>>();

/** `others` must not change afterwards. @param sharedOwners - if the lists are from two runs, the number of owners met when these parted */
export function haveOverlap(some: readonly Location[], others: readonly Location[], sharedOwners: number = Infinity): boolean {
  if (!indexes.has(others))
    indexes.set(
      others,
      Map.groupBy(others, (location) => location[0]),
    );
  const byOwner = indexes.get(others)!;
  const isNumberedApart = (owner: Location[0]): boolean => typeof owner === 'number' && Math.abs(owner) > sharedOwners;
  return some.some((one) => {
    if (!isNumberedApart(one[0])) return byOwner.get(one[0])?.some((other) => mayHaveSameKey(one, other)) === true;
    // Each run has numbered these by itself. They can be one object only if it is older than the parting.
    const mayBeOld = (location: Location): boolean => isNumberedApart(location[0]) && Number(location[0]) < 0;
    return mayBeOld(one) && others.some((other) => mayBeOld(other) && mayHaveSameKey(one, other));
  });
}

function mayHaveSameKey(one: Location, other: Location): boolean {
  return one[1] === other[1] || one[1] === wholeOwner || other[1] === wholeOwner;
}

export interface Choice {
  /** The one that has been pending longest is first. */
  readonly pending: readonly ChoiceName[];
  readonly chosen: ChoiceName;
  /** The number of owners that the run has met before. */
  readonly owners: number;
  /** Such as `cp (backup.js:12)`, if the step is a file operation whose middle other code can see, although it runs as a whole here. */
  readonly unsplit?: string;
  /** Absent if the process has ended during the step. */
  readonly footprint?: Footprint;
}

/** A run with more choices is taken to be endless. */
export const maxChoices = 2000;

/** After so many passes in a row, a loop that polls and counts lets the other callbacks go first. */
export const maxCountedPasses = 3;

/** The plan that repeats a run. */
export function planOfChoices(choices: readonly Choice[] = []): ChoicePlan {
  return { prefix: choices.map(({ chosen }) => chosen), avoided: [] };
}

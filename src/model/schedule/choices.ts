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
 * `key` is the hash of a name, or {@link wholeOwner}.
 */
export type Location = readonly [owner: number, key: number];

export const wholeOwner = 0;

export interface Footprint {
  readonly reads: readonly Location[];
  readonly writes: readonly Location[];
  /**
   * `listed`: it has used only these locations. `unknown`: it may also have used any object or variable. `files`: it has run no code of
   * the program, and has used no object.
   */
  readonly extent: 'listed' | 'unknown' | 'files';
}

export interface Choice {
  /** The one that has been pending longest is first. */
  readonly pending: readonly ChoiceName[];
  readonly chosen: ChoiceName;
  /** The number of owners that the run has met before. */
  readonly owners: number;
  /** Absent if the process has ended during the step. */
  readonly footprint?: Footprint;
}

/** A run with more choices is taken to be endless. */
export const maxChoices = 2000;

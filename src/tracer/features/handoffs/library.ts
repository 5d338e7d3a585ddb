// The shape in which each file of `libraries/` describes a library.

import type { Handoffs } from './handoffs.ts';
import type { CallObserver, LibraryTraits } from './items.ts';

/** Packages whose code gets probes, which record through a `Context`. */
export interface DescribedCode<Context> {
  /** As users call it. */
  readonly name: string;
  /** By name: the first version that fits, and the first later one that does not. */
  readonly packages: Readonly<Record<string, readonly [from: string, below: string]>>;
  readonly points: readonly Point<Context>[];
}

export interface Library extends DescribedCode<Handoffs>, LibraryTraits {
  /** Whether the user's functions take its messages with `await` or `for await`. */
  readonly hasTakers?: boolean;
}

/** A place in the code of a library, as `LibraryPlace` defines it, and what it means. Its patterns must match a whole text. */
export interface Point<Context = Handoffs> {
  /** Matches the end of a path, with slashes. */
  readonly file: RegExp;
  readonly inside?: RegExp;
  readonly call?: RegExp;
  readonly isAwaited?: boolean;
  readonly yields?: RegExp;
  /** Whether the call runs the handler of a job, so that `explore --retry` can repeat it. */
  readonly callsHandler?: boolean;
  /** Whether a version may lack it. */
  readonly isOptional?: boolean;
  readonly values?: string;
  /**
   * Runs when the function starts, or when the arguments of the call are known. Each point declares the types of both lists. Objects of
   * the library may be read directly, and those of the program only with `dataProperty`.
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: most points don't observe the rest of their call
  start(context: Context, values: never, args: never): CallObserver | void;
}

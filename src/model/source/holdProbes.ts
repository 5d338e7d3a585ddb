// What the transformer tells the probes of a simulated run, so that they hold a message only where its transport can't notice.

/** Further bits of `functionTraits` and `callTraits`. */
export const holdTraits = {
  /** The body of the function can run later. */
  canWait: 0x10000,
  /** Nothing that follows the call in its function depends on its having run. */
  isLast: 0x20000,
  /** A promise can take the place of the result of the call. */
  isAwaited: 0x40000,
  /** As `isLast` and `isAwaited`, but through a `try` or `Promise.resolve`. They don't count with `RunRules.holdsPlainCallsOnly`. */
  isLastIndirectly: 0x80000,
  isAwaitedIndirectly: 0x100000,
  /** The `catch` around the call can run later. */
  isCaught: 0x200000,
  /** A variable gets the awaited result, and the function can wait longer after that. */
  canResumeLater: 0x400000,
} as const;

/** The bits of what is known about the reading of a queue. */
export const readTraits = {
  /** The code is prepared to find it empty. */
  allowsEmpty: 1,
  takesAll: 2,
  /** The function assigns a part of the entry to something. In a harness, that can be a clock, which must not go back. */
  storesField: 4,
} as const;

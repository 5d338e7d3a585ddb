// The kinds of observations: facts that rules need, but that are not events on the timeline.
// The position of a kind is its code in tables and files, so only append. Each kind documents its `object`, `value` and `name`.

export const observationKinds = [
  /** Not recorded: what a reader makes of a kind from a newer version. */
  'unknown',
  /** The call at the site returned a promise, and its caller ignores that. `value`: the number of newer promises. */
  'ignoredPromise',
  /** An earlier access of shared state, on which the next `secondAccess` relies. Its time is `object` × 2³² + `value`. */
  'firstAccess',
  /** A write of the same state that conflicts with the next `secondAccess`. Its time is given in the same way. */
  'otherWrite',
  /** `value`: code in `accessKinds`. */
  'secondAccess',
  /** Work has no store of an `AsyncLocalStorage`, although its caller had one. `value`: code in `contextSteps`. */
  'missingContext',
  /** As `missingContext`, if it has the store of another caller. */
  'foreignContext',
] as const;

export type ObservationKind = (typeof observationKinds)[number];

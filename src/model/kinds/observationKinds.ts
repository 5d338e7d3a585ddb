// The kinds of observations: facts that rules need, but that are not events on the timeline.
// The position of a kind is its code in tables and files, so only append. Each kind documents its `object`, `value` and `name`.

export const observationKinds = [
  /** Not recorded: what a reader makes of a kind from a newer version. */
  'unknown',
  /** The call at the site returned a promise, and its caller ignores that. `value`: the number of newer promises. */
  'ignoredPromise',
] as const;

export type ObservationKind = (typeof observationKinds)[number];

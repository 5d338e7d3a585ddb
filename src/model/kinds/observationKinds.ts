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
  /** A frame of the stack that was busiest in a stall, innermost first; the last has no site. `object`: start of the stall in ms. `name`: the function that it called. */
  'stallFrame',
  /** A frame of the stack of an uncaught error. `value`: its position, from 0 for the place where the error was created. */
  'errorFrame',
  /** A handle was created without user code on the stack. `object`: its group. */
  'handleCreated',
  /** Handles from the site have begun to keep the thread running; repeated for the site's caller. `object`: their group. `value`: code in `handleKinds`. */
  'handlesOpen',
  /** No handle of the group `object` keeps the thread running any more. */
  'handlesReleased',
  /** A server closed a TCP connection first. `object`: local port × 2¹⁶ + remote port. */
  'connectionClosed',
  /** A client's connection, opened at the site, failed because the peer closed it. `object`: as the peer's `connectionClosed`. `name`: the error code. */
  'connectionFailed',
  /** Where an HTTP response was ended. Only recorded right before `secondAnswer`. */
  'firstAnswer',
  /** An HTTP response was written to after it had ended. */
  'secondAnswer',
] as const;

export type ObservationKind = (typeof observationKinds)[number];

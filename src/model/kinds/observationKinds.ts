// The kinds of observations: facts that rules need, but that are not events on the timeline.
// The position of a kind is its code in tables and files, so only append. Each kind documents its `object`, `value` and `name`.

export const observationKinds = [
  /** Not recorded: what a reader makes of a kind from a newer version. */
  'unknown',
  /** The call at the site returned a promise, and its caller ignores that. `value`: the number of newer promises. `object`: how many of them can be the result instead. */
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
  /** Handles from the site have begun to keep the thread running; repeated for the site's caller. `object`: their group. `value`: code in `handleKinds`. `name`: the remote port of a socket. */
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
  /** The task is about to await a lock, a permit or a connection. `object`: the lock. */
  'lockRequested',
  /** It has got what it requested at the same site. */
  'lockGranted',
  /** As `lockGranted`, if a callback releases the lock, which can happen after the task has ended. */
  'lockGrantedToCallback',
  /** The site is that of the request. */
  'lockReleased',
  /** The task is about to await a call that needs a pool without holding it afterwards, such as `pool.query()`. `object`: the pool. */
  'poolUsed',
  /** A function was passed to a lock, as in `limit(job)`. `object`: the lock. `value`: the promise of the call. */
  'jobQueued',
  /** The task is such a job, and holds the lock `object` until it settles. The site is that of `jobQueued`. */
  'jobStarted',
  /** As `jobStarted`, for a job that is not an async function. `value`: the promise that it returned, or 0. */
  'jobReturned',
  /** The thread records no more uses of locks. */
  'lockLimitReached',
  /** The `Atomics.wait` that follows has a timeout of at least a second. */
  'timedSleep',
  /** As `lockRequested`, if the release has no probe. `value`: the promise of the call, or 0 if it takes a callback. */
  'leaseRequested',
  /** Some request from the same site was granted. */
  'leaseGranted',
  /** An obstacle has appeared, like the next six kinds; `object` identifies it. The child process from the site has a full output buffer, and no reader. */
  'unreadOutput',
  /** The stdin of the child process from the site was written to, and is still open. */
  'openInput',
  /** Nothing reads the response to the request from the site, while other requests wait for a socket of its `http.Agent`. */
  'unreadResponse',
  /** undici has paused a connection until the response to the request from the site is read, and waits for no server. */
  'pausedResponse',
  /** The `write` or `transform` function at the site has not called its callback. */
  'unfinishedWrite',
  /** The stream with the `transform` function at the site is full, and has no reader. */
  'unreadTransform',
  /** The handler at the site was the last to receive a request that has no response. `value`: 1 + the microseconds since the first one did; 0 if unknown. */
  'unansweredRequest',
  /** The obstacle `object` no longer exists. `value`: 1 if that is because its victim gave up. */
  'obstacleCleared',
  /** An event was emitted without a listener. Only recorded right before `lateListener`. */
  'unheardEvent',
  /** The task has begun to wait for the event of the site, which had been emitted before. */
  'lateListener',
  /** The task is a call of the worker function of a queue, and has added a job to that queue. `value`: the promise of the job. */
  'nestedJobQueued',
  /** A call such as `chokidar.watch(…)` has returned. */
  'watchRequested',
  /** Only a probe, never a record: the function at the site is passed as a listener. */
  'listenerPassed',
  /** Requests that were answered since the last of these observations, but have no activity. `object`: how many. `value`: how many of them failed. */
  'omittedRequests',
] as const;

export type ObservationKind = (typeof observationKinds)[number];

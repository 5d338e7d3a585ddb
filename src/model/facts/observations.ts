// Observations: facts that rules need, but that are not events on the timeline. Long because it has one row for each kind.
// The writer and the reader derive from these rows.
// The position of a row is its code in files. Appending a row or a field is no change of the layout: see fields.ts.

import { accessKinds, contextSteps } from '../kinds/accessKinds.ts';
import { claimKinds } from '../kinds/claimKinds.ts';
import { drivers } from '../kinds/drivers.ts';
import { errorSteps } from '../kinds/errorSteps.ts';
import { exitKinds } from '../kinds/exitKinds.ts';
import { failureKinds, faultKinds } from '../kinds/faultKinds.ts';
import { cutStreams, handleKinds } from '../kinds/handleKinds.ts';
import { handoffKinds } from '../kinds/handoffKinds.ts';
import { linkKinds, linkRoles } from '../kinds/linkKinds.ts';
import { memoryDoubts, memorySteps } from '../kinds/memorySteps.ts';
import { recordedOrigins } from '../kinds/nameOrigins.ts';
import { commandRoles, commandSteps, services } from '../kinds/serviceKinds.ts';
import { bridgeSides, fileModes, holderKinds, snapshotOutcomes, stageStates, thingKinds, thingSteps } from '../kinds/thingKinds.ts';
import { codeOwners, tracerWorks } from '../kinds/timeKinds.ts';
import { tracerLimits } from '../kinds/tracerLimits.ts';
import { outsideEffectKinds } from '../schedule/outsideEffects.ts';
import { injectionSteps } from '../schedule/retries.ts';
import { copyNames, trialSteps } from '../schedule/trials.ts';
import type { SourceIndex, TaskIndex } from '../trace/indexes.ts';
import { annotationSteps, deliveryWays, spelledSteps } from '../trace/nodes.ts';
import type { Nanoseconds } from '../units.ts';
import { activityOutcomes } from '../vocabulary.ts';
import { Fields, type Values } from './fields.ts';
import { spotFields, valueShapes } from './spots.ts';

/** What can still settle a promise, or call a continuation. */
const holderFields = {
  holder: holderKinds as typeof holderKinds,
  variable: 'text',
  className: 'text',
  fields: 'text',
  event: 'text',
  packageName: 'text',
} as const;

/** `lock`, `obstacle`, `thing` and `group` identify an object, or the handles from one place, within the thread; 0 if unknown. */
const rows = {
  /** The call at the site returned a promise that its caller ignores. `newer` promises followed it; `alternatives` of them can be the result instead. */
  ignoredPromise: { newer: 'number', alternatives: 'number' },
  /** An access of shared state that relies on an earlier one. `otherNs` is 0 unless a conflicting write came between them. */
  secondAccess: {
    access: accessKinds as typeof accessKinds,
    firstSource: 'site',
    firstNs: 'time',
    otherSource: 'site',
    otherNs: 'time',
    /** If that write is of the same kind: the access that it has relied on. */
    otherFirstSource: 'site',
    otherFirstNs: 'time',
  },
  /** Work has no store of an `AsyncLocalStorage`, although its caller had one. */
  missingContext: { step: contextSteps as typeof contextSteps, queuedSource: 'site' },
  /** Work has the store of another caller. */
  foreignContext: { step: contextSteps as typeof contextSteps, queuedSource: 'site' },
  /** A frame of the stack that was busiest in the stall from `stallNs`, innermost first; the last has no site. */
  stallFrame: { stallNs: 'time', callee: 'text' },
  /** A frame of the stack of an uncaught error, from depth 0 for the place where the error was created. */
  errorFrame: { depth: 'number' },
  /** A handle was created without user code on the stack. */
  handleCreated: { group: 'number', handle: handleKinds as typeof handleKinds },
  /** Handles from the site have begun to keep the thread running. Repeated with `isCaller` for the caller of the site. */
  handlesOpen: {
    group: 'number',
    handle: handleKinds as typeof handleKinds,
    remotePort: 'text',
    isCaller: 'flag',
    packageSource: 'site',
    openingPackage: 'text',
  },
  /** No handle of the group keeps the thread running any more. */
  handlesReleased: { group: 'number', handle: handleKinds as typeof handleKinds },
  /** A server closed a TCP connection first. */
  connectionClosed: { serverPort: 'number', clientPort: 'number' },
  /** A client's connection, opened at the site, failed because the peer closed it. */
  connectionFailed: { serverPort: 'number', clientPort: 'number', errorCode: 'text' },
  /** An HTTP response was written to after it had ended at `firstSource`. */
  secondAnswer: { firstSource: 'site' },
  /** The task is about to await a lock, a permit or a connection. */
  lockRequested: { lock: 'number', promise: 'promise' },
  /** It has got what it requested at the same site. */
  lockGranted: { lock: 'number', promise: 'promise' },
  /** As `lockGranted`, if a callback releases the lock, which can happen after the task has ended. */
  lockGrantedToCallback: { lock: 'number', promise: 'promise' },
  /** The site is that of the request. */
  lockReleased: { lock: 'number', promise: 'promise' },
  /** The task is about to await a call that needs a pool without holding it afterwards, such as `pool.query()`. */
  poolUsed: { lock: 'number', promise: 'promise' },
  /** A function was passed to a lock, as in `limit(job)`. With the promise of the call. */
  jobQueued: { lock: 'number', promise: 'promise' },
  /** The task is such a job, and holds the lock until it settles. The site is that of `jobQueued`. */
  jobStarted: { lock: 'number', promise: 'promise' },
  /** As `jobStarted`, for a job that is not an async function. With the promise that it returned. */
  jobReturned: { lock: 'number', promise: 'promise' },
  /** The task is a call of the worker function of a queue, and has added a job to that queue. With the promise of the job. */
  nestedJobQueued: { lock: 'number', promise: 'promise' },
  /** As `lockRequested`, if the release has no probe. With the promise of the call, unless it takes a callback. */
  leaseRequested: { lock: 'number', promise: 'promise' },
  /** Some request from the same site was granted. */
  leaseGranted: { lock: 'number', promise: 'promise' },
  /** The thread records no more uses of locks. */
  lockLimitReached: {},
  /** The `Atomics.wait` that follows has a timeout of at least a second. */
  timedSleep: {},
  /** The child process from the site has a full output buffer, and no reader. */
  unreadOutput: { obstacle: 'number', thing: 'number' },
  /** The stdin of the child process from the site was written to, and is still open. */
  openInput: { obstacle: 'number', thing: 'number' },
  /** Nothing reads the response to the request from the site, while other requests wait for a socket of its `http.Agent`. */
  unreadResponse: { obstacle: 'number' },
  /** undici has paused a connection until the response to the request from the site is read, and waits for no server. */
  pausedResponse: { obstacle: 'number' },
  /** The `write` or `transform` function at the site has not called its callback. Only in older traces: see `stuckWrite`. */
  unfinishedWrite: { obstacle: 'number' },
  /** The transform stream that the site creates or pipes into is full, and has no reader. */
  unreadTransform: { obstacle: 'number', thing: 'number' },
  /** The handler at the site was the last to receive a request that has no response. The first one did at `receivedNs`, and the request arrived at `requestNs`. */
  unansweredRequest: { obstacle: 'number', receivedNs: 'time', requestNs: 'time' },
  /** The obstacle no longer exists. `isAbandoned`: because its victim gave up. */
  obstacleCleared: { obstacle: 'number', isAbandoned: 'flag' },
  /**
   * The site has added the first listener of an event that was emitted `missed` times since `firstNs`, or that `isFinal` and has passed.
   * `isDirect`: not through a library. Without `createdNs`, the event is a fact of the site.
   */
  lateListener: {
    emitSource: 'site',
    event: 'text',
    missed: 'number',
    firstNs: 'time',
    createdNs: 'time',
    isFinal: 'flag',
    isDirect: 'flag',
  },
  /** A call such as `chokidar.watch(…)` has returned. */
  watchRequested: {},
  /** Requests that were answered since the last of these observations, but have no activity. */
  omittedRequests: { count: 'number', failed: 'number' },
  /** An HTTP server is being closed, and has to wait for the request that it received at `requestNs`. The site is that of its last handler. */
  serverClosing: { requestNs: 'time', writeSource: 'site' },
  // Replay turns the next four into names of messages and facts of nodes, so they are not among the observations of a trace.
  /**
   * Of a message in the send or write before it, or else in the last send of `endpoint`. `name`: the id of a string, which for `sender` is a
   * path of calls. `end`: its end within the write; 0 if that is the write's. `values`: a JSON object.
   */
  messageName: { name: 'number', end: 'number', origin: recordedOrigins as typeof recordedOrigins, values: 'text', endpoint: 'number' },
  /** See `Annotation`. `isThread`: the thread itself is this node. `ownTime`: 1 more than the microseconds, or 0. `isFollowed`: by `--node-state`. */
  annotation: {
    step: annotationSteps as typeof annotationSteps,
    node: 'text',
    isThread: 'flag',
    text: 'text',
    id: 'text',
    to: 'text',
    ownTime: 'number',
    isFollowed: 'flag',
  },
  /** A server listens on a TCP address or a path. `isAssigned`: the system has chosen the port. */
  listening: { address: 'text', isAssigned: 'flag' },
  processTitle: { title: 'text' },
  /** See `Links.record`. Replay turns it into a message. */
  link: {
    link: linkKinds as typeof linkKinds,
    role: linkRoles as typeof linkRoles,
    endpoint: 'number',
    offset: 'number',
    key: 'number',
    name: 'text',
    values: 'text',
  },
  /**
   * A command of a service: see `Command`, into which replay turns it. Each record is complete, because an earlier one may be missing.
   * `peer`, `name` and `ahead` are ids of strings. `ageNs`: since its write. `answers`: how many the same read has, and `position` among them.
   * `polledNs`: only for a slow command. `activity`: at level `watch`, the id of the request or test in whose context it was written.
   */
  command: {
    step: commandSteps as typeof commandSteps,
    command: 'number',
    connection: 'number',
    service: services as typeof services,
    peer: 'number',
    name: 'number',
    role: commandRoles as typeof commandRoles,
    ageNs: 'number',
    answers: 'number',
    position: 'number',
    rows: 'number',
    isInTransaction: 'flag',
    ahead: 'number',
    behindNs: 'number',
    error: 'text',
    polledNs: 'time',
    activity: 'number',
  },
  /** A connection to a service was closed during a transaction, or else its decoding has ended. */
  serviceEnded: { connection: 'number', isClosed: 'flag' },
  /** The stream that the site creates or pipes into has not completed a write. */
  stuckWrite: { obstacle: 'number', thing: 'number' },
  /** The site listens for the end of a stream that has something to read, but never had a reader. */
  unreadStream: { obstacle: 'number', thing: 'number' },
  /** The site has written to a stream whose buffer is far above its high-water mark, and keeps growing. */
  bufferOverfilled: { size: 'number', mark: 'number', isObjects: 'flag', isReadable: 'flag', streamSource: 'site' },
  /** A call of the function at `ownerSource` has left at the site without calling its callback. `isExpected`: see transform/duties. */
  callbackSkipped: { call: 'number', ownerSource: 'site', errorSource: 'site', exit: exitKinds as typeof exitKinds, isExpected: 'flag' },
  /** It has called it after all. */
  callbackCalled: { call: 'number' },
  /** The function that has set a flag at `ownerSource` has left at the site without resetting it. */
  flagLeft: { flag: 'number', ownerSource: 'site', errorSource: 'site', exit: exitKinds as typeof exitKinds },
  /** The site has tested that flag, the `count`th time since its last change. */
  flagTested: { flag: 'number', count: 'number' },
  /** That flag has been assigned to. */
  flagChanged: { flag: 'number' },
  /** Node.js has terminated a worker of this thread, because its heap was full. */
  workerOutOfMemory: { threadId: 'number' },
  /** The outgoing call from `callNs` has failed; repeated at its end. Calls have the same `target` if their method, URL and length are equal. */
  callFailed: { callNs: 'time', target: 'number' },
  /** An outgoing call starts whose target has had a failed call, or has an open one since `openNs`. */
  callRepeated: { target: 'number', openNs: 'time' },
  /** So many calls wait for a connection of an agent or pool; 0 when none is left. The outgoing call from `callNs` was among the first. */
  callsQueued: { callNs: 'time', count: 'number' },
  /** The package that ran for `ns` of the stall from `stallNs`, if that is at least half of it. */
  stallPackage: { stallNs: 'time', name: 'text', ns: 'number' },
  /** `process.exit` is called at the site, although a stream has not sent all that was written to it. */
  writeCutOff: { stream: cutStreams as typeof cutStreams, bytes: 'number' },
  /** Equal at both ends of a TLS connection, and says nothing about its keys. Replay uses it to match the endpoint. */
  tlsSession: { endpoint: 'number', session: 'number' },
  /** The call at the site has returned a promise, which is stored to be awaited elsewhere. */
  promiseKept: { promise: 'promise' },
  /**
   * A worker is about to post a message, and may be terminated before it can record the send. `name`: the id of a string, or 0.
   * With the endpoint 0, that call has thrown. Replay turns it into the name of the send.
   * Without `isTimed`, the record has the time of the thread's last reading of the clock, which can be much earlier.
   */
  messageAhead: { endpoint: 'number', name: 'number', origin: recordedOrigins as typeof recordedOrigins, values: 'text', isTimed: 'flag' },
  /** The next uncaught error or unhandled rejection goes to a listener that a test has added, or to one that listens only once. */
  errorExpected: {},
  /** A test runner has reported an error that belongs to no test, and was created at the site. `isHook`: whether `name` is that of a hook. */
  suiteFailed: { name: 'text', isHook: 'flag', error: 'text' },
  /** The function of the test that started last has returned. It was called at that start, so the tasks since then are its own. */
  testReturned: {},
  /** The test with this name, which has failed, is defined at the site. */
  failedTestDefined: { name: 'text' },
  /** The process runs the command of the test runner with this name. */
  runnerStarted: {
    name: 'text',
    /** Whether the tracer was there before the runner could load or start anything. */
    isFromStart: 'flag',
    /** Whether it runs each test file in a process of its own. */
    isIsolating: 'flag',
  },
  /** In a thread with tests: the next unhandled rejection gets this `id`, or the promise of that rejection has now got a handler. */
  rejection: { id: 'number', isHandled: 'flag' },
  /** The running task works for the activity with this id, which may have no records yet. Replay turns it into a `Claim`. */
  claim: { activity: 'number', claim: claimKinds as typeof claimKinds },
  /** At level `watch`: the callback that has read the last answer of a service is over. Replay gives that answer to its wait. */
  answerHandled: {},
  /** The site has made a thing, which has this id within its thread. `name`: its class. `event`: that of listeners. `createdNs`: 0 if that was now. */
  thing: {
    thing: 'number',
    thingKind: thingKinds as typeof thingKinds,
    name: 'text',
    event: 'text',
    callerSource: 'site',
    createdNs: 'time',
  },
  /** The site has done something to a thing, or the thing has another state. `amount`: its bytes, objects or listeners. */
  thingStep: { thing: 'number', step: thingSteps as typeof thingSteps, amount: 'number', detail: 'text', packageSource: 'site' },
  /** Some things of this class have no records, because there were too many. */
  thingsOmitted: { name: 'text' },
  /** The site is opening a file. The mark `fs.read` or `fs.write` follows when it is closed, and none if it can't be opened. */
  fileOpened: { path: 'text', mode: fileModes as typeof fileModes, packageSource: 'site' },
  /** The site cancels the timer whose task ends at the same time. */
  timerCleared: {},
  /** The call of `setTimeout` or a similar function at the site, at `calledNs`, has started no timer of Node.js. */
  foreignTimer: { calledNs: 'time' },
  /** So many `holders` follow: at least one for each promise up to `lastPromise` that was pending and still in memory. */
  heapSnapshot: {
    outcome: snapshotOutcomes as typeof snapshotOutcomes,
    lastPromise: 'promise',
    holders: 'number',
    heapBytes: 'number',
    ns: 'number',
    /** How much more memory would have had to be free; 0 unless that is why the heap is too large. */
    lackingBytes: 'number',
  },
  /** See `Holder`. The site declares the variable. A promise can have several. */
  holder: { promise: 'promise', ...holderFields } as { readonly promise: 'promise' } & typeof holderFields,
  /** A message has had a field with this name. Replay lists it in the header. */
  messageField: { name: 'text' },
  /** Something that the process was started with: see `Traits`. The keys `start` and `restarts` are those of the launch contract. */
  trait: { key: 'text', value: 'text' },
  /** At level `full`: the outgoing call from `callNs` has got a connection and was written to it. `connectNs`: when that began to open. */
  callSent: { callNs: 'time', connectNs: 'time' },
  /** The header of its response has arrived. */
  callAnswered: { callNs: 'time' },
  /** The handler of a route, at the site, is called again for the same request and URL. */
  handlerRepeated: {},
  /** The site is about to call `run` or `enterWith` of an `AsyncLocalStorage`. `storage` identifies that within the thread. */
  storeEntered: { storage: 'number' },
  /** The site is about to call `getStore` of a storage that was entered before, and will get nothing. */
  storeEmpty: { storage: 'number' },
  /** The site is on the stack while the task starts another one, or an outgoing call, at this very time. */
  workStarted: {},
  /** The site is about to call a completion callback that `earlierSource` has called, perhaps with an error, in the same call of its function. */
  callbackRepeated: { earlierSource: 'site', hadError: 'flag' },
  /** A signal is ending the process, which lives on only for its heap snapshot. */
  stopSignalled: {},
  /** The user has asked for this name. `option`: a key of `ChosenFields`. */
  chosenField: { option: 'text', name: 'text' },
  /** One thing has passed another to a listener, as a parser does with the stream of each part. */
  thingEmitted: { thing: 'number', emitter: 'number' },
  /** The thread is this node of a simulated cluster. A restarted node has the same id. */
  simulatedNode: { node: 'text' },
  /** The write or datagram that the thread is making is the `nth` message of its simulated node. */
  simulatedSend: { nth: 'number' },
  /**
   * A fault hits the thread's node, or its `nth` message, for `us` microseconds; with `isEnd`, it is over. `nodes` and `peers`: the ids on
   * both sides of a partition, with spaces between them.
   */
  fault: {
    fault: faultKinds as typeof faultKinds,
    isEnd: 'flag',
    us: 'number',
    nth: 'number',
    nodes: 'text',
    peers: 'text',
    isOneWay: 'flag',
  },
  /** The simulated run has failed, at the node with this id or at none. `detail`: the name of the invariant, the error, or the exit code. */
  verdict: { failure: failureKinds as typeof failureKinds, node: 'text', detail: 'text' },
  /** The datagram that the thread receives next was sent this long ago. */
  simulatedReceive: { ageNs: 'number' },
  /** The files below this path of `--include` are user code. Replay lists it in the header. */
  pathIncluded: { path: 'text' },
  /** The thread loads its first file, or its first one that is instrumented. */
  fileLoaded: { isInstrumented: 'flag' },
  /** The version of Trace Concurrency that records the thread. Replay lists it with the process. */
  tracerVersion: { version: 'text' },
  /** So much has a limit of the tracer left out in the thread until now. Replay lists the last count under what is missing. */
  limitReached: { limit: tracerLimits as typeof tracerLimits, count: 'number' },
  /** The `for await` loop that is running has derived the last promise itself, so it now waits. Replay ends its slice. */
  loopWaits: {},
  /** The turn of the event loop from `startNs` has ended. From `unpolledNs` on, the thread could not take up the results of its callbacks. */
  busyTurn: { startNs: 'time', unpolledNs: 'time' },
  /** A connection to a service, which began to open at `connectNs`, is about to send its first command. */
  serviceOpened: { connection: 'number', connectNs: 'time' },
  /** The tracer has done work of its own from `startNs` until now. */
  tracerWork: { work: tracerWorks as typeof tracerWorks, startNs: 'time' },
  /** In this time, the thread has loaded the package with this name, or the user's file with this path. */
  loading: { startNs: 'time', endNs: 'time', name: 'text', isPackage: 'flag' },
  /** A function in the `cpuSamples` that follow. `id` identifies it within the thread. Without a `file`, it has no position. */
  sampledFunction: {
    id: 'number',
    owner: codeOwners as typeof codeOwners,
    name: 'text',
    file: 'text',
    line: 'number',
    column: 'number',
    packageName: 'text',
  },
  /** A part of the text of a `SampleBatch`, with the number of parts that follow. `isLast`: the thread takes no more samples. */
  cpuSamples: { startNs: 'time', endNs: 'time', text: 'text', following: 'number', isLast: 'flag' },
  /** The memory of the thread's objects outside the heap, such as that of buffers. Recorded when it has changed by several megabytes. */
  externalMemory: { bytes: 'number' },
  /** A test runner runs the file with this name in the thread. */
  testFile: { name: 'text' },
  /** The timer whose callback has just started was due at `dueNs`: at least a tick ago, or at another time than its `busyTurn` says. */
  timerOverdue: { dueNs: 'time' },
  /** The running code closes a socket or a pipe, or ends its writing. */
  handleEnded: {},
  /** `node:http` has written the outgoing call from `callNs` to a socket that was still connecting. Its bytes leave now. */
  callConnected: { callNs: 'time' },
  /** This name of `--instances` has its first instance. */
  instancesMatched: { name: 'text' },
  /** See `RecordedInstance`. Both fields are the ids of strings. */
  instance: { node: 'number', creator: 'number' },
  /** The site passes a value on, or schedules a callback. That is a send if a `delivery` refers to it. */
  departure: { departure: 'number' },
  /** See `Delivery`. `node`, `from` and `name` are the ids of strings. `departure` is 0 if the sender is not certain. */
  delivery: {
    node: 'number',
    from: 'number',
    departure: 'number',
    name: 'number',
    way: deliveryWays as typeof deliveryWays,
    isReply: 'flag',
    values: 'text',
  },
  /** From `sinceNs` until the next such time, the thread sends, receives and prints for the instance with this name, or for none. */
  nodeActs: { node: 'text', sinceNs: 'time' },
  /** The next `delivery` is the `nth` message of its simulated thread. One that is held is recorded again when it arrives. */
  simulatedDelivery: { nth: 'number', isHeld: 'flag', isAwaited: 'flag' },
  /** The thread loads this file of the user. Only its first file has a record. */
  userFile: { path: 'text' },
  /** No longer written, and skipped when it is read. The row keeps the codes of the later ones. */
  sourceHints: { instances: 'text', role: 'text', changed: 'text', include: 'text', guess: 'text' },
  /** In the stall from `stallNs`, user code ran for `ns` outside of the innermost named function of its frames. */
  stallShared: { stallNs: 'time', ns: 'number' },
  /** An own data field with this name has changed in an instance. */
  fieldChanged: { name: 'text' },
  /** See `Delivery.text`, for the next `delivery`. It is the id of a string. */
  deliveryText: { text: 'number' },
  /** The thread records the values of the user's code. */
  variablesRecorded: {},
  /** `key` is the `contentKey` of the text of a file with spots. */
  valueFile: { path: 'text', key: 'text' },
  /** A spot of the function at the site. A function has all of them recorded before its first `value`, and again after a checkpoint. */
  spot: spotFields as typeof spotFields,
  /** A spot of the function at the site was evaluated in the call or pass `id`. See `ValueTable`, also for the `scope` of a variable. */
  value: { spot: 'number', id: 'number', shape: valueShapes as typeof valueShapes, scope: 'number', identity: 'number', preview: 'text' },
  /** Replaces a record of `--variables` in an export or an upload, so that times and the numbers of records stay the same. */
  valueLeftOut: {},
  /** This thread has called `terminate` on a worker that had not ended. */
  workerTerminated: { threadId: 'number' },
  /** The worker starts with an ES module. Node.js runs its own first ticks before that, so they don't end the top-level code. */
  moduleEntry: {},
  /** A process was stopped for `ns`, until `agoNs` before now. The launcher gives its `pid`; a thread means its own, and writes 0. */
  processStopped: { pid: 'number', ns: 'number', agoNs: 'number' },
  /** While `isJoined`, promises have no records, and a callback includes the ticks and reactions that follow it. */
  ticksJoined: { isJoined: 'flag' },
  /** See `Candidate` of a survey. `owner` and `creator` count the candidates of the thread from 1. */
  candidate: { name: 'text', isClass: 'flag', isStream: 'flag', owner: 'number', creator: 'number', packageFolder: 'text' },
  /** See `Visit` of a survey. `cause` and `origin` count the visits of the thread from 1. */
  visit: {
    candidate: 'number',
    cause: 'number',
    origin: 'number',
    isBirth: 'flag',
    isLater: 'flag',
    isAsync: 'flag',
    hasContent: 'flag',
    port: 'number',
    packageFolder: 'text',
    callSite: 'number',
    hasAnswered: 'flag',
  },
  /** See `RecordedInstance.label`. The last one of an instance counts. */
  instanceLabel: { node: 'text', label: 'text' },
  /** In this time, Node.js has loaded a part of itself on first use, as for `fetch`. Several of these can overlap. */
  nodeLoading: { startNs: 'time', endNs: 'time' },
  /** The thread has started with an ES module, and began to read its last static import at `atNs`. None of them had run by then. */
  importsRead: { atNs: 'time' },
  /** The site has made the send or write before this record, or is about to make that of the `messageAhead`. Replay gives it to that event. */
  sendSite: { isAhead: 'flag' },
  /** The task writes at the site to a socket that still connects. Node.js sends that from the callback of the connection. */
  writePutOff: {},
  /** From now on, the calls of the generator function at the site have this driver. */
  generatorDriver: { driver: drivers as typeof drivers },
  /** The running generator is about to end because of `return()`. */
  generatorClosed: {},
  /** The thread has run out of work, and so many continuations that were handed over at the site have not been called. */
  callbackUncalled: { count: 'number' },
  /** As `holder`, for one continuation in a heap snapshot, which may have been called. */
  callbackHolder: { passedAt: 'site', ...holderFields } as { readonly passedAt: 'site' } & typeof holderFields,
  /** A call of the method of a stream at the site starts or ends. Replay makes it a task. */
  streamStage: { isOver: 'flag' },
  /** The site calls `navigator.locks.request`. `request` numbers these calls within the thread, and `key` is a hash of the name. */
  webLockRequested: { request: 'number', key: 'text', steals: 'flag', mayGiveUp: 'flag' },
  /** That call has returned this promise. */
  webLockQueued: { request: 'number', promise: 'promise' },
  /** Its callback starts with the lock. `promise`: that of the call, if it has returned. Replay fills in `event`. */
  webLockGranted: { request: 'number', key: 'text', isShared: 'flag', promise: 'promise', event: 'number' },
  /** That callback has returned this promise, if any. `wasQueued`: whether its start had the promise of the call. */
  webLockReturned: { request: 'number', promise: 'promise', wasQueued: 'flag' },
  /** That promise has settled, and Node.js is about to release the lock. */
  webLockReleased: { request: 'number', promise: 'promise', event: 'number' },
  /** The thread has changed a cell of shared memory from 0 by an exchange. `isLate`: at some earlier time, in an unknown task. */
  cellTaken: { buffer: 'number', offset: 'number', isLate: 'flag' },
  /** The thread has given that cell back. `isSignal`: another thread has done that, so the cell is no mutex. */
  cellFreed: { buffer: 'number', offset: 'number', isSignal: 'flag' },
  /** A wait without a timeout starts. `promise`: that of `Atomics.waitAsync`. `wasRefused`: the thread has just failed to take the cell. */
  cellAwaited: { buffer: 'number', offset: 'number', promise: 'promise', wasRefused: 'flag' },
  /** The step number `ticket` of its process, during which `overlap` others started. `event` is not stored: replay adds a mark. */
  memoryStep: {
    step: memorySteps as typeof memorySteps,
    ticket: 'number',
    buffer: 'number',
    offset: 'number',
    bytes: 'number',
    overlap: 'number',
    hasRanges: 'flag',
    subject: 'number',
    event: 'number',
  },
  /** The site of a step with `hasRanges` has also used `count` times `bytes` bytes, `stride` apart, with the same clock. */
  memoryRange: { ticket: 'number', offset: 'number', bytes: 'number', stride: 'number', count: 'number', isLast: 'flag' },
  /** The process can have accesses of shared memory, or order between them, that have no steps. */
  memoryDoubt: { reason: memoryDoubts as typeof memoryDoubts },
  /** The thread runs with `--deep`. */
  packagesRecorded: {},
  /** About so many bytes that a function has allocated are alive. `userFile` is that of the user's function that has called it, if any. */
  liveAllocation: { bytes: 'number', name: 'text', file: 'text', line: 'number', userFile: 'text', userLine: 'number' },
  /** A package has set the timeout that starts at this very time. Short and very frequent ones have no record. */
  timerSet: { ms: 'number' },
  /** The synchronous function at the site starts. Its first call came from a file of `skipFiles`. */
  handlerCalled: {},
  /** The site has called the running coroutine, with these words if they say more than its name. Only for the first calls of a thread. */
  called: { words: 'text' },
  /** The same for the operation that starts at this very time. It has no site if no user code is on the stack. */
  operationStarted: { words: 'text' },
  /** The running reaction has user code on its stack. If the outermost is the top-level code of a module, the site is its line. */
  userCodeInReaction: {},
  /** The last file of `importsRead` is TypeScript. Its loading lasts from `startNs` until the first event after `readNs`. */
  lastImportTyped: { name: 'text', startNs: 'time', readNs: 'time' },
  /**
   * The site has written a part of a line of output, whose text is empty beyond the limit of a line. `isLast`: it ends the line, whose mark
   * has this very time and all the parts.
   */
  linePart: { text: 'text', isLast: 'flag' },
  /** The delay of the timer that starts at this very time. Only for the first timers of a thread. */
  timerDelay: { ms: 'number' },
  /** A file of the user with the extension of a module is being read, mostly by the loader. It gets no `fileOpened`. */
  moduleRead: { path: 'text' },
  /** The first `Atomics.notify` of the thread that has woken nobody. */
  vainNotify: {},
  /**
   * The content of a command that has not ended, which replaces any earlier one. `shape` and `columns` are ids of strings, and a comma
   * follows each column. `hashes`: so many `inputs`, and then the cells, row after row.
   */
  commandContent: {
    command: 'number',
    shape: 'number',
    columns: 'number',
    database: 'number',
    countPlusOne: 'number',
    inputs: 'number',
    hashes: 'numbers',
  },
  /** A command has had no record for lack of budget. It is repeated at most every five seconds. */
  commandsOmitted: {},
  /** The thread had run out of work before an `exit` listener threw the error that follows. */
  ranOutOfWork: {},
  /** The `listen` at the site has failed. `address`: a host with a port, or a path. `failure` counts them within the thread. `retried`: see below. */
  listenFailed: { failure: 'number', errorCode: 'text', address: 'text', retried: 'number' },
  /** The error of that failure is the uncaught error or the unhandled rejection before this record. */
  listenErrorThrown: { failure: 'number' },
  /** The `listen` at the site, which was called at `calledNs`, has succeeded after a `listenFailed` of its thread. */
  listenedAfterFailure: {
    calledNs: 'time',
    /** The last failure of the same server, or else the one whose `error` listener has made the call; 0 if there is none. */
    retried: 'number',
  },
  /** The server emits the error of that failure. */
  listenErrorEmitted: { failure: 'number' },
  /** The child process has the launch variable of another run, so the tracer has left it alone. */
  childOfOtherRun: { pid: 'number' },
  /** The `return` at the site has a promise or a thenable. `first` to `last` were created while it was computed; `first` is 0 if none was. */
  thenableReturned: { first: 'promise', last: 'promise' },
  /** The thread has loaded an addon that imports a function to create sockets. `name`: its package, or else its file. */
  addonWithSockets: { name: 'text' },
  /** The response of HTTP or gRPC that this thread has sent at `sentNs` has no content. */
  emptyAnswer: { sentNs: 'time' },
  /** See `TrialMessage`. `requestNs`: the arrival of its request, or 0. `route`: only if that request has no activity, or the target of an effect. */
  trialStep: {
    step: trialSteps as typeof trialSteps,
    trial: 'text',
    copy: copyNames as typeof copyNames,
    requestNs: 'time',
    route: 'text',
  },
  /** A state that the source spells. `owner`: its class, object or scope. `holder` counts the objects that have it. `text` is empty for null. */
  spelledState: { step: spelledSteps as typeof spelledSteps, field: 'text', owner: 'text', holder: 'number', text: 'text' },
  /** The names of the flags that a loaded file changes, and of the numbers that it counts up, with commas. */
  changingData: { flags: 'text', counters: 'text' },
  /** A message has had a flag or a small whole number in this field. The value is not recorded. */
  messageData: { name: 'text', isFlag: 'flag' },
  /** With `--deep`, a file of this package runs without probes. */
  packagePartlyRecorded: { name: 'text' },
  /** The note before it is about something that the tracer should have recorded, and could not. */
  detailLost: {},
  /** The thread has defined its first test of `node:test`. A filter can keep that test from running. */
  testDefined: {},
  /** The thread loads its first file of the user while code coverage is collected, so the file gets no probes. */
  coverageCollected: {},
  /**
   * Describes an error before its first step, and again if its message has changed. The site is where it was created. `error` counts the
   * errors of the thread. With a `depth`, the row describes a cause of that error. `table` and `constraint`: of a database's error.
   * `text` is empty, except in traces that have no `errorMessage`.
   */
  error: { error: 'number', depth: 'number', className: 'text', errorCode: 'text', text: 'text', table: 'text', constraint: 'text' },
  /**
   * What the code at the site has done with an error. `isAwaited`: an `await` has just thrown it. `arrivalNs`: of the activity for which
   * the code works, if the tracer knows that. It is exact if the activity has no record yet. `returnedNs`: when a handler returned the promise.
   */
  errorStep: {
    error: 'number',
    step: errorSteps as typeof errorSteps,
    isAwaited: 'flag',
    arrivalNs: 'time',
    isArrivalExact: 'flag',
    returnedNs: 'time',
  },
  /**
   * The site is about to abort a controller whose `signal` was read at `readNs`: one for each of its first and last reads, or one with 0.
   * `promise`: the next one after that read. Replay fills in whether that `isForCall`.
   */
  signalAborted: { readNs: 'time', promise: 'promise', isForCall: 'flag' },
  /** The running code has checked a signal, and found it aborted. */
  abortNoticed: {},
  /** After a signal to stop, the site closes a pipe or the socket of a client, or ends its writing. */
  closedAtShutdown: {},
  /** The site writes to a stream that `endSource` has ended at `endNs`, after a signal to stop. */
  writtenAfterShutdown: { endSource: 'site', endNs: 'time' },
  /** The site closes a connection to a service. `connection`: as in its commands. */
  serviceClosed: { connection: 'number' },
  /**
   * The site passes work to a library, which takes it to a handler. `send` counts the sends of the thread. The keys are keyed hashes of
   * the channel, of the channel with the id, and of the channel with the payload; 0 if there is no such value. `hasOwnMessage`: other
   * records show its message, as for a port or a stream of HTTP/2. `name`: of the job or method, if the channel does not say it.
   * `delayNs`: how long the sender wants it to wait. `activity`: at level `watch`, the id of its owner. `mayBeData`: it is a send only
   * if something is taken from its channel, as with a list of Redis.
   */
  handoffSent: {
    handoff: handoffKinds as typeof handoffKinds,
    library: 'text',
    channel: 'text',
    channelKey: 'number',
    idKey: 'number',
    payloadKey: 'number',
    hasOwnMessage: 'flag',
    send: 'number',
    name: 'text',
    delayNs: 'number',
    activity: 'number',
    mayBeData: 'flag',
    /** It can't start before other jobs have ended, as the parent in a flow of BullMQ. */
    waitsForOthers: 'flag',
    /** It replaces a waiting job with the same keyed hash; 0 if it replaces none. */
    replaceKey: 'number',
    /** The limit of its attempts, if its consumers can't see that; otherwise 0. */
    maxAttempts: 'number',
  },
  /**
   * The library has completed a send, or has the result of a remote call. `idKey`: if the id is known only now. `failure`: the code or
   * class of its error. `queueLength`: how many items its channel had with this one, if the broker says so. `isPending`: the row only
   * gives it a further id, as each stream of a remote call does. `isDuplicate`: the queue has presumably kept an earlier job instead.
   */
  handoffSettled: { send: 'number', idKey: 'number', failure: 'text', queueLength: 'number', isPending: 'flag', isDuplicate: 'flag' },
  /**
   * The activity that has just started handles a handoff, which the first fields describe as in `handoffSent`. A batch has one row for each
   * item. `attempt`: from 1; 0 if unknown. `subscriber`: equal for consumers that compete, and different for those that each get a copy.
   * `handler`: the name of the function.
   */
  handoffReceived: {
    handoff: handoffKinds as typeof handoffKinds,
    library: 'text',
    channel: 'text',
    channelKey: 'number',
    idKey: 'number',
    payloadKey: 'number',
    hasOwnMessage: 'flag',
    activity: 'number',
    attempt: 'number',
    subscriber: 'number',
    handler: 'text',
  },
  /** The function that handles an activity has returned to the library, perhaps with a promise. */
  handlerReturned: { activity: 'number' },
  /** An activity is about to end as `failed` or `retried`, because its handler has thrown, rejected with or reported this `error`. */
  handlerFailed: { activity: 'number', error: 'number' },
  /** The library or the caller no longer waits for an activity whose handler still runs. */
  handlerExpired: { activity: 'number' },
  /** A span of OpenTelemetry has started. `parent`: the id of the activity of its parent span in this thread; otherwise 0. */
  otelSpanStarted: { activity: 'number', parent: 'number' },
  /** The running callback of a library works for this send of its thread, whichever code has scheduled it. 0: it writes for all senders. */
  handoffWritten: { send: 'number' },
  /** As `omittedRequests`, for jobs and other handlers. `failed` does not count the attempts that are retried. */
  omittedHandlers: { handoff: handoffKinds as typeof handoffKinds, count: 'number', failed: 'number' },
  /** The body of the response of a request or an outgoing call came in `chunks`, the first at `firstNs`. The other times are of its longest pause. */
  responseStreamed: { activity: 'number', chunks: 'number', firstNs: 'time', pauseStartNs: 'time', pauseEndNs: 'time' },
  /**
   * The running function has got an item from an `await`, and the activity that handles it is about to start. If that function already
   * works for a request or a job, the item is only its data, and replay leaves the activity out.
   */
  callTakes: { activity: 'number' },
  /** The site has called the function that has made the send or write of the last `sendSite`. */
  sendCaller: {},
  /** One stream is piped into another. */
  streamPiped: { thing: 'number', target: 'number' },
  /** The state of a piped stream has changed, as read between callbacks. It starts as `idle`. */
  stageState: { thing: 'number', state: stageStates as typeof stageStates },
  /** The message of an `error`, once its activity or thread has failed. `isValue`: only `--variables` has recorded it. */
  errorMessage: { error: 'number', depth: 'number', text: 'text', isValue: 'flag' },
  /** The site has written a line to a pipe that the parent reads as data. `mark`: its kind as output. Replay turns it into a mark. */
  linePiped: { mark: 'number', tag: 'text' },
  /** The tags of the last mark of output, in a thread that can pass on the lines of its children. Replay compares them with `linePiped`. */
  outputTags: { tags: 'text' },
  /** The uncaught error before it is a `SuppressedError`, because a disposer has then thrown this error at the site. */
  disposalFailed: { text: 'text' },
  /** The site ends a response that has a status of 500 or above. The fields identify its request, as in `errorStep`. */
  failureSent: { requestNs: 'time', isArrivalExact: 'flag' },
  /** An item of a batch, counted from 0, has another outcome than the activity that is about to end. */
  batchItemEnded: { activity: 'number', item: 'number', outcome: activityOutcomes as typeof activityOutcomes },
  /** The site has waited from `startNs` until now for a child process. `name`: the function and the program, as in `execSync git`. */
  syncChild: { startNs: 'time', name: 'text' },
  /** `pipeline` has connected a stream to a function: the running call is its `reader`, or the generator that starts next is its `writer`. */
  streamBridged: { thing: 'number', side: bridgeSides as typeof bridgeSides },
  /** The method and the path of the slow or failed request that started at `requestNs`. Its message has no record at level `watch`. */
  requestPath: { requestNs: 'time', route: 'text' },
  /**
   * The loop at the site has ended or found work, because the last code before `changedNs` has changed its condition. Its rounds had not
   * changed it themselves since `idleSinceNs`; 0 if the last one had. In a timer, the record is at the start of each tick after a change.
   */
  conditionChanged: { changedNs: 'time', idleSinceNs: 'time' },
  /** The loop from `startNs` has ended, and the tracer could not read why. In a timer, the record is at the start of each tick. */
  loopEndUnknown: { startNs: 'time' },
  /** The package that the main thread ran at `atNs`, with its dependencies; empty for other code. The watchdog samples it at each tick. */
  packageSample: { atNs: 'time', name: 'text' },
  /**
   * The next record starts the activity of an operation. `outer`: the id of the operation, request, job or test of its async context; 0 if
   * that is unknown. `isRequested`: a client has asked for it, unlike the call of a tool, so it can stand for its request.
   * `requested`: how many such operations `outer` has started so far, with or without a record.
   */
  operationOpened: { activity: 'number', outer: 'number', isRequested: 'flag', requested: 'number' },
  /** As `omittedRequests`, for operations. */
  omittedOperations: { count: 'number', failed: 'number' },
  /** The last message of HTTP/2 that the thread has sent is the request of the outgoing call that started at `callNs`. */
  callOnStream: { callNs: 'time' },
  /** On the stack that has sent a command: the innermost function of each package after that of the client, from the inside out. */
  commandStack: { command: 'number', first: 'site', second: 'site', third: 'site', fourth: 'site' },
  /** The outgoing call that started at `callNs` has had an idempotency key. Both are keyed hashes. `request`: of its URL and body; 0 without a body. */
  idempotencyKey: { callNs: 'time', key: 'number', request: 'number' },
  /** A step of `explore --retry` in an attempt of a job. See `Injection` for `test` and `effect`. */
  injectionStep: { step: injectionSteps as typeof injectionSteps, activity: 'number', test: 'text', effect: 'text' },
  /** The site has used a variable, a field or an entry of a map. `place` identifies that within the thread. Repeated uses can be missing. */
  fieldUsed: { place: 'number', isWrite: 'flag' },
  /** Under `explore --retry`, an attempt of a job is about to have an effect that is no command and no call of HTTP. */
  outsideEffect: { activity: 'number', effect: outsideEffectKinds as typeof outsideEffectKinds, target: 'text' },
  /** A keyed hash of the body of the outgoing call from `callNs`. Only a call that has failed, or that takes part in a repetition, has one. */
  callBody: { callNs: 'time', body: 'number' },
} as const;

export type ObservationKind = keyof typeof rows;
export type FieldsOf<Kind extends ObservationKind> = Values<(typeof rows)[Kind]>;

export type Observation<Kind extends ObservationKind = ObservationKind> = {
  readonly [Each in Kind]: FieldsOf<Each> & {
    readonly kind: Each;
    readonly timeNs: Nanoseconds;
    /** The task that was running; the thread's top-level code if none was. */
    readonly task: TaskIndex;
    readonly source: SourceIndex;
  };
}[Kind];

export const observationKinds = Object.keys(rows) as readonly ObservationKind[];

export const observationTypes = Object.fromEntries(
  observationKinds.map((kind, code) => [kind, { code, fields: new Fields(rows[kind]) }]),
) as Readonly<Record<ObservationKind, { readonly code: number; readonly fields: Fields }>>;

/** The states of streams, requests and child processes that cause a hang if they last. */
export const obstacleKinds: readonly ObstacleKind[] = observationKinds.filter(
  (kind): kind is ObstacleKind => 'obstacle' in rows[kind] && kind !== 'obstacleCleared',
);
export type ObstacleKind = Exclude<Extract<Observation, { obstacle: number }>['kind'], 'obstacleCleared'>;

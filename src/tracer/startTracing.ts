// Starts tracing a thread: writes its header, then installs all hooks and patches in the order of their dependencies.
// Long because that order is easiest to check in one place.

import type { IncomingMessage } from 'node:http';
import { syncBuiltinESMExports } from 'node:module';
import { dirname } from 'node:path';
import { threadId } from 'node:worker_threads';
import { defaultThresholds, type LaunchContract } from '../model/contract/launch.ts';
import type { TracerLink } from '../model/schedule/lockstep.ts';
import type { NodeState } from '../model/trace/nodes.ts';
import { includeInUserCode } from '../model/userCode.ts';
import { installAttached } from './features/attach/installAttached.ts';
import { installCalls } from './features/calls/installCalls.ts';
import { Clock, nativeElapsedMs } from './base/clock.ts';
import { createDebugging, isInspectorOpenAtStart } from './features/debugging/createDebugging.ts';
import { describeThread } from './recording/describeThread.ts';
import { installGcSpans } from './features/eventLoop/gcSpans.ts';
import { LoopCounters } from './features/eventLoop/loopCounters.ts';
import { StallDetector } from './tasks/stallDetector.ts';
import type { Loading } from './loading/installLoading.ts';
import type { ModuleScope } from './loading/moduleScope.ts';
import { followProgramSource, startLoading } from './loading/startLoading.ts';
import { UserCodeFacts } from './loading/userCodeFacts.ts';
import { type FailureHandlers, installFailureMarks } from './features/marks/failureMarks.ts';
import { installOutputMarks } from './features/marks/outputMarks.ts';
import { installPerformanceMarks } from './features/marks/performanceMarks.ts';
import { installMessages } from './features/messages/installMessages.ts';
import { Links } from './features/messages/links.ts';
import { Listeners } from './features/messages/listeners.ts';
import type { SharedMemoryTracker } from './features/messages/messageRecorder.ts';
import { MessageNames } from './features/messages/names/messageNames.ts';
import { Senders } from './features/messages/names/senders.ts';
import { stdioFileIds } from './features/messages/pipeIdentity.ts';
import { followIdentity } from './features/nodes/followIdentity.ts';
import { withFollowedState } from './features/nodes/followState.ts';
import { installAnnotations } from './features/nodes/installAnnotations.ts';
import { withObstacles } from './features/hangs/obstacleProbe.ts';
import { Obstacles } from './features/hangs/obstacles.ts';
import { guarded } from './base/patchMethod.ts';
import { createHookEnabler } from './tasks/programHooks.ts';
import { createFullProbes } from './features/probes/fullProbes.ts';
import { createLevelProbes } from './features/probes/levelProbes.ts';
import { installProbes } from './features/probes/probes.ts';
import { installChildProcesses } from './features/process/childProcesses.ts';
import { installExit } from './features/process/exit.ts';
import { applyIgnoredNodeOptions } from './features/process/ignoredNodeOptions.ts';
import { hasFinished } from './sources/processEmit.ts';
import { followTraits } from './features/process/readVariables.ts';
import type { Launch } from './base/takeLaunch.ts';
import { installUserChange } from './features/process/userChange.ts';
import { recordVersion } from './features/process/version.ts';
import { installWorkerThreads } from './features/process/workerThreads.ts';
import { Recorder } from './recording/recorder.ts';
import { startFlushTimer } from './recording/flushTimer.ts';
import { loadAddon } from './recording/loadAddon.ts';
import { WorkerSegment } from './recording/workerSegment.ts';
import { Requests } from './features/requests/requests.ts';
import { Services } from './features/services/installServices.ts';
import { installStacks } from './features/handles/connectionEnds.ts';
import { installSynchronization } from './features/synchronization/installSynchronization.ts';
import { RecordedResources } from './tasks/asyncResources.ts';
import { installPromiseHooks } from './tasks/promiseHooks.ts';
import { Promises } from './tasks/promises.ts';
import { installTimerCancels } from './features/timers/timerCancels.ts';
import { ExpectedErrors } from './features/tests/expectedErrors.ts';
import { installTests } from './features/tests/installTests.ts';
import { ForeignTimers } from './features/timers/foreignTimers.ts';
import { Holders } from './features/retainers/retainers.ts';
import { installLevels, type Levels } from './features/watch/installLevels.ts';

/** `link`: only in a simulated cluster. Its time is virtual, so nothing is recorded that measures the real one. */
export function startTracing(launch: Launch, scope: ModuleScope, link?: TracerLink): Recorder {
  const externalPipes = launch.contract.externalPipes ?? stdioFileIds();
  const contract = { ...launch.contract, externalPipes, isDebugged: launch.contract.isDebugged === true || isInspectorOpenAtStart() };
  includeInUserCode(contract.includedPaths ?? []);
  const isSimulated = link?.elapsedMs !== undefined;
  const clock = isSimulated
    ? new Clock(null, link.elapsedMs)
    : new Clock(BigInt(contract.origin), contract.isDebugged ? nativeElapsedMs : undefined);
  const location = { folder: contract.folder, runId: contract.runId, pid: process.pid, startNs: clock.time, threadId };
  const { addon, failure } = contract.writeMode === 'mapped' ? loadAddon(contract.preload, contract.folder) : {};
  const shared = launch.segment === undefined ? undefined : new WorkerSegment(launch.segment);
  const recorder = new Recorder(location, clock, contract.limits, addon, shared);
  recorder.copy = contract.copy;
  recorder.start(JSON.stringify(describeThread(launch, recorder)));
  const note = (text: string): void => recorder.note(text);
  /** Installs one part of the tracer. If that fails, adds a note to the trace, and the other parts still work. */
  const attempt = <T>(part: string, install: () => T): T | undefined => {
    try {
      return install();
    } catch (error) {
      note(`Tracing of ${part} failed in this thread: ${String(error)}`);
      return undefined;
    }
  };

  if (failure !== undefined) note(failure);
  guarded(() => applyIgnoredNodeOptions(note));
  if (isSimulated) link.observe = (kind, fields) => guarded(() => recorder.observe(kind, 0, fields));
  const counters = isSimulated ? undefined : attempt('counters', () => new LoopCounters(recorder, process.platform));
  let loading: Loading | undefined;
  const isAttached = contract.attached?.program === process.pid;
  const hasProgramHooks = (): boolean => isAttached || loading?.hasProgramHooks() === true;
  const obstacles = new Obstacles(recorder);
  const recordStates = (): void => {
    stacks?.handles.recordChanges();
    stacks?.things.recordChanges();
    obstacles.recordChanges();
    foreignTimers.record();
  };
  const timeout = startFlushTimer(recorder, {
    afterActivity: (hasTurned) => {
      const awaitsTurn = recorder.hasFullDetail && stallDetector.endIdleTurn();
      recordStates();
      holders?.update();
      guarded(() => checkCalls?.());
      traits?.repeat();
      userCode.repeat();
      repeatVersion();
      recordIdentity?.();
      annotations?.repeat();
      resources.betweenCallbacks?.();
      const awaitsResponse = requests?.checkOpen() === true;
      const awaitsAnswer = services?.recordSlow(hasTurned) === true;
      levels?.update();
      counters?.sample();
      return awaitsTurn || awaitsResponse || awaitsAnswer;
    },
    notePoll: (hasTurned) => services?.notePoll(hasTurned),
    pollDelayMs: () => services?.pollDelayMs(),
    hasProgramHooks: () => loading?.hasProgramHooks() !== false,
  });
  const stallDetector = new StallDetector(recorder, contract.thresholds?.stallNs ?? defaultThresholds.stallNs);
  recorder.endLastTurn = () => stallDetector.endTurn();
  const resources = new RecordedResources(recorder, stallDetector);
  resources.own.hideTimer(timeout);
  const promises = new Promises(recorder, stallDetector);
  const foreignTimers = new ForeignTimers(recorder, resources);
  // A debugger needs the hooks of level `full` to follow tasks.
  const levels: Levels | undefined =
    contract.level === 'full' || contract.isDebugged
      ? undefined
      : installLevels({
          option: contract.level,
          lookNs: contract.thresholds?.lookNs,
          folder: contract.folder,
          recorder,
          resources,
          promises,
          stallDetector,
          addon,
          hasProgramHooks,
          setWrappers: (isInPlace) => guarded(() => stacks?.setWrappers(isInPlace)),
        });

  const traits = attempt('arguments and variables', () => followTraits(recorder, contract));
  const repeatVersion = recordVersion(recorder);
  const userCode = new UserCodeFacts(recorder, contract.includedPaths);
  const source = contract.recordsNames ? followProgramSource(recorder, contract, stallDetector) : undefined;
  loading = attempt('functions', () => startLoading(recorder, contract, scope, [levels, foreignTimers], { traits, userCode, source }));
  const unsettled = loading?.unsettled;
  const suspended = (site: number): void => unsettled?.suspended(site);
  const full = createFullProbes(recorder, promises, foreignTimers, suspended);
  const ofLevel = createLevelProbes(recorder, full, levels?.createProbes(suspended) ?? full);
  const listeners = new Listeners(recorder);
  const facts = listeners.extendProbe(withObstacles(ofLevel.l, obstacles, recorder));
  const setState = (state: NodeState, site: number): void => {
    annotations?.follow(state, site);
    link?.onState?.(state);
  };
  const repeatReading = (readState: () => void): void => {
    resources.betweenCallbacks = readState;
    if (link !== undefined) link.readState = readState;
  };
  const l = contract.stateFields ? withFollowedState(facts, contract.stateFields, setState, note, repeatReading) : facts;
  const probes = { ...ofLevel, l };
  const debugging = contract.isDebugged ? createDebugging({ contract, recorder, stallDetector, probes, loading }) : undefined;
  installProbes(debugging?.probes ?? probes, loading?.instrumentBundled);
  const { handover } = launch;
  if (handover !== undefined) attempt('functions', () => loading?.acceptHandover(handover));
  const registerPatch = loading?.registerPatch ?? (() => {});
  attempt('the exit', () => installExit(recorder, registerPatch, () => currentSite('process.exit')));
  if (contract.limits.saveOn !== undefined) attempt('user changes', () => installUserChange(contract.folder, note, registerPatch));
  attempt('cancelled timers', () => installTimerCancels(recorder, timeout, registerPatch, () => currentSite('clearTimeout')));
  if (contract.recordsOutput) attempt('output', () => installOutputMarks(recorder, registerPatch));
  const currentSite = (key: string, depth = 0): number => stacks?.currentSite(key, depth) ?? 0;
  attempt('performance marks', () => installPerformanceMarks(recorder, registerPatch, contract.recordsOutput, currentSite));
  const recordIdentity = attempt('titles and addresses', () => followIdentity(recorder, contract.recordsNames === true));
  const annotations = contract.recordsNames ? attempt('annotations', () => installAnnotations(recorder, currentSite)) : undefined;
  const expected = new ExpectedErrors(recorder);
  attempt('failures', () => installFailureMarks(recorder, registerPatch, createFailureHandlers(loading, obstacles, expected), contract));
  attempt('tests', () => loading && installTests(recorder, resources, loading, expected, contract.recordsOutput));
  // Each step causes garbage collections, so a debugger that steps through their observer would never get to its end.
  if (!contract.isDebugged && !isSimulated) attempt('garbage collections', () => installGcSpans(recorder));
  attempt('child processes', () => installChildProcesses(recorder, contract, registerPatch));
  const memory = attempt('shared memory', () =>
    installSynchronization({
      recorder,
      resources,
      promises,
      flag: launch.memoryFlag,
      registerPatch,
      ownFolders: tracerFolders(contract),
      runFolder: contract.folder,
      currentSite: () => stacks?.siteOfFileAccess() ?? 0,
    }),
  );
  attempt('workers', () =>
    installWorkerThreads(recorder, contract, (source) => loading?.instrumentForThread(source), memory?.flag, registerPatch),
  );
  const onRequest = (handle: object, request: IncomingMessage): void => {
    levels?.startRequest();
    streams?.onRequest(handle, request);
    stacks?.onRequest();
  };
  const requests: Requests | undefined = attempt(
    'requests',
    () => new Requests(recorder, obstacles, onRequest, (response) => stacks?.siteOfWrite(response) ?? 0),
  );
  const checkCalls = attempt('outgoing calls', () => installCalls(recorder, () => stacks?.workOrigins.record()));
  const links = new Links(recorder, contract.linkSecret);
  const names = source && new MessageNames(recorder, source, contract);
  if (names && loading?.places) names.senders = new Senders(recorder, loading.places);
  const streams = attempt('messages', () =>
    installMessages({
      recorder,
      resources,
      registerPatch,
      memory: memory ?? untracedMemory,
      listeners,
      links,
      names,
      externalPipes,
      onStreamClose: (handle) => requests?.closing(handle),
      onConnectionEnd: (handle, key) => stacks?.onConnectionEnd(handle, key),
      givenStdio: launch.givenStdio ?? [],
    }),
  );
  const endpointOf = (handle: object): number => (resources.isEnabled ? (streams?.streams.of(handle)?.endpoint ?? 0) : 0);
  const services: Services | undefined = attempt(
    'services',
    () =>
      new Services({
        recorder,
        registerPatch,
        names,
        links,
        endpointOf,
        currentSite,
        hasProgramHooks,
      }),
  );
  const stacks = attempt('stacks', () =>
    installStacks({
      contract,
      recorder,
      resources,
      stallDetector,
      loading,
      obstacles,
      spelling: source,
      watchdog: isSimulated ? undefined : addon,
    }),
  );
  const hasAllPromises = (): boolean => resources.isEnabled && resources.interruptions === 0 && !isAttached;
  const holders =
    stacks === undefined || threadId !== 0 || contract.level === 'watch'
      ? undefined
      : attempt(
          'holders',
          () =>
            new Holders({ contract, recorder, stallDetector, sites: stacks.sites, addon, hasAllPromises, hasProgramHooks, recordStates }),
        );
  recorder.beforeEnd = () => {
    guarded(() => stacks?.things.recordChanges());
    guarded(() => foreignTimers.record());
    resources.betweenCallbacks?.();
    requests?.end();
    guarded(() => obstacles.recordCleared());
    guarded(() => services?.recordSlow(false));
    guarded(() => checkCalls?.());
    guarded(() => recordIdentity?.());
    guarded(repeatVersion);
    // At level `watch`, only this sample shows the work of the last callbacks. Outside of Linux, nothing else shows their CPU time.
    if (!recorder.hasFullDetail || process.platform !== 'linux') guarded(() => counters?.sample());
    if (hasFinished()) guarded(() => holders?.onFinished());
  };
  syncBuiltinESMExports();
  // Flushed immediately, so that the trace contains the thread even if it is killed soon.
  recorder.suspendBuffering();
  // Both changes are recorded, from which readers know that this thread reports its waits.
  recorder.resumeBuffering();
  recorder.beforeBuffering = () => guarded(() => counters?.sampleAtLastReading());
  // Installed last: these hooks attribute everything that happens afterwards to the program.
  attempt('callbacks', () => (levels === undefined ? resources.enable(isAttached) : levels.update()));
  attempt('async hooks', () => loading?.watchHooks(createHookEnabler(recorder, resources)));
  attempt('pauses in the debugger', () => debugging?.installPauses());
  if (levels === undefined)
    attempt('promises', () => installPromiseHooks(debugging?.extendHooks(promises.hooks) ?? promises.hooks, recorder));
  attempt('loaded functions', () => installAttached(contract, recorder, resources, loading));
  return recorder;
}

/** Used if shared memory can't be traced. */
const untracedMemory: SharedMemoryTracker = { sending: () => {}, startingWorker: () => {} };

const tracerFolders = ({ folder, cache, preload }: LaunchContract): readonly string[] => [folder, cache, dirname(preload)];

function createFailureHandlers(loading: Loading | undefined, obstacles: Obstacles, expected: ExpectedErrors): FailureHandlers {
  return {
    beforeMark: (event, promise) => expected.beforeListeners(event, promise),
    onRejectionHandled: (promise) => expected.onRejectionHandled(promise),
    beforeEnd: () => obstacles.recordChanges(),
    needsIdleEvent: () => loading?.unsettled.hasSuspended === true,
    onIdle: () => loading?.unsettled.print(),
    onUnhandledRejection: (reason) => loading?.rejectionReported(reason),
    onFailure: (error) => loading?.explainFailure(error),
    placesOf: (error, recordsMessages, count) => loading?.places?.find(error, recordsMessages, count) ?? [],
  };
}

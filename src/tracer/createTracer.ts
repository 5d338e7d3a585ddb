// Creates the floors of a thread's tracer that lie below its features, and publishes the events of the thread's life.

import { threadId } from 'node:worker_threads';
import { defaultThresholds, type LaunchContract } from '../model/contract/launch.ts';
import type { TracerLink } from '../model/schedule/lockstep.ts';
import { compilePatternsWith } from '../model/texts/secretPatterns.ts';
import { learnSecrets, tagTextsWith } from '../model/texts/secrets.ts';
import { includeInUserCode } from '../model/userCode.ts';
import { NoInspectorError } from './base/bindingWithoutWarning.ts';
import { Clock, nativeElapsedMs } from './base/clock.ts';
import { describeError, nameError } from './base/describeError.ts';
import { guarded, reportFailures } from './base/guard.ts';
import { applyIgnoredNodeOptions } from './base/ignoredNodeOptions.ts';
import { stdioFileIds } from './base/pipeIds.ts';
import type { Launch } from './base/takeLaunch.ts';
import { isInspectorOpenAtStart } from './features/debugging/createDebugging.ts';
import { ownRealm } from './features/values/realm.ts';
import { saveLazyBundles } from './loading/lazyBundle.ts';
import type { ModuleScope } from './loading/moduleScope.ts';
import { describeThread } from './recording/describeThread.ts';
import { startFlushTimer } from './recording/flushTimer.ts';
import { loadAddon } from './recording/loadAddon.ts';
import { Recorder } from './recording/recorder.ts';
import { WorkerSegment } from './recording/workerSegment.ts';
import { Registry } from './resources/registry.ts';
import type { Moment } from './resources/resource.ts';
import { UserStacks } from './resources/userStacks.ts';
import type { Tracer } from './sources/feature.ts';
import { startLoading } from './sources/modules.ts';
import { topicOf } from './sources/topics.ts';
import { RecordedResources } from './tasks/asyncResources.ts';
import { BusyTurns } from './tasks/busyTurns.ts';
import { LostTime } from './tasks/lostTime.ts';
import { Promises } from './tasks/promises.ts';
import { StallDetector } from './tasks/stallDetector.ts';

/** The name under which an error of the start is reported. */
export const startPart = 'the start';

export function createTracer(launch: Launch, scope: ModuleScope, link: TracerLink | undefined): Tracer {
  const externalPipes = launch.contract.externalPipes ?? stdioFileIds();
  const contract = { ...launch.contract, externalPipes, isDebugged: launch.contract.isDebugged === true || isInspectorOpenAtStart() };
  compilePatternsWith(ownRealm().RegExp);
  learnSecrets(process.env);
  tagTextsWith(contract.valueSecret ?? contract.linkSecret ?? String(process.hrtime.bigint()));
  includeInUserCode(contract.includedPaths ?? []);
  const isAttached = contract.attached?.program === process.pid;
  const { recorder, addon } = startRecording(launch, contract, link);
  const lostTime = new LostTime(recorder, addon);
  const stallDetector = new StallDetector(recorder, contract.thresholds?.stallNs ?? defaultThresholds.stallNs, lostTime);
  const registry = new Registry(recorder.clock);
  let { checkpoints } = recorder;
  const readStates = (moment: Moment, callbacks?: number): boolean => {
    const hasMore = registry.readStates(moment, callbacks);
    topicOf('statesRead').publish(moment);
    if (checkpoints !== recorder.checkpoints) {
      ({ checkpoints } = recorder);
      topicOf('checkpoint').publish();
    }
    return hasMore;
  };
  const flushTimer = startFlushTimer(recorder, {
    afterActivity(hasTurned) {
      resources.endJoined();
      const awaitsTurn = recorder.hasFullDetail && stallDetector.endIdleTurn();
      const hasMore = readStates('turn', resources.callbacks);
      return topicOf('afterActivity').publish(hasTurned) || awaitsTurn || hasMore;
    },
    notePoll: (hasTurned) => tracer.polling?.notePoll(hasTurned),
    pollDelayMs: () => tracer.polling?.pollDelayMs(),
    idleWork: () => tracer.whileIdle,
    hasProgramHooks: () => loading?.hasProgramHooks() !== false,
  });
  const isSimulated = link?.elapsedMs !== undefined;
  const turns = isSimulated ? undefined : new BusyTurns(recorder, lostTime, flushTimer);
  const resources = new RecordedResources(recorder, stallDetector, turns);
  resources.own.hideTimer(flushTimer);
  recorder.endLastTurn = () => stallDetector.endTurn();
  recorder.beforeEnd = (exitCode) => {
    resources.endJoined();
    turns?.endTurn(recorder.clock.time);
    readStates('exit');
    topicOf('beforeEnd').publish(exitCode);
  };
  recorder.afterEnd = saveLazyBundles;
  const loading = guarded('functions', startLoading, recorder, contract, scope, isAttached);
  const tracer: Tracer = {
    ...{ launch, contract, link, isAttached, addon, recorder, flushTimer, stallDetector, resources, loading, registry, readStates },
    isSimulated,
    polling: undefined,
    promises: new Promises(recorder, stallDetector),
    stacks: new UserStacks(recorder, loading?.places, contract.isDeep),
    hasProgramHooks: () => isAttached || loading?.hasProgramHooks() === true,
  };
  return tracer;
}

const auditText =
  'Files, child processes and console output were not traced, because --permission-audit hides them from the tracer. To trace them, add --allow-inspector to the options of Node.js.';

/** Writes the thread's header. From then on, failures of the tracer are in the trace. */
function startRecording(launch: Launch, contract: LaunchContract, link: TracerLink | undefined): Pick<Tracer, 'recorder' | 'addon'> {
  const isSimulated = link?.elapsedMs !== undefined;
  const clock = isSimulated
    ? new Clock(null, link.elapsedMs)
    : new Clock(BigInt(contract.origin), contract.isDebugged ? nativeElapsedMs : undefined);
  const location = { folder: contract.folder, runId: contract.runId, pid: process.pid, startNs: clock.time, threadId };
  const { addon, failure } = contract.writeMode === 'mapped' ? loadAddon(contract.preload, contract.folder) : {};
  const segment = launch.segment === undefined ? undefined : new WorkerSegment(launch.segment);
  const recorder = new Recorder(location, clock, contract.limits, addon, segment);
  recorder.copy = contract.copy;
  recorder.start(JSON.stringify(describeThread(launch, recorder)));
  const describe = contract.recordsOutput ? describeError : nameError;
  reportFailures((part, error) => {
    recorder.noteLoss(error instanceof NoInspectorError ? auditText : `Tracing of ${part} failed in this thread: ${describe(error)}`);
    if (part !== startPart) return;
    // Nothing else would write the note, and later errors only follow from this one.
    recorder.flush();
    reportFailures(() => {});
  });
  if (failure !== undefined) recorder.note(failure);
  guarded('the options of Node.js', () => applyIgnoredNodeOptions((text) => recorder.note(text)));
  if (isSimulated) link.observe = (kind, fields) => guarded('the simulation', () => recorder.observe(kind, 0, fields));
  return { recorder, addon };
}

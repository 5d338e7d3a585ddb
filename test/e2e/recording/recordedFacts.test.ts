// The tracer records each kind of observation. The rules are judged on stored traces, which can't show that it still does.

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { lifelineOf } from '../../../src/host/launch/lifeline.ts';
import { valueOrNull } from '../../../src/host/valueOrNull.ts';
import { observationKinds } from '../../../src/model/facts/observations.ts';
import { noStalls } from '../../support/anySpeed.ts';
import { recordRuleProgram } from '../../support/recordRuleProgram.ts';
import { corpusFolder } from '../../support/ruleCorpus.ts';
import { storedPathOf } from '../../support/storedRuleTraces.ts';
import { factsIn } from '../support/factsIn.ts';
import { record } from '../support/record.ts';
import { makeFolder, programs, root } from '../support/runs.ts';

/** These programs share a process, one after the other. Each kind is recorded at the same lines as in the stored trace of its program. */
const ending = {
  'not-awaited/awaitedLater.ts': ['ignoredPromise'],
  'read-await-write/example.ts': ['secondAccess'],
  'context-lost/listenerAndBatch.ts': ['missingContext', 'foreignContext'],
  'context-lost/namedJob.ts': ['missingContext'],
  'context-lost/bodyParser.ts': ['storeEntered', 'storeEmpty', 'callSent', 'callAnswered'],
  'answered-twice/handlerTwice.mjs': ['handlerRepeated', 'callSent'],
  'resource-exhausted/releasedByCallback.ts': ['lockGrantedToCallback'],
  'ignored-backpressure/example.ts': ['bufferOverfilled'],
  'flag-left-set/shapes.mjs': ['flagLeft', 'flagTested', 'flagChanged', 'promiseKept'],
  'unbounded-concurrency/queuedCalls.ts': ['callsQueued'],
  'overlapping-writes/example.ts': ['fileOpened'],
  'resource-exhausted/drainedPool.ts': ['lockRequested', 'lockGranted', 'lockReleased', 'poolUsed'],
  'deadlock/nestedThen.cjs': ['jobQueued', 'jobReturned'],
  'deadlock/namedJob.ts': ['jobStarted'],
  'deadlock/ownQueue.ts': ['nestedJobQueued'],
  'resource-exhausted/skippedRelease.cjs': ['leaseRequested', 'leaseGranted', 'callbackSkipped'],
  'never-settled/streams.mjs': ['unreadTransform', 'obstacleCleared'],
  'never-settled/stuckStreams.mjs': ['stuckWrite', 'unreadStream'],
  'never-settled/unreadPart.mjs': ['thingEmitted'],
  'late-listener/example.ts': ['lateListener'],
};

/** These share a process, and run until they are stopped. */
const hanging = {
  'close-waits/example.ts': ['serverClosing'],
  'keeps-process-open/libraryWatcher.ts': ['watchRequested', 'handlesOpen'],
  'resource-exhausted/unreadResponse.ts': ['unreadResponse', 'callRepeated'],
  'resource-exhausted/unreadFetch.ts': ['pausedResponse'],
  'never-settled/openInput.ts': ['openInput'],
  'never-settled/unansweredRequest.ts': ['unansweredRequest'],
};

/** These end their process, or change it for others. */
const alone = {
  'uncaught-exception/example.ts': ['errorFrame'],
  'answered-twice/example.ts': ['secondAnswer', 'handleCreated'],
  'closed-by-peer/example.ts': ['connectionClosed', 'connectionFailed', 'callFailed'],
  'continues-after-timeout/closedEarly.ts': ['signalAborted', 'abortNoticed', 'closedAtShutdown', 'writtenAfterShutdown'],
  'closed-by-peer/exit.ts': ['writeCutOff'],
  'resource-exhausted/unreadOutput.ts': ['unreadOutput'],
  'out-of-memory/worker.mjs': ['workerOutOfMemory'],
  'never-settled/fakeTimers.mjs': ['foreignTimer'],
  'repeated-job/example.ts': ['idempotencyKey'],
};

const inOtherFacts = [
  'lockLimitReached',
  'timedSleep',
  'callbackCalled',
  'serviceEnded',
  'listening',
  'handlesReleased',
  'messageName',
  'messageAhead',
  'workerTerminated',
  ...(process.platform === 'win32' ? [] : ['processTitle']),
];

/** By test file: the kinds that need more than a program, and whose results it asserts. */
const inOtherTests = {
  'e2e/timing/loops.test.ts': ['conditionChanged', 'loopEndUnknown'],
  'e2e/races/fieldUses.test.ts': ['fieldUsed'],
  'e2e/hangs/leftWaiting.test.ts': ['vainNotify'],
  'e2e/clusters/quietDiagram.test.ts': ['addonWithSockets', 'emptyAnswer'],
  'e2e/search/deadlocks.test.ts': ['ranOutOfWork'],
  'e2e/duplicates/verdicts.test.ts': ['trialStep'],
  'e2e/search/retries.test.ts': ['injectionStep', 'outsideEffect'],
  'e2e/errors/failedListens.test.ts': ['listenFailed', 'listenErrorThrown', 'listenedAfterFailure', 'listenErrorEmitted'],
  'e2e/backends/commandCalls.test.ts': ['thenableReturned'],
  'e2e/installation/library.test.ts': ['childOfOtherRun'],
  'e2e/races/databaseRaces.test.ts': ['commandsOmitted'],
  'e2e/errors/recordedErrors.test.ts': ['error', 'errorStep'],
  'e2e/errors/heldMessages.test.ts': ['errorMessage', 'disposalFailed', 'failureSent'],
  'e2e/cli/pipedOutput.test.ts': ['linePiped', 'outputTags'],
  'e2e/errors/inProgressAtError.test.ts': ['moduleRead'],
  'e2e/cli/sharedValues.test.ts': ['valueLeftOut'],
  'e2e/values/why.test.ts': ['variablesRecorded', 'valueFile', 'spot', 'value'],
  'e2e/projects/deep.test.ts': ['packagesRecorded', 'packagePartlyRecorded', 'liveAllocation'],
  'e2e/clusters/spelledStates.test.ts': ['spelledState', 'changingData', 'messageData'],
  'e2e/cli/verdicts.test.ts': ['detailLost', 'testDefined', 'coverageCollected'],
  'e2e/backends/beneath.test.ts': ['timerSet'],
  'e2e/races/dataRaces.test.ts': ['memoryStep', 'memoryRange', 'memoryDoubt'],
  'e2e/tracer/crowds.test.ts': ['limitReached'],
  'e2e/timing/stagesAndPaths.test.ts': ['streamBridged', 'requestPath'],
  'e2e/timing/otherMachines.test.ts': ['nodeLoading', 'syncChild'],
  'e2e/lanes/callbackStyles.test.ts': ['callbackUncalled', 'callbackHolder', 'streamStage'],
  'e2e/lanes/generators.test.ts': ['generatorDriver', 'generatorClosed'],
  'e2e/hangs/locks.test.ts': [
    'webLockRequested',
    'webLockQueued',
    'webLockGranted',
    'webLockReturned',
    'webLockReleased',
    'cellTaken',
    'cellFreed',
    'cellAwaited',
  ],
  'e2e/messages/sendLines.test.ts': ['sendSite', 'sendCaller'],
  'e2e/debugger/skipFiles.test.ts': ['handlerCalled'],
  'e2e/lanes/callWords.test.ts': ['called', 'operationStarted', 'lastImportTyped', 'timerDelay'],
  'e2e/lanes/stepQueues.test.ts': ['userCodeInReaction', 'linePart'],
  'e2e/lanes/swimLanes.test.ts': ['importsRead', 'writePutOff'],
  'e2e/timing/suspended.test.ts': ['processStopped'],
  'e2e/projects/runnerProcess.test.ts': ['ticksJoined'],
  'e2e/lanes/workerEntry.test.ts': ['moduleEntry'],
  'e2e/tracer/loopWaits.test.ts': ['loopWaits'],
  'e2e/hangs/left.test.ts': [
    'thing',
    'thingStep',
    'thingsOmitted',
    'timerCleared',
    'heapSnapshot',
    'holder',
    'workStarted',
    'callbackRepeated',
    'stopSignalled',
  ],
  'e2e/timing/packageTime.test.ts': ['stallFrame', 'stallPackage', 'stallShared', 'packageSample'],
  'e2e/timing/profile.test.ts': ['tracerWork', 'loading', 'sampledFunction', 'cpuSamples', 'externalMemory'],
  'e2e/clusters/nodes.test.ts': ['annotation'],
  'e2e/clusters/instances.test.ts': ['instancesMatched', 'instance', 'departure', 'delivery', 'nodeActs', 'fieldChanged', 'deliveryText'],
  'e2e/clusters/findNodes.test.ts': ['candidate', 'visit', 'instanceLabel'],
  'e2e/simulation/innerFaults.test.ts': ['simulatedDelivery'],
  'e2e/messages/messageNames.test.ts': ['messageField'],
  'e2e/backends/serviceCommands.test.ts': ['command', 'answerHandled', 'serviceOpened', 'serviceClosed', 'commandContent'],
  'e2e/backends/packageCommands.test.ts': ['commandStack'],
  'e2e/backends/streamedResponses.test.ts': ['responseStreamed'],
  'e2e/timing/stageStates.test.ts': ['streamPiped', 'stageState'],
  'e2e/backends/outgoingCalls.test.ts': ['link', 'callBody'],
  'e2e/timing/timeFacts.test.ts': ['busyTurn', 'timerOverdue', 'handleEnded', 'callConnected'],
  'e2e/messages/asideMessages.test.ts': ['chosenField'],
  'e2e/clusters/cluster.test.ts': ['trait'],
  'e2e/simulation/faults.test.ts': ['userFile', 'simulatedNode', 'simulatedSend', 'simulatedReceive', 'fault', 'verdict'],
  'e2e/storage/version.test.ts': ['tracerVersion'],
  'e2e/projects/include.test.ts': ['pathIncluded', 'fileLoaded'],
  'integration/packages/runners.test.ts': ['testFile'],
  'e2e/backends/http2Requests.test.ts': ['callOnStream'],
  'e2e/backends/owners.test.ts': ['claim'],
  'e2e/storage/merge.test.ts': ['tlsSession'],
  'e2e/recording/watch.test.ts': ['omittedRequests'],
  'e2e/backends/handoffs.test.ts': ['handoffSent', 'handoffReceived', 'handlerReturned', 'handlerFailed', 'omittedHandlers'],
  'integration/brokers/aroundHandlers.test.ts': ['otelSpanStarted', 'callTakes'],
  'integration/packages/operations.test.ts': ['operationOpened', 'omittedOperations'],
  'integration/brokers/outcomes.test.ts': ['batchItemEnded'],
  'integration/brokers/flows.test.ts': ['handoffSettled', 'handlerExpired', 'handoffWritten'],
  'integration/packages/failedTests.test.ts': [
    'errorExpected',
    'rejection',
    'suiteFailed',
    'testReturned',
    'failedTestDefined',
    'runnerStarted',
  ],
};

const onlyInOlderTraces = ['unfinishedWrite', 'sourceHints'];

const fileOf = (program: string): string => join(corpusFolder, program);

function storedFacts(kindsByProgram: Readonly<Record<string, readonly string[]>>): readonly string[] {
  return Object.entries(kindsByProgram).flatMap(([program, kinds]) => [
    ...kinds,
    ...[...factsIn(storedPathOf(program))].filter((fact) => kinds.includes(fact.split(' ')[0])),
  ]);
}

/** Stops the program when it has recorded these facts, however long that takes. */
async function expectFacts(program: string, expected: readonly string[], options = {}) {
  const [cwd, stop] = [makeFolder(), new AbortController()];
  const request = { ...options, thresholds: noStalls, takesHeapSnapshot: false, lifeline: lifelineOf(stop.signal) };
  const ended = recordRuleProgram(program, cwd, request);
  onTestFinished(async () => {
    stop.abort();
    await ended;
    rmSync(cwd, { recursive: true, force: true });
  });
  const missing = () => {
    const facts = valueOrNull(() => factsIn([join(cwd, 'run.ctrace'), join(cwd, 'run.ctrace-run')].find(existsSync)!));
    return expected.filter((fact) => !facts?.has(fact));
  };
  await expect.poll(missing, { interval: 400 }).toEqual([]);
}

it('the tracer records the facts of programs that end, and takes no state that another method has changed for a flag', async () => {
  const files = ['flag-left-set/stateMachine.mjs', ...Object.keys(ending)].map(fileOf);
  const options = { node: process.execPath, cwd: makeFolder() };
  const facts = factsIn((await record(['--level=full', join(programs, 'inSequence.cjs'), ...files], options)).trace);
  expect(storedFacts(ending).filter((fact) => !facts.has(fact))).toEqual([]);
  expect([...facts].filter((fact) => fact.startsWith('flagLeft flag-left-set/stateMachine'))).toEqual([]);
});

it('the tracer records the facts of programs that hang', () => {
  const command = [join(programs, 'together.cjs'), ...Object.keys(hanging).map(fileOf)];
  return expectFacts('together.cjs', storedFacts(hanging), { folder: programs, command });
});

it.each(Object.entries(alone))('the tracer records in %s: %j', (program, kinds) => expectFacts(program, storedFacts({ [program]: kinds })));

it('the tracer records the facts that no rule program has', () => expectFacts('otherFacts.mjs', inOtherFacts, { folder: programs }));

it('each kind of observation has a live test', () => {
  const tested = [
    ...Object.values({ ...ending, ...hanging, ...alone }),
    inOtherFacts,
    ['processTitle'],
    ...Object.values(inOtherTests),
    onlyInOlderTraces,
  ].flat();
  expect(observationKinds.filter((kind) => !tested.includes(kind))).toEqual([]);
  expect(Object.keys(inOtherTests).filter((file) => !existsSync(join(root, 'test', file)))).toEqual([]);
});

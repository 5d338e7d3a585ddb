// The tracer records each kind of observation. The rules are judged on stored traces, which can't show that it still does.

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { lifelineOf } from '../../src/host/launch/lifeline.ts';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { valueOrNull } from '../../src/host/valueOrNull.ts';
import { observationKinds } from '../../src/model/facts/observations.ts';
import { RecordReader } from '../../src/model/wire/readRecords.ts';
import { noStalls } from '../support/anySpeed.ts';
import { recordRuleProgram } from '../support/recordRuleProgram.ts';
import { storedPathOf } from '../support/storedRuleTraces.ts';
import { makeFolder, programs, root } from './support/runs.ts';

/** Each is recorded at the same lines as in the stored trace of the program. */
const inCorpus = {
  'not-awaited/awaitedLater.ts': ['ignoredPromise'],
  'read-await-write/example.ts': ['secondAccess'],
  'context-lost/listenerAndBatch.ts': ['missingContext', 'foreignContext'],
  'context-lost/namedJob.ts': ['missingContext'],
  'context-lost/bodyParser.ts': ['storeEntered', 'storeEmpty', 'callSent', 'callAnswered'],
  'answered-twice/handlerTwice.mjs': ['handlerRepeated', 'callSent'],
  'uncaught-exception/example.ts': ['errorFrame'],
  'answered-twice/example.ts': ['secondAnswer', 'handleCreated'],
  'closed-by-peer/example.ts': ['connectionClosed', 'connectionFailed', 'callFailed'],
  'closed-by-peer/exit.ts': ['writeCutOff'],
  'close-waits/example.ts': ['serverClosing'],
  'keeps-process-open/libraryWatcher.ts': ['watchRequested', 'handlesOpen'],
  'resource-exhausted/drainedPool.ts': ['lockRequested', 'lockGranted', 'lockReleased', 'poolUsed'],
  'resource-exhausted/releasedByCallback.ts': ['lockGrantedToCallback'],
  'deadlock/nestedThen.cjs': ['jobQueued', 'jobReturned'],
  'deadlock/namedJob.ts': ['jobStarted'],
  'deadlock/ownQueue.ts': ['nestedJobQueued'],
  'resource-exhausted/skippedRelease.cjs': ['leaseRequested', 'leaseGranted', 'callbackSkipped'],
  'resource-exhausted/unreadOutput.ts': ['unreadOutput'],
  'resource-exhausted/unreadResponse.ts': ['unreadResponse', 'callRepeated'],
  'resource-exhausted/unreadFetch.ts': ['pausedResponse'],
  'never-settled/openInput.ts': ['openInput'],
  'never-settled/unansweredRequest.ts': ['unansweredRequest'],
  'never-settled/streams.mjs': ['unreadTransform', 'obstacleCleared'],
  'never-settled/stuckStreams.mjs': ['stuckWrite', 'unreadStream'],
  'never-settled/unreadPart.mjs': ['thingEmitted'],
  'late-listener/example.ts': ['lateListener'],
  'ignored-backpressure/example.ts': ['bufferOverfilled'],
  'flag-left-set/shapes.mjs': ['flagLeft', 'flagTested', 'flagChanged', 'promiseKept'],
  'out-of-memory/worker.mjs': ['workerOutOfMemory'],
  'unbounded-concurrency/queuedCalls.ts': ['callsQueued'],
  'overlapping-writes/example.ts': ['fileOpened'],
  'never-settled/fakeTimers.mjs': ['foreignTimer'],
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
  ...(process.platform === 'win32' ? [] : ['processTitle']),
];

/** By test file: the kinds that need more than a program, and whose results it asserts. */
const inOtherTests = {
  'e2e/cli/sharedValues.test.ts': ['valueLeftOut'],
  'e2e/values/why.test.ts': ['variablesRecorded', 'valueFile', 'spot', 'value'],
  'e2e/tracer/crowds.test.ts': ['limitReached'],
  'e2e/tracer/loopWaits.test.ts': ['loopWaits'],
  'e2e/left.test.ts': [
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
  'e2e/packageTime.test.ts': ['stallFrame', 'stallPackage'],
  'e2e/profile.test.ts': ['tracerWork', 'loading', 'sampledFunction', 'cpuSamples', 'externalMemory'],
  'e2e/nodes.test.ts': ['annotation'],
  'e2e/instances.test.ts': ['instancesMatched', 'instance', 'departure', 'delivery', 'nodeActs', 'fieldChanged', 'deliveryText'],
  'e2e/instanceStates.test.ts': ['userFile', 'sourceHints'],
  'e2e/innerFaults.test.ts': ['simulatedDelivery'],
  'e2e/messageNames.test.ts': ['messageField'],
  'integration/packages/services.test.ts': ['command', 'link', 'answerHandled', 'serviceOpened'],
  'e2e/whereTimeWent.test.ts': ['stallShared', 'busyTurn', 'timerOverdue', 'handleEnded', 'callConnected'],
  'e2e/asideMessages.test.ts': ['chosenField'],
  'e2e/cluster.test.ts': ['trait'],
  'e2e/faults.test.ts': ['simulatedNode', 'simulatedSend', 'simulatedReceive', 'fault', 'verdict'],
  'e2e/version.test.ts': ['tracerVersion'],
  'e2e/projects/include.test.ts': ['pathIncluded', 'fileLoaded'],
  'integration/packages/runners.test.ts': ['testFile'],
  'e2e/owners.test.ts': ['claim'],
  'e2e/merge.test.ts': ['tlsSession'],
  'e2e/watch.test.ts': ['omittedRequests'],
  'integration/packages/failedTests.test.ts': [
    'errorExpected',
    'rejection',
    'suiteFailed',
    'testReturned',
    'failedTestDefined',
    'runnerStarted',
  ],
};

type RecordVisitor = Parameters<RecordReader['read']>[1];

const onlyInOlderTraces = ['unfinishedWrite'];

/** `kind` and `kind line`, for each observation in the records. */
function factsIn(path: string | undefined) {
  const facts = new Set<string>();
  for (const { frames } of readRecordedRun(path!).threads) {
    const lines = [0];
    const records: Partial<RecordVisitor> = {
      sourceFile: (_path, sites) => lines.push(...sites.map(({ line }) => line)),
      observation: (_time, kind, site) => facts.add(observationKinds[kind]).add(`${observationKinds[kind]} ${lines[site]}`),
    };
    const [reader, visitor] = [
      new RecordReader(),
      new Proxy(records as RecordVisitor, { get: (known, name) => Reflect.get(known, name) ?? (() => {}) }),
    ];
    for (const { payload } of frames) reader.read(payload, visitor);
  }
  return facts;
}

/** Stops the program when it has recorded these facts, however long that takes. */
async function expectFacts(program: string, expected: readonly string[], options = {}) {
  const [cwd, stop] = [makeFolder(), new AbortController()];
  const ended = recordRuleProgram(program, cwd, { ...options, thresholds: noStalls, lifeline: lifelineOf(stop.signal) });
  onTestFinished(async () => {
    stop.abort();
    await ended;
    rmSync(cwd, { recursive: true, force: true });
  });
  const missing = () => {
    const facts = valueOrNull(() => factsIn([join(cwd, 'run.ctrace'), join(cwd, 'run.ctrace-run')].find(existsSync)));
    return expected.filter((fact) => !facts?.has(fact));
  };
  await expect.poll(missing, { interval: 100 }).toEqual([]);
}

it.each(Object.entries(inCorpus))('the tracer records in %s: %j', async (program, kinds) => {
  const stored = [...factsIn(storedPathOf(program))].filter((fact) => kinds.includes(fact.split(' ')[0]));
  await expectFacts(program, [...kinds, ...stored]);
});

it('the tracer records the facts that no rule program has', () => expectFacts('otherFacts.mjs', inOtherFacts, { folder: programs }));

it('a state that another method has changed is not recorded as a flag that was left', async () => {
  const cwd = makeFolder();
  await recordRuleProgram('flag-left-set/stateMachine.mjs', cwd, { thresholds: noStalls });
  expect([...factsIn(join(cwd, 'run.ctrace'))]).not.toContain('flagLeft');
});

it('each kind of observation has a live test', () => {
  const tested = [...Object.values(inCorpus), inOtherFacts, ['processTitle'], ...Object.values(inOtherTests), onlyInOlderTraces].flat();
  expect(observationKinds.filter((kind) => !tested.includes(kind))).toEqual([]);
  expect(Object.keys(inOtherTests).filter((file) => !existsSync(join(root, 'test', file)))).toEqual([]);
});

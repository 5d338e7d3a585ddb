// The programs in test/programs/rules have exactly the findings that their comments announce.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../src/analysis/findings/collectFindings.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { translateText } from '../../src/text/translate.ts';
import { nodes } from '../support/nodes.ts';
import { checkProgram, corpus, findingsOf } from '../support/ruleCorpus.ts';
import { isCausedBySlowMachine } from '../support/slowMachine.ts';
import { byEffort, isThorough, onlyThorough } from '../support/thorough.ts';
import { changesByMerging, unrelatedKinds } from '../support/unrelatedRuns.ts';
import { record } from './support/record.ts';
import { programs } from './support/runs.ts';
import { without } from './support/variants.ts';

/** `npm test` keeps the example of each rule and a silence. `npm run soak -- rules` runs them as well. */
const soakOnly = byEffort(
  [
    'answered-twice/missingReturn.ts',
    'answered-twice/streamed.ts',
    'behind-blocking-command/busyLoop.ts',
    'chatty-messages/childProcess.ts',
    'chatty-messages/realWork.ts',
    'closed-by-peer/endOfBody.ts',
    'closed-by-peer/exit.ts',
    'closed-by-peer/serverTimeout.ts',
    'context-lost/listenerAndBatch.ts',
    'context-lost/onPurpose.ts',
    'context-lost/otherFile.mjs',
    'context-lost/queues.ts',
    'continues-after-timeout/handler.ts',
    'continues-after-timeout/request.ts',
    'deadlock/contended.ts',
    'deadlock/namedJob.ts',
    'deadlock/namedJobWithRoom.ts',
    'deadlock/nestedLimit.ts',
    'deadlock/nestedThen.cjs',
    'deadlock/ownQueue.ts',
    'deadlock/ownQueueWithRoom.ts',
    'deadlock/promises.ts',
    'deadlock/reentry.ts',
    'deadlock/sleepingThread.ts',
    'deadlock/unreadPipe.ts',
    'event-loop-blocked/finiteStarvation.ts',
    'event-loop-blocked/inThreadPool.ts',
    'event-loop-blocked/largeJson.ts',
    'event-loop-blocked/lastCallback.ts',
    'event-loop-blocked/starvation.ts',
    'exited-early/backgroundTimer.ts',
    'exited-early/failedWorker.ts',
    'exited-early/forgottenReject.ts',
    'exited-early/lateListeners.ts',
    'exited-early/skippedCallback.ts',
    'exited-early/topLevel.mts',
    'exited-early/unreadTransform.ts',
    'flag-left-set/shapes.mjs',
    'ignored-backpressure/sources.mjs',
    'keeps-process-open/afterTests.ts',
    'keeps-process-open/delayedTimeout.ts',
    'keeps-process-open/firedTimeout.ts',
    'keeps-process-open/libraryWatcher.ts',
    'keeps-process-open/orderlyShutdown.ts',
    'keeps-process-open/stopped.ts',
    'late-listener/listeners.mjs',
    'message-race/ordered.ts',
    'message-race/workers.ts',
    'never-settled/chains.cjs',
    'never-settled/exitCode.ts',
    'never-settled/lateAnswer.ts',
    'never-settled/loopHangs.cjs',
    'never-settled/missedEvent.cjs',
    'never-settled/openInput.ts',
    'never-settled/quiet.ts',
    'never-settled/silenced.ts',
    'never-settled/spare.ts',
    'never-settled/stuckStreams.mjs',
    'never-settled/superseded.ts',
    'never-settled/terminatedWorker.ts',
    'never-settled/unansweredRequest.ts',
    'never-settled/unrelatedWorker.ts',
    'not-awaited/anyName.mjs',
    'not-awaited/awaitedLater.ts',
    'not-awaited/background.ts',
    'not-awaited/callbacks.mjs',
    'not-awaited/destructured.cjs',
    'not-awaited/exit.ts',
    'not-awaited/inTests.ts',
    'not-awaited/leftBehind.mjs',
    'not-awaited/resetFlags.mjs',
    'not-awaited/returned.mjs',
    'not-awaited/tooEarly.ts',
    'not-awaited/values.ts',
    'out-of-memory/abort.ts',
    'out-of-memory/child.ts',
    'out-of-memory/worker.mjs',
    'pending-promises-grow/batch.ts',
    'pending-promises-grow/producer.ts',
    'pending-promises-grow/race.ts',
    'pool-size/freeThread.ts',
    'pool-size/lookup.ts',
    'possible-deadlock/keyedLocks.ts',
    'possible-deadlock/thirdLock.ts',
    'read-await-write/anyName.mjs',
    'read-await-write/checks.ts',
    'read-await-write/duplicates.ts',
    'read-await-write/harmless.ts',
    'read-await-write/hooks.mjs',
    'read-await-write/indirect.mjs',
    'read-await-write/initialized.mjs',
    'read-await-write/limits.ts',
    'read-await-write/lostUpdates.ts',
    'read-await-write/processes.ts',
    'read-await-write/sharedState.ts',
    'read-await-write/synchronized.ts',
    'resource-exhausted/chained.ts',
    'resource-exhausted/disposableGuard.ts',
    'resource-exhausted/drainedPool.ts',
    'resource-exhausted/handedOver.ts',
    'resource-exhausted/leakedPermit.ts',
    'resource-exhausted/middleware.ts',
    'resource-exhausted/signals.ts',
    'resource-exhausted/unneededRequest.ts',
    'resource-exhausted/unreadFetch.ts',
    'resource-exhausted/unreadOutput.ts',
    'resource-exhausted/unreadResponse.ts',
    'sequential-awaits/anyName.mjs',
    'sequential-awaits/computing.ts',
    'sequential-awaits/inOrder.mjs',
    'sequential-awaits/neighbors.ts',
    'sequential-awaits/requests.mjs',
    'sequential-awaits/wrapped.ts',
    'slow-await/background.ts',
    'slow-await/heldLock.mjs',
    'unbounded-concurrency/limited.ts',
    'unbounded-concurrency/overload.ts',
    'unbounded-concurrency/queuedCalls.ts',
    'unbounded-concurrency/queuedInPool.mjs',
    'unbounded-concurrency/rateLimit.ts',
    'unbounded-concurrency/synchronousHashes.ts',
    'unhandled-rejection/crashedWorker.ts',
    'unhandled-rejection/fatal.ts',
    'unhandled-rejection/handledCause.ts',
    'unhandled-rejection/handledLate.ts',
    'unhandled-rejection/rejections.ts',
    'unhandled-rejection/withoutFrames.ts',
  ],
  [],
);

const others = byEffort(['with a gap, at level watch, without an end'] as const, unrelatedKinds);
const maxMergedRecords = byEffort(10_000, 100_000);

describe.each(nodes)('findings under Node $version', ({ path }) => {
  it.each(without(corpus, soakOnly))('%s has exactly the findings that its comments announce', async (program) => {
    const changes: string[] = [];
    const verdict = await checkProgram(program, path, isCausedBySlowMachine, (file, trace) => {
      if (trace.header.records > maxMergedRecords || !(isThorough || program.includes('/example.'))) return;
      changes.push(...changesByMerging(readRecordedRun(file), trace, others, ['first', ...onlyThorough('last')]));
    });
    expect(verdict).toMatchObject({ missed: [], unexpected: [] });
    expect(changes, 'after a merge with an unrelated run').toEqual([]);
  });

  it.each(['full', ...onlyThorough('watch')])(
    'a program that only waits has no finding at the level %s, whatever it waits for',
    async (level) => {
      const { trace, code } = await record(['--level', level, 'waits.mjs'], { node: path, cwd: join(programs, 'waiting') });
      expect([code, collectFindings(loadTrace(trace).trace).map(({ id }) => id)]).toEqual([0, []]);
    },
  );
});

it('does not say that a promise was created at the call that returned it', async () => {
  const [{ related }] = await findingsOf('never-settled/libraryChain.cjs', process.execPath);
  expect(related.map(({ location, message }) => [location.line, translateText(message)])).toEqual([[7, 'The promise was returned here']]);
});

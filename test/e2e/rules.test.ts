// The programs in test/programs/rules have exactly the findings that their comments announce.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../src/analysis/findings/collectFindings.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { nodes } from '../support/nodes.ts';
import { checkProgram, corpus } from '../support/ruleCorpus.ts';
import { isCausedBySlowMachine } from '../support/slowMachine.ts';
import { byEffort, onlyThorough } from '../support/thorough.ts';
import { record } from './support/record.ts';
import { programs } from './support/runs.ts';
import { without } from './support/variants.ts';

/** Further programs for a cause, or for a silence, that another program of the rule has too. `npm run soak -- rules` runs them as well. */
const soakOnly = byEffort(
  [
    'answered-twice/streamed.ts',
    'chatty-messages/childProcess.ts',
    'chatty-messages/realWork.ts',
    'closed-by-peer/endOfBody.ts',
    'context-lost/otherFile.mjs',
    'deadlock/namedJobWithRoom.ts',
    'deadlock/ownQueueWithRoom.ts',
    'event-loop-blocked/largeJson.ts',
    'event-loop-blocked/inThreadPool.ts',
    'keeps-process-open/delayedTimeout.ts',
    'keeps-process-open/libraryWatcher.ts',
    'never-settled/loopHangs.cjs',
    'never-settled/missedEvent.cjs',
    'never-settled/terminatedWorker.ts',
    'never-settled/unrelatedWorker.ts',
    'not-awaited/destructured.cjs',
    'not-awaited/leftBehind.mjs',
    'out-of-memory/child.ts',
    'pending-promises-grow/producer.ts',
    'pool-size/lookup.ts',
    'pool-size/freeThread.ts',
    'possible-deadlock/keyedLocks.ts',
    'read-await-write/duplicates.ts',
    'read-await-write/initialized.mjs',
    'read-await-write/limits.ts',
    'resource-exhausted/chained.ts',
    'resource-exhausted/middleware.ts',
    'resource-exhausted/unreadFetch.ts',
    'resource-exhausted/unneededRequest.ts',
    'sequential-awaits/anyName.mjs',
    'sequential-awaits/inOrder.mjs',
    'sequential-awaits/requests.mjs',
    'sequential-awaits/wrapped.ts',
    'slow-await/background.ts',
    'unbounded-concurrency/synchronousHashes.ts',
    'unhandled-rejection/crashedWorker.ts',
    'unhandled-rejection/fatal.ts',
  ],
  [],
);

describe.each(nodes)('findings under Node $version', ({ path }) => {
  it.each(without(corpus, soakOnly))('%s has exactly the findings that its comments announce', async (program) => {
    expect(await checkProgram(program, path, isCausedBySlowMachine)).toMatchObject({ missed: [], unexpected: [] });
  });

  it.each(['full', ...onlyThorough('watch')])(
    'a program that only waits has no finding at the level %s, whatever it waits for',
    async (level) => {
      const { trace, code } = await record(['--level', level, 'waits.mjs'], { node: path, cwd: join(programs, 'waiting') });
      expect([code, collectFindings(loadTrace(trace).trace).map(({ id }) => id)]).toEqual([0, []]);
    },
  );
});

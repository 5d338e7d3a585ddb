// The section Meanwhile, and the histories of shared resources. Only `npm run record` needs Postgres, Redis and their clients.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { afterAll, describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { reportHistory } from '../../../src/cli/check/historyReport.ts';
import { checkMarkdown } from '../../../src/cli/check/markdown.ts';
import { reportRun } from '../../../src/cli/summary/runReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { neverNs } from '../../support/anySpeed.ts';
import { stepOf } from '../../support/nextSteps.ts';
import { serviceFolder } from '../../support/serviceCases.ts';
import { host, type ServiceServer, startPostgres, startRedis } from '../../support/serviceServers.ts';
import { programFiles, storedRun } from '../../support/storedRuns.ts';

let servers: readonly ServiceServer[] | undefined;
afterAll(() => Promise.all(servers?.map((server) => server.stop()) ?? []));

async function prepare(cwd: string): Promise<NodeJS.ProcessEnv> {
  // A link would put the path of this repository into the trace.
  if (servers === undefined)
    cpSync(join(serviceFolder, '../../node_modules'), join(cwd, '../node_modules'), { recursive: true, dereference: true });
  servers ??= await Promise.all([startPostgres(), startRedis()]);
  return { PGHOST: host, PGPORT: String(servers[0].port), PGUSER: 'postgres', REDIS_URL: `redis://${host}:${servers[1].port}` };
}

function runOf(program: string, ...options: readonly string[]): Promise<string> {
  const files = programFiles('meanwhile', program);
  const usesServers = /from '(?:pg|ioredis)'/.test(files[program]);
  const thresholds = program === 'stall.mjs' ? {} : { stallNs: neverNs };
  return storedRun({ files, args: ['--level', 'full', ...options, program], thresholds, ...(usesServers && { prepare }) });
}

const traceOf = async (program: string, ...options: readonly string[]) => loadTrace(await runOf(program, ...options)).trace;
const withoutTimes = (text: string): string => text.replaceAll(/[\d.]+ [nµm]?s\b/g, 'T');

/** By failure: each fact with its line. */
async function factsOf(program: string, ...options: readonly string[]): Promise<Record<string, readonly string[]>> {
  const { meanwhile } = createCheckReport(await traceOf(program, ...options), null);
  return Object.fromEntries(
    meanwhile.map(({ failure, facts }) => [failure, facts.map(({ message, place }) => `${place?.line}: ${withoutTimes(message)}`)]),
  );
}

async function summaryOf(program: string): Promise<string> {
  const stream = new PassThrough({ encoding: 'utf8' });
  reportRun({ trace: await runOf(program), stillRunning: [], failure: null }, null, false, stream as never);
  return stream.read();
}

async function historyOf(program: string, line: number): Promise<readonly string[]> {
  const [{ title, steps }] = reportHistory(await traceOf(program), `${program}:${line}`).things;
  return [title, ...steps.flatMap(({ message }) => / \((?!async)(.+)\)$/.exec(withoutTimes(message))?.[1] ?? [])];
}

describe('a failure shows', () => {
  it('what two processes have both locked and written, if only the exit code has failed', async () => {
    expect(await factsOf('twoWorkers.mjs')).toEqual({
      'The program exited with code 1.': [
        expect.stringMatching(
          /^13: .* row of jobs: DELETE .* in twoWorkers 1 .*affected: 1\), and T later DELETE .* in twoWorkers 2 .*affected: 0\)\.$/,
        ),
        expect.stringMatching(/^13: .*: SELECT .*, and T later DELETE /),
        expect.stringMatching(
          /^11: .*: SELECT .*\(its lock ended with the statement, because no transaction was open\), and T later SELECT /,
        ),
      ],
    });
  });

  it('the write that a test did not wait for', async () => {
    expect((await factsOf('suite.mjs'))['Test "reads too early" failed.']).toEqual([
      '17: Concurrent calls used the same row of users: SELECT users by readName at suite.mjs:20 (rows returned: 1), and T later UPDATE users by rename at suite.mjs:17 (rows affected: 1).',
    ]);
  });

  it('a setting that was reset on another connection of the pool', async () => {
    expect((await factsOf('suite.mjs'))['Test "resets a setting" failed.']).toEqual([
      expect.stringMatching(
        /^42: timezone was set on connection (\d) .*:42, but changed again on connection \d .*:43\. Connection \1 still .*:44/,
      ),
    ]);
  });

  it('a setting that another request has left on the connection', async () => {
    expect(await factsOf('tenants.mjs')).toEqual({
      'GET /list failed.': [
        '9: SELECT pg_class by handle in GET /list at tenants.mjs:11 ran on a connection on which handle in GET /enter at tenants.mjs:9 had set app.tenant.',
      ],
    });
  });

  it('a setting, whose next step is the history of its line', async () => {
    expect(stepOf(await traceOf('tenants.mjs'))).toMatchObject({ kind: 'history', location: { line: 9 } });
  });

  it('a message that was published before its subscription', async () => {
    expect((await factsOf('suite.mjs'))['Test "subscribes too late" failed.']).toEqual([
      '50: PUBLISH by announce at suite.mjs:50 (receivers: 0) came T before Redis confirmed SUBSCRIBE by listen at suite.mjs:54 for the same channel.',
    ]);
  });

  it('the holder of the lock for which a test was waiting', async () => {
    expect((await factsOf('suite.mjs'))['Test "waits for a lock" failed.']).toEqual([
      expect.stringMatching(/^62: .* at suite.mjs:63 did not get the lock of limit\(\), which .* at suite.mjs:62 had held for T\.$/),
    ]);
  });

  it('the commit that the sender of a job had not completed', async () => {
    expect(await factsOf('earlyJob.mjs')).toEqual({
      'mail/confirm failed.': [
        '24: The message from earlyJob.mjs:24 started it before its sender POST /orders had completed COMMIT at earlyJob.mjs:26.',
      ],
    });
  });

  it('the call that has ended a stream before its writer threw', async () => {
    expect(await factsOf('endedStream.mjs')).toEqual({
      'The error from endedStream.mjs:8 was not handled.': [
        '19: Another call closed the stream from endedStream.mjs:5, which send uses at endedStream.mjs:9: end() by converse at endedStream.mjs:19, T before the error.',
      ],
    });
  });

  it('the call that has reset a field before the failing one read it', async () => {
    expect((await factsOf('fields.mjs'))['Test "sends after close" failed.']).toEqual([
      '16: Concurrent calls used this.socket: a write by close at fields.mjs:16, and T later a read by write at fields.mjs:9.',
    ]);
  });

  it('an entry that a call has overwritten while its first writer was suspended', async () => {
    expect((await factsOf('fields.mjs'))['Test "overwrites an entry" failed.']).toEqual([
      expect.stringMatching(
        /^32: Concurrent calls used sessions\[…\]: a write by requestAs at fields.mjs:32, and T later a write by another call of requestAs /,
      ),
    ]);
  });

  it('the timer that has replaced a variable between two ticks of an interval', async () => {
    expect(Object.values(await factsOf('heartbeat.mjs')).flat()).toEqual([
      expect.stringMatching(/^5: Concurrent calls used connection: a write by reconnect at heartbeat.mjs:5, and T later a read by .*:9\.$/),
    ]);
  });

  it('no field that calls have only signaled through, or have built on', async () => {
    expect(Object.keys(await factsOf('fields.mjs'))).toEqual(['Test "sends after close" failed.', 'Test "overwrites an entry" failed.']);
  });

  it('the removal of the folder of a file', async () => {
    expect(Object.values(await factsOf('folder.mjs')).flat()).toEqual([
      expect.stringMatching(/report.txt: a removal of its folder by clean at folder.mjs:6, and T later a write by save at folder.mjs:11/),
    ]);
  });

  it('the stall that covered its wait', async () => {
    expect(await factsOf('stall.mjs')).toEqual({
      'The error from stall.mjs:5 was not handled.': [
        '9: The wait at stall.mjs:5 took T, and for T of it crunch at stall.mjs:9 blocked the event loop.',
      ],
    });
  });

  it('the timer that started it while its creator was waiting', async () => {
    expect(await factsOf('earlyTimer.mjs')).toEqual({
      'The error from earlyTimer.mjs:6 was not handled.': [
        '7: The timer from earlyTimer.mjs:6 started it while boot, which had set that timer, was still waiting at earlyTimer.mjs:7.',
      ],
    });
  });

  it('an unread value that was overwritten, but no counter, if the run has values', async () => {
    expect(await factsOf('erased.mjs', '--variables')).toEqual({
      'The program exited with code 1.': [
        '9: flush at erased.mjs:9 overwrote state.unsent, which push at erased.mjs:15 had written concurrently. No recorded code read it in between.',
      ],
    });
  });
});

it('a test whose hook and requests use a row one after the other has no fact', async () => {
  const failed = collectFindings(await traceOf('suite.mjs')).map(({ name }) => name);
  expect(failed).toContain('expects too much');
  expect(await factsOf('suite.mjs')).not.toHaveProperty(['Test "expects too much" failed.']);
});

it('the summary of a run and the Markdown for agents have the section, which does not change the verdict', async () => {
  const report = createCheckReport(await traceOf('twoWorkers.mjs'), null);
  expect(await summaryOf('twoWorkers.mjs')).toMatch(
    /\nMeanwhile\n {2}The program exited with code 1\.\n {4}Concurrent calls .*\n {6}at \S+:\d+\n/,
  );
  expect(checkMarkdown(report, ['node'])).toContain('Meanwhile:\n- The program exited with code 1. Concurrent calls used');
  expect(report.verdict).toBe('passed');
});

it('the summary leaves out a stream that has nothing to do with the failure, and the JSON keeps it', async () => {
  const report = createCheckReport(await traceOf('unreadStream.mjs'), null);
  expect(report).toMatchObject({ left: [{ kind: 'stream', isUnusual: true }], meanwhile: [] });
  expect(await summaryOf('unreadStream.mjs')).not.toMatch(/left:|Meanwhile/);
});

it('a worker that was still serving when it was stopped is not said to be kept open', async () => {
  const { left } = createCheckReport(await traceOf('earlyJob.mjs'), null);
  expect(left.map(({ kind }) => kind)).toContain('handle');
  expect(await summaryOf('earlyJob.mjs')).toMatch(/^\nStopped by SIGINT(?![\s\S]*kept open)/);
});

it('a history has the outcomes of its commands', async () => {
  expect(await historyOf('twoWorkers.mjs', 11)).toEqual([
    'The table jobs',
    'rows affected: 1',
    'its lock ended with the statement, because no transaction was open',
    'its lock ended with the statement, because no transaction was open',
    'rows affected: 1',
    'rows affected: 0',
  ]);
  expect(await historyOf('suite.mjs', 50)).toEqual(['A channel of Redis', 'receivers: 0']);
  expect(await historyOf('tenants.mjs', 9)).toEqual([
    'A connection to Postgres',
    'set timezone for the rest of its connection',
    'set app.tenant for the rest of its connection',
  ]);
});

it('the history of a field has its reads and writes', async () => {
  const [{ title, steps }] = reportHistory(await traceOf('fields.mjs'), 'fields.mjs:9').things;
  expect([title, ...steps.map(({ message }) => message)]).toEqual([
    'The recorded uses of this.socket',
    'a write, in close',
    'a read, in write',
  ]);
});

it('a failure has no next step if a warning names its cause', async () => {
  const trace = await traceOf('missedEvent.mjs');
  expect([collectFindings(trace).map(({ rule }) => rule), stepOf(trace)]).toEqual([['unhandled-rejection', 'late-listener'], null]);
});

it('an error after the read of a variable that a concurrent call has yet to assign leads to a search', async () => {
  expect(stepOf(await traceOf('earlyRead.mjs'))).toEqual({ kind: 'explore' });
});

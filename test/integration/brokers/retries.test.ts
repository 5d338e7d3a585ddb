// `explore --retry` with each supported library, Postgres and Redis.

import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { launchHere } from '../../e2e/support/launchHere.ts';
import { root } from '../../e2e/support/runs.ts';
import { Brokers, hasBrokers } from '../../support/brokerServers.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

const cwd = join(root, 'test/packages/brokers/programs/retries');
const linesOf = (sentences) => sentences.map(({ message, place }) => `${place.line}: ${message}`);

describe.skipIf(!hasBrokers())('with real brokers', { timeout: 240_000 }, () => {
  const brokers = new Brokers();
  afterAll(() => brokers.stop());

  async function launch(command: readonly string[], args: readonly string[]) {
    const environments = await Promise.all([brokers.environmentWith('redis'), brokers.environmentWith('postgres')]);
    const env = { PORTS: JSON.stringify(Object.assign({}, ...environments.map(({ PORTS }) => JSON.parse(PORTS)))) };
    const out = join(makeFolder(), 'run.ctrace');
    return { out, ...(await launchHere(cwd, [...command, '--out', out, ...args], { env })) };
  }

  const search = (...args: string[]) => searchCommand('points.mjs', ...args);

  async function searchCommand(...args: string[]) {
    const { stdout, stderr } = await launch(['explore', '--retry', '--json', '--in-place'], args);
    const { jobs } = JSON.parse(stdout);
    expect(jobs, stdout + stderr).toHaveLength(1);
    return jobs[0];
  }

  it.each(['bullmq', 'bull', 'pgBoss', 'graphileWorker'])('confirms a lost response with the retry of %s', async (library) => {
    expect(linesOf((await search(library, 'adding')).story)).toEqual([
      expect.stringMatching(/^23: The job points\S* lost the response to UPDATE points, which had taken effect\.$/),
      '23: Its retry repeated UPDATE points.',
      expect.stringMatching(/^87: .*AssertionError/),
    ]);
  });

  it.each(['bullmq', 'bull'])('lets a job without retries stall in %s', async (library) => {
    expect(linesOf((await search(library, 'adding', '1')).story).slice(0, 2)).toEqual([
      expect.stringMatching(/succeeded, but its queue did not get that result/),
      '23: Its retry repeated UPDATE points and Redis SET.',
    ]);
  });

  it('disturbs a library that Jest has loaded', async () => {
    const jest = join(root, 'test/packages/runners/current/node_modules/jest/bin/jest.js');
    const config = JSON.stringify({ rootDir: cwd, transform: {}, testRegex: 'usage.jest.cjs' });
    expect(linesOf((await searchCommand('--', 'node', jest, '--config', config)).story).slice(1)).toEqual([
      '9: Its retry repeated Redis INCR.',
      expect.stringMatching(/^16: Test "meters the usage once" failed/),
    ]);
  });

  it('does not repeat a job that pg-boss never would', async () => {
    expect(await search('pgBoss', 'adding', '1')).toMatchObject({ verdict: 'not checked', reasonCode: 'onlyOnce' });
  });

  it('loses only the response to the commit of a transaction', async () => {
    expect(await search('bullmq', 'guarded')).toMatchObject({ verdict: 'no failure', injections: 2, repeats: [] });
  });

  it('loses the response to a transaction of Redis', async () => {
    expect(linesOf((await search('bullmq', 'taking')).story)[1]).toBe('43: Its retry skipped UPDATE points, unlike an undisturbed run.');
  });

  it('takes a write within WITH for an effect', async () => {
    expect(linesOf((await search('bullmq', 'inner')).story)[1]).toBe('53: Its retry repeated WITH … SELECT added.');
  });

  it.each([
    ['stored', /lost the response to SELECT add_points\(\)/],
    ['scripted', /lost the response to Redis EVAL/],
    ['beforePostgres', /got an error after a change of the file order/],
    ['beforeRedis', /got an error after a change of the file order/],
  ])('ends an attempt between its effect and its mark in the handler %s', async (handler, sentence) => {
    expect((await search('bullmq', handler)).story[0]?.message).toMatch(sentence);
  });

  it.each([
    ['a subclass of UnrecoverableError', 'givingUp', {}, { verdict: 'no failure', repeats: [] }],
    ['a back-off of -1', 'stored', { backoff: { type: 'never' } }, { verdict: 'no failure', repeats: [] }],
    ['the last start of maxStartedAttempts', 'stored', { maxStartedAttempts: 1 }, { reasonCode: 'onlyOnce' }],
  ])('does not retry after %s, as BullMQ does not', async (_, handler, settings, expected) => {
    expect(await search('bullmq', handler, '3', JSON.stringify(settings))).toMatchObject(expected);
  });

  it('does not lose a success that BullMQ would store, if no stalled job runs again', async () => {
    expect(await search('bullmq', 'swallowing', '3', '{ "maxStalledCount": 0 }')).toMatchObject({ reasonCode: 'notRetried' });
  });

  it('gives each command of a pipeline its line, and ends an attempt after all of them', async () => {
    const { repeats, undisturbed } = await searchCommand('pipeline.mjs');
    expect(linesOf(repeats)).toEqual(['10: Redis INCR', '10: Redis EXPIRE']);
    expect(undisturbed).toEqual([]);
  });

  it('gives a call of a handler with a callback its own line, and not that of the code that waits for the job', async () => {
    expect(linesOf((await searchCommand('callback.mjs')).repeats)).toEqual([expect.stringMatching(/^14: PUT/)]);
  });

  it('accuses no job whose retry has outrun its lock', async () => {
    expect(await search('bullmq', 'locked')).toMatchObject({ verdict: 'not checked', reasonCode: 'lock' });
  });

  it('knows that a job with a circular result has failed, also if the program then exits', async () => {
    const { out } = await launch(['run', '--level=full'], ['circular.mjs']);
    expect((await launchHere(cwd, ['flows', out])).stdout).toMatch(/circular\/run .* failed /);
  });

  it('says in a plain run what a retry has repeated, and that it has failed on its own row', async () => {
    const { out } = await launch(['run', '--level=full'], ['points.mjs', 'bullmq', 'poisoned']);
    const { findings } = JSON.parse((await launchHere(cwd, ['check', '--json', out])).stdout);
    const failure = findings.find(({ rule }) => rule === 'request-failed');
    expect(failure.severity).toBe('warning');
    expect(linesOf(failure.related).slice(0, 2)).toEqual([
      '47: Attempt 3 failed on the row that attempt 1 had committed with INSERT grants',
      '46: Attempt 2 repeated UPDATE points, which attempt 1 had committed',
    ]);
  });
});

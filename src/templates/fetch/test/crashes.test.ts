// However a run ends, the next one completes it. The environment variable KILLS makes the first two tests longer.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { delayed, echo, paged } from './support/origin.ts';
import {
  assertEachOnce,
  assertEachPageOnce,
  commandLine,
  planRun,
  readResults,
  serve,
  startCommand,
  startProcess,
  temporaryFile,
  until,
} from './support/runs.ts';

const isWindows = process.platform === 'win32';

for (const pages of [1, 25]) {
  test(`a run that is killed at random loses no ${pages === 1 ? 'URL' : 'page'} and stores none twice`, async (context) => {
    const kills = Number(process.env.KILLS ?? 4);
    const count = (kills * 1000) / pages;
    const { origin, out, args } = await planRun(count, paged(pages), ...(pages > 1 ? ['--follow-next'] : []));
    for (let round = 0; round < kills; round++) {
      const killAt = origin.requests + 1 + Math.random() * 800;
      const run = startCommand(...args, '--rate', '1500');
      await until(() => origin.requests >= killAt || run.child.exitCode !== null);
      assert.equal((await run.stop('SIGKILL')).code, null);
    }
    const [stored, requests] = [readResults(out).length, origin.requests];
    context.diagnostic(`${stored} results were stored by runs that were killed`);
    assert.equal((await startCommand(...args).exited).code, 0);
    assertEachPageOnce(out, count, pages);
    assert.equal(origin.requests - requests, count * pages - stored, 'nothing that was stored is requested again');
  });
}

test('after a crash, a POST is sent again only with its key or with permission', async () => {
  let isAnswering = false;
  const origin = await serve((request, response) => isAnswering && echo(request, response));
  async function crash(...options: string[]): Promise<string[]> {
    const [args, before] = [['fetch', `${origin.url}/1`, '--method=POST', '--out', temporaryFile('.db')], origin.requests];
    const run = startCommand(...args, ...options);
    await until(() => origin.requests > before);
    await run.stop('SIGKILL');
    return args;
  }
  const key = '--idempotency-header=Idempotency-Key';
  const [bare, keyed] = [await crash(), await crash(key)];
  isAnswering = true;
  for (const args of [bare, [...bare, key], keyed])
    assert.match((await startCommand(...args).exited).stderr, /may have been executed .* --resend/);
  assert.equal(origin.requests, 2);
  for (const args of [
    [...bare, '--resend'],
    [...keyed, key],
  ])
    assert.match((await startCommand(...args).exited).stderr, /has 1 result\./);
});

test('after a stop, a run with POST continues without permission', async () => {
  const { origin, out, args } = await planRun(200, delayed(20), '--method=POST');
  const run = startCommand(...args, '--rate=10');
  await until(() => origin.requests > 2);
  await run.stop('shutdown');
  await startCommand(...args).exited;
  assertEachOnce(out, 200);
  assert.equal(origin.requests, 200);
});

for (const how of ['shutdown', 'SIGTERM'] as const) {
  const skip = how === 'SIGTERM' && isWindows && 'Windows has no SIGTERM';
  test(`${how} stores the answer to every request that was sent`, { skip }, async () => {
    const { origin, out, args } = await planRun(1_000_000, delayed(50));
    const run = startCommand(...args);
    await until(() => origin.requests > 100);
    assert.equal((await run.stop(how)).code, 3);
    assertEachOnce(out, origin.requests);
  });
}

test('a stop ends a run at once while it reads its list', async () => {
  const run = startCommand('fetch', '-', '--out', temporaryFile('.db'));
  const { code, stderr } = await run.stop('shutdown');
  assert.equal(code, 3);
  assert.doesNotMatch(stderr, /in flight/);
});

/** Windows has no limit for the size of files, so SQLite gets one. */
const withSmallDisk = isWindows
  ? commandLine.toSpliced(1, 0, '--import', import.meta.resolve('./support/smallDatabase.ts'))
  : ['bash', '-c', 'ulimit -f 80; exec "$@"', '-', ...commandLine];

test('a full disk ends the run with one error, and the next run completes it', async () => {
  const { out, args } = await planRun(6000);
  const { code, stderr } = await startProcess([...withSmallDisk, ...args]).exited;
  assert.match(stderr, /Can't write .* Earlier results are safe/);
  assert.equal(code, 1);
  await startCommand(...args).exited;
  assertEachOnce(out, 6000);
});

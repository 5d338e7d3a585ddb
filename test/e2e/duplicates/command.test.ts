// What `explore --duplicate` does before and after its run: its question, its guard, its options and its exit code.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { canRunWithoutNetwork, withoutNetwork } from '../../support/withoutNetwork.ts';
import { start } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';
import { commandLine } from '../support/runs.ts';
import { makeProject } from './duplicate.ts';

const server = `import { DatabaseSync } from 'node:sqlite';
  import { setTimeout as sleep } from 'node:timers/promises';
  import { post, serve } from './serve.mjs';
  const db = new DatabaseSync('guests.db');
  db.exec('CREATE TABLE guests (mail text)');
  const url = await serve({
    async join() {
      if (db.prepare('SELECT mail FROM guests').get()) return 409;
      await sleep(5);
      db.prepare("INSERT INTO guests (mail) VALUES ('ann')").run();
    },
    ping() {},
  });\n`;

it.skipIf(process.platform === 'win32')(
  'reports on a server that is used by hand when it gets Ctrl+C, and changes only its copy',
  async () => {
    const cwd = makeProject({ 'app.mjs': `${server} console.log(url); setInterval(() => {}, 1000);` });
    const { child, ended } = start(cwd, process.execPath, [commandLine, 'explore', '--duplicate', '--json', 'app.mjs']);
    let printed = '';
    child.stderr.on('data', (text) => {
      printed += text;
    });
    const [url] = await vi.waitUntil(() => /http:\S+(?=\n)/.exec(printed), { timeout: 60_000 });
    expect((await fetch(`${url}/join`, { method: 'POST' })).status).toBe(200);
    child.kill('SIGINT');
    const { stdout, code } = await ended;
    expect(JSON.parse(stdout)).toMatchObject({ routes: [{ name: 'POST /join', verdict: 'race' }], isCanceled: true });
    expect(code).toBe(1);
    expect(existsSync(join(cwd, 'guests.db'))).toBe(false);
  },
);

it('resets the data first, and exits with 2 if no route was checked', async () => {
  const cwd = makeProject({
    'app.mjs': `${server} await import('./made.cjs'); await post(url + '/ping');`,
    'reset.cjs': "require('node:fs').writeFileSync('made.cjs', '');",
  });
  const reset = `--reset="${process.execPath}" reset.cjs`;
  const { stdout, code } = await launchHere(cwd, ['explore', '--duplicate', '--markdown', reset, 'app.mjs']);
  expect(stdout).toContain('**No route was checked.');
  expect(code).toBe(2);
});

it('counts work after a response for its route, which is never "the same", and fails on that with --fail-on doubt', async () => {
  const cwd = makeProject();
  const verdictsOf = async (route: string): Promise<unknown> => {
    const { stdout, code } = await launchHere(cwd, ['explore', '--duplicate', '--json', '--fail-on=doubt', 'laterJobs.mjs', route]);
    return [code, ...JSON.parse(stdout).routes.map(({ verdict, reasonCode }) => reasonCode ?? verdict)];
  };
  expect(await verdictsOf('racing')).toEqual([1, 'same', 'race']);
  expect(await verdictsOf('atomic')).toEqual([1, 'same', 'lateWork']);
});

it('says what it will do, and runs nothing after a no', async () => {
  const cwd = makeProject({ 'app.mjs': server });
  const { stderr, code } = await launchHere(cwd, ['explore', '--duplicate', '--ask', '--in-place', 'app.mjs'], { input: 'n\n' });
  expect(stderr).toContain('repeats real actions');
  expect(code).toBe(130);
  expect(existsSync(join(cwd, 'guests.db'))).toBe(false);
});

it.each([
  [['--duplicate', 'serve.mjs'], 'expected the command to start an HTTP server'],
  [['--duplicate', '--allow=db.example:5432', 'serve.mjs'], '--allow: expected a host without a port'],
  [['--duplicate', '--runs=5', 'serve.mjs'], "--runs can't be used with --duplicate"],
])('refuses %s', async (args, message) => {
  expect(await launchHere(makeProject(), ['explore', ...args])).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
});

it.skipIf(process.platform === 'win32')('blocks the programs that a handler starts, names them, and exits with 2', async () => {
  const cwd = makeProject({
    'app.mjs': `import { spawnSync } from 'node:child_process';
      import { post, serve } from './serve.mjs';
      const url = await serve({ pay: () => console.log('env:', spawnSync('env', ['-i', process.execPath, '-v']).error?.code) });
      await post(url + '/pay');`,
  });
  const { stdout, stderr, code } = await launchHere(cwd, ['explore', '--duplicate', 'app.mjs']);
  expect(stderr.match(/env: \w+/g)).toEqual(['env: EACCES', 'env: EACCES', 'env: EACCES']);
  expect(stdout).toContain('add --allow NAME:\n  env\n');
  expect(code).toBe(2);
});

describe.skipIf(!canRunWithoutNetwork())('in a namespace without a network', () => {
  it('refuses other hosts in a child with its own environment too, and names them', async () => {
    const cwd = makeProject({
      'app.mjs': `${server} import { execFileSync } from 'node:child_process';
        await fetch('http://pay.test').catch(() => {});
        execFileSync(process.execPath, ['child.cjs'], { env: {}, stdio: 'inherit' });`,
      'child.cjs': `for (const host of ['192.0.2.1', '192.0.2.2'])
        require('node:net').connect(25, host).on('error', ({ code }) => console.log(host, code));`,
    });
    const args = [commandLine, 'explore', '--duplicate', '--allow=192.0.2.2', 'app.mjs'];
    const { stdout, stderr } = await start(cwd, ...withoutNetwork(process.execPath, ...args)).ended;
    expect(stdout).toContain('HOST:\n  pay.test\n  192.0.2.1:25\n\n');
    // The allowed host gets as far as the system, which has no route to it.
    expect(stderr).toContain('192.0.2.1 ECONNREFUSED');
    expect(stderr).toContain('192.0.2.2 ENETUNREACH');
  });
});

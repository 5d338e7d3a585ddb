// Searches and replays of programs that use a server outside of their run.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { startFakeRedis } from '../support/fakeRedis.ts';
import { withScheduledCommand } from '../support/scheduledRuns.ts';
import { makeFolder } from '../unit/cli/commandLine.ts';
import { launchHere } from './support/launchHere.ts';

/** An API that refuses a second user while its file has one, and a program that adds a user. */
async function createProject() {
  const users = join(makeFolder({ users: '' }), 'users');
  const statuses = [];
  const server = createServer((_, response) => {
    statuses.push(readFileSync(users, 'utf8').includes('ann') ? 409 : 201);
    writeFileSync(users, 'ann');
    response.writeHead(statuses.at(-1)).end();
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${server.address().port}`;
  const cwd = makeFolder({
    'app.js': `require('node:http').request('http://${address}/users?key=hunter2', { method: 'POST', agent: false }, (response) => {
      if (response.resume().statusCode !== 201) throw new Error('The user exists');
    }).end('ann');`,
  });
  const explore = (options, input = '') => launchHere(cwd, ['explore', '--no-timeline', ...options, 'app.js'], { input });
  return { cwd, address, statuses, explore, reset: `echo nobody > "${users}"` };
}

it('a search warns of a write before its second run, and blames the data if the first order no longer passes', async () => {
  const { address, statuses, explore } = await createProject();
  const { code, stdout, stderr } = await explore(['--progress']);
  expect(stderr.split('\n')[0]).toBe(`trace-concurrency: The program writes to a real server: ${address} (HTTP, for example POST).`);
  expect(stdout).toMatch(/use --reset COMMAND.*has probably left data behind/s);
  // One run of one job, and three repetitions of the first order.
  expect([code, statuses]).toEqual([1, [201, 409, 409, 409, 409]]);
});

it.each([
  ['n\n', 130, 1],
  ['', 130, 1],
  ['y\n', 0, 2],
])('with --ask and the input %j, a search exits with %d after %d runs @variant %#', async (input, code, runs) => {
  const { address, statuses, explore, reset } = await createProject();
  const result = await explore(['--ask', '--json', '--progress', '--runs=2', '--reset', reset], input);
  const servers = [{ address, protocol: 'HTTP', effect: 'write', commands: ['POST'] }];
  expect([result.code, statuses.length]).toEqual([code, runs]);
  expect([JSON.parse(result.stderr.split('\n')[0]).servers, JSON.parse(result.stdout).servers]).toEqual([servers, servers]);
});

it('a search exits after its question although its input stays open, as in the editor', async () => {
  const { cwd } = await createProject();
  const search = spawn(process.execPath, [join(import.meta.dirname, '../../dist/cli.cjs'), 'explore', '--ask', 'app.js'], { cwd });
  onTestFinished(() => void search.kill('SIGKILL'));
  search.stdin.write('n\n');
  expect(await once(search, 'exit')).toEqual([130, null]);
});

it('--reset runs in the copy before each schedule and replay, and is not saved', async () => {
  const { cwd, address, statuses, explore, reset } = await createProject();
  await explore(['--runs=2', '--out=a.schedule.json', '--reset', `${reset} && echo > marker`]);
  const replayed = await launchHere(cwd, ['replay', 'a.schedule.json', '--reset', reset]);
  expect(replayed.stderr).toContain(`the replay did not control the data and the order of commands in ${address}.`);
  await launchHere(cwd, ['replay', 'a.schedule.json']);
  expect([statuses, existsSync(join(cwd, 'marker'))]).toEqual([[201, 201, 201, 409], false]);
  expect(readFileSync(join(cwd, 'a-passing.schedule.json'), 'utf8')).not.toContain('nobody');
});

it.each([
  [['--reset', 'echo no table && exit 3'], 'expected the reset command to exit with 0, but it ended with 3: no table'],
  [['--reset', ' '], 'expected a command'],
  [['--reset', 'exit', '--faults=all'], "can't be used with a simulated cluster"],
])('nothing runs with %j', async (options, error) => {
  const { statuses, explore } = await createProject();
  expect([await explore(options), statuses]).toMatchObject([{ code: 2, stderr: expect.stringContaining(error) }, []]);
});

it('a run names the server of its child by the dialed name, but neither its own servers nor a closed port', async () => {
  const port = await startFakeRedis();
  const cwd = makeFolder({
    'app.js': `const server = require('node:net').createServer((socket) => socket.resume()).listen(0, () =>
      require('node:child_process').fork('child.js', [server.address().port]).on('exit', () => server.close()));`,
    'child.js': `const { connect } = require('node:net');
      connect(process.argv[2], '127.0.0.1').end('own');
      connect('missing.sock').on('error', () => {});
      const redis = connect({ port: ${port}, host: 'localhost', family: 4 }).once('data', () => redis.end());
      redis.write(['*3', '$3', 'SET', '$1', 'k', '$1', 'v', ''].join('\\r\\n'));`,
  });
  await withScheduledCommand({ command: [process.execPath, 'app.js'], cwd }, async (command) => {
    expect(await command.run({ seed: 0, delays: {} }, false)).toMatchObject({ ended: 0 });
    expect(command.servers.all).toEqual([{ address: `localhost:${port}`, protocol: 'Redis', effect: 'write', commands: ['SET'] }]);
  });
});

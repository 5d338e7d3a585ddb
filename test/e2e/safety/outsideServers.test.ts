// Searches and replays of programs that use a server outside of their run.

import { spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { startFakeRedis } from '../../support/fakeRedis.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { writeFiles } from '../projects/project.ts';
import { launchHere } from '../support/launchHere.ts';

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

it('a search that may use a server blames the data if the first order no longer passes', async () => {
  const { address, statuses, explore } = await createProject();
  const { code, stdout } = await explore(['--allow', address]);
  expect(stdout).toContain(`The program writes to a real server: ${address} (HTTP, for example POST).`);
  expect(stdout).toContain(`In total, the program ran ${statuses.length} times against ${address}.`);
  expect(stdout).toMatch(/use --reset COMMAND.*probably left data behind/s);
  // One run of one job, and three repetitions of the first order.
  expect([code, statuses]).toEqual([1, [201, 409, 409, 409, 409]]);
});

it.each([
  ['y\n', 0, 2],
  ['\n', 2, 1],
  ['', 2, 1],
])('with --ask and the input %j, a search exits with %d after %d runs', async (input, code, runs) => {
  const { address, statuses, explore, reset } = await createProject();
  const result = await explore(['--ask', '--json', '--runs=2', '--reset', reset], input);
  const server = { address, protocol: 'HTTP', effect: 'write', commands: ['POST'] };
  expect([result.code, statuses.length]).toEqual([code, runs]);
  expect(JSON.parse(result.stderr.split('\n')[0])).toEqual({
    actions: [{ kind: 'server', name: address, server: { ...server, runs: 1 } }],
  });
  if (code === 0) expect(JSON.parse(result.stdout).servers).toEqual([{ ...server, runs }]);
});

it.each([
  [['explore', 'app.js'], 'add --allow'],
  [['tool', 'explore', '{"command":["app.js"]}'], 'Ask the user to start the tools with: --allow'],
  [['run', '--instances', 'auto', 'app.js'], 'add --allow'],
])('%j stops after the first write to a server on this machine, and names the option', async (args, advice) => {
  const { cwd, address, statuses } = await createProject();
  const { code, stderr } = await launchHere(cwd, args);
  expect(stderr).toContain(`${advice} ${address}\n`);
  expect([code, statuses]).toEqual([2, [201]]);
});

it('replay --times stops after the first write', async () => {
  const { cwd, statuses, explore } = await createProject();
  await explore(['--runs=1', '--out=a.schedule.json']);
  const { code } = await launchHere(cwd, ['replay', 'a-passing.schedule.json', '--times=3']);
  expect([code, statuses]).toEqual([2, [201, 409]]);
});

it.each([
  [['explore', '--runs=2', '--no-timeline', '--reset=exit 0', 'app.js'], 0],
  [['tool', '--allow=exit 0', 'explore', '{"command":["app.js"],"runs":2,"reset":"exit 0"}'], 2],
])('a reset command allows a database on this machine, unless it comes from an agent: %j', async (args, code) => {
  const cwd = makeFolder({
    'app.js': `const redis = require('node:net').connect(${await startFakeRedis()}, '127.0.0.1').once('data', () => redis.end());
      redis.write(['*3', '$3', 'SET', '$1', 'k', '$1', 'v', ''].join('\\r\\n'));`,
  });
  expect(await launchHere(cwd, args)).toMatchObject({ code, stderr: expect.stringMatching(code === 0 ? '' : /--allow 127\.0\.0\.1:/) });
});

it('the reset command of an agent does not run without consent', async () => {
  const log = join(makeFolder(), 'log');
  const input = JSON.stringify({ command: ['app.js'], reset: `echo ran > ${log}` });
  const { code, stderr } = await launchHere(makeFolder({ 'app.js': '' }), ['tool', 'explore', input]);
  expect([code, stderr, existsSync(log)]).toEqual([2, expect.stringMatching(/--allow .echo ran > /), false]);
});

it('the writes of a package’s command need consent, although it never loads user code', async () => {
  const { cwd, address, statuses } = await createProject();
  const ledger = join(makeFolder({ ledger: '' }), 'ledger');
  const seed = `require('node:fs').appendFileSync(${JSON.stringify(ledger)}, '.'); fetch('http://${address}', { method: 'POST' });`;
  writeFiles(cwd, { 'node_modules/seed/cli.js': seed, 'quiet.js': '' });
  const { code, stderr } = await launchHere(cwd, ['explore', '--', 'sh', '-c', 'node node_modules/seed/cli.js && node quiet.js']);
  expect([code, statuses, readFileSync(ledger, 'utf8')]).toEqual([2, [201], '.']);
  expect(stderr).toContain(`--allow ${ledger} --allow ${address}`);
});

it('a datagram needs consent if a server on this machine receives it', async () => {
  const server = createSocket('udp4');
  onTestFinished(() => void server.close());
  await once(server.bind(0, '127.0.0.1'), 'listening');
  const { port } = server.address();
  const cwd = makeFolder({
    'app.js': `const socket = require('node:dgram').createSocket('udp4');
      socket.send('lost', ${port}, '127.0.0.2', () => socket.send('count', ${port}, '127.0.0.1', () => socket.close()));`,
  });
  expect(await launchHere(cwd, ['explore', 'app.js'])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(`add --allow 127.0.0.1:${port}\n`),
  });
});

it('a search exits after its question although its input stays open, as in the editor', async () => {
  const { cwd } = await createProject();
  const search = spawn(process.execPath, [join(import.meta.dirname, '../../../dist/cli.cjs'), 'explore', '--ask', 'app.js'], { cwd });
  onTestFinished(() => void search.kill('SIGKILL'));
  search.stdin.write('n\n');
  expect(await once(search, 'exit')).toEqual([2, null]);
});

it('--reset runs in the copy before each schedule and replay, and is not saved', async () => {
  const { cwd, address, statuses, explore, reset } = await createProject();
  await explore(['--runs=2', '--allow', address, '--out=a.schedule.json', '--reset', `${reset} && echo > marker`]);
  const replayed = await launchHere(cwd, ['replay', 'a-passing.schedule.json', '--reset', reset]);
  expect(replayed.stderr).toContain(`the replay did not control the data and the order of commands in ${address}.`);
  await launchHere(cwd, ['replay', 'a-passing.schedule.json']);
  expect([statuses, existsSync(join(cwd, 'marker'))]).toEqual([[201, 201, 201, 409], false]);
  expect(readFileSync(join(cwd, 'a-passing.schedule.json'), 'utf8')).not.toContain('nobody');
});

it.each([
  [['--reset', 'echo no table && exit 3'], 'expected the reset command to exit with 0, but it ended with 3: no table'],
  [['--reset', ' '], 'expected a command'],
  [['--reset', 'exit', '--faults=all'], "can't be used with --faults"],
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
    expect(command.servers.all).toEqual([{ address: `localhost:${port}`, protocol: 'Redis', effect: 'write', commands: ['SET'], runs: 1 }]);
  });
});

// A simulated cluster behaves as a real one does, repeats itself, and refuses what it can't simulate.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { lockstepPrograms, printedBy, usualRules, withSession } from '../../support/simulatedRuns.ts';
import { canRunWithoutNetwork, withoutNetwork } from '../../support/withoutNetwork.ts';
import { launchHere } from '../support/launchHere.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { commandLine, makeFolder, run } from '../support/runs.ts';

const calm = { seed: 0, faults: [] };

it.each(nodes)('a program observes the same as with real sockets, children and workers, in Node.js $version', async ({ path }) => {
  const [real, simulated] = await Promise.all([
    run(path, ['observations.mjs'], { cwd: lockstepPrograms }),
    withSession(['observations.mjs'], { node: path, isInPlace: true }, (session) => session.run(calm, usualRules)),
  ]);
  expect([real.code, real.stdout]).toEqual([0, expect.stringMatching(/\nworkers: .*\n$/)]);
  expect(printedBy(simulated).split('\n')).toEqual(real.stdout.split('\n'));
});

it('time passes in a loop of immediates, a connection starts at the time of its call, and output is read when it is printed', async () => {
  const cwd = makeFolder();
  const child = 'setTimeout(() => console.log(Date.now()), 100); setTimeout(() => {}, 200)';
  const app = `const net = require('node:net'); let isDone = false;
    require('node:child_process').spawn(process.execPath, ['-e', '${child}']).stdout.on('data', (ms) => console.log(Date.now() - ms < 3));
    const server = net.createServer((socket) => socket.end()).listen(7400);
    const connect = (startMs) => net.connect(7400, '127.0.0.1', () => console.log(performance.now() - startMs > 0.5)).on('end', () => server.close()).resume();
    setTimeout(() => setTimeout(() => connect(performance.now()), 100, (isDone = true)), 2000);
    (function poll() { if (!isDone) setImmediate(poll); })();`;
  writeFileSync(join(cwd, 'app.js'), app);
  const result = await withSession(['app.js'], { cwd }, (session) => session.run(calm, usualRules));
  expect([result.failure, printedBy(result)]).toEqual([null, 'true\ntrue\n']);
});

async function exploreFiles(files: Readonly<Record<string, string>>, ...args: readonly string[]) {
  const cwd = makeFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  return launchHere(cwd, ['explore', '--faults=all', '--jobs=1', ...args]);
}

it.each([
  ["require('node:child_process').exec('sleep 1');", 'a node starts sleep, but only Node.js is simulated'],
  ["require('node:child_process').execSync('sleep 1');", 'app.js waits synchronously for sleep (app.js:1)'],
  ["require('node:cluster').fork();", 'app.js uses node:cluster (app.js:1)'],
  ["require('node:fs').watch('.');", 'app.js watches a file (app.js:1)'],
  ['setTimeout(() => {}, 1);', 'none of these faults can affect the program'],
])('%s is refused in one line', async (code, message) => {
  const { stdout, stderr, code: exitCode } = await exploreFiles({ 'app.js': code }, 'app.js');
  expect([exitCode, stdout, stderr.trim().split('\n')]).toEqual([2, '', [expect.stringContaining(message)]]);
});

it.skipIf(!canRunWithoutNetwork())('in a namespace without a network, a connection to another machine is refused in one line', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.js'), "require('node:net').connect(80, '192.0.2.1');");
  const { stdout, stderr, code } = await run(
    ...withoutNetwork(process.execPath, commandLine, 'explore', '--faults=all', '--jobs=1', 'app.js'),
    { cwd },
  );
  const message = 'app.js connects to 192.0.2.1:80, which is not simulated';
  expect([code, stdout, stderr.trim().split('\n')]).toEqual([2, '', [expect.stringContaining(message)]]);
});

it('a search gives no all-clear for a node that never ran, or for a value that never occurs', async () => {
  const files = { 'app.js': "function lead(node) { node.role = 'leader'; } lead({}); require('node:net').createServer().listen(0);" };
  const search = (...args: readonly string[]) =>
    exploreFiles(files, '--runs=2', '--expect=at most one role=Leader', '--start=node app.js', ...args);
  const [missing, unseen] = [await search('--fail-on=invariant', '--start=nod app.js'), await search()];
  expect([missing.code, missing.stderr]).toEqual([2, expect.stringMatching(/fails without any fault.*exit code 127/)]);
  expect(unseen.stdout).toContain('No node has ever had role=Leader. Its values were: leader.');
});

it.each([
  [['--faults=crsh'], 'did you mean crash?'],
  [['--faults=all', '--expect=one leader'], 'expected a form such as "at most one role=leader"'],
  [['--faults=all', '--fail-on=invariant'], '--fail-on invariant needs --expect or --invariants'],
  [['--start=node a.js'], '--start needs --duplicate, --retry, --step, or --faults'],
])('explore %j is refused', async (options, message) => {
  const { code, stderr } = await runCliHere(makeFolder(), 'explore', ...options, 'app.js');
  expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
});

it('a real server is named, and gets no connection', async () => {
  let connections = 0;
  const server = createServer(() => connections++).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as { port: number };
  const { stderr, code } = await exploreFiles(
    { 'app.js': `require('node:net').connect(${port}, '127.0.0.1').on('error', () => {});` },
    'app.js',
  );
  expect([code, stderr, connections]).toEqual([2, expect.stringContaining(`connects to 127.0.0.1:${port}, where no node listens`), 0]);
});

it('a program that does not repeat itself is refused, with the first event that differs', async () => {
  const file = JSON.stringify(join(makeFolder(), 'count'));
  const app = `const fs = require('node:fs'); fs.appendFileSync(${file}, 'x'); const socket = require('node:dgram').createSocket('udp4');
    setTimeout(() => socket.send('PING', 9, () => socket.close()), 100 * fs.statSync(${file}).size);`;
  const { stderr, code } = await exploreFiles({ 'app.js': app }, 'app.js');
  expect([code, stderr]).toEqual([
    2,
    expect.stringMatching(/differ: in one, app\.js sends PING to nobody at 1\d\d.* such as \S+count, which all runs share/),
  ]);
});

it('an npm script is a node, unless it starts several programs at once', async () => {
  const scripts = { prestart: 'node setup.js', start: 'node app.js', both: 'node app.js & node app.js & wait' };
  const files = {
    'package.json': JSON.stringify({ scripts }),
    'setup.js': "require('node:fs').writeFileSync('port', '7400');",
    'app.js': "require('node:net').createServer().listen(require('node:fs').readFileSync('port', 'utf8')).on('error', () => {});",
  };
  const single = await exploreFiles(files, '--runs=1', '--start', 'npm start');
  expect([single.code, single.stdout]).toEqual([
    0,
    expect.stringContaining('sent no message, so their behavior as a cluster was not tested'),
  ]);
  const several = await exploreFiles(files, '--runs=1', '--start', scripts.both);
  expect([several.code, several.stderr]).toEqual([2, expect.stringContaining('starts several programs at once')]);
});

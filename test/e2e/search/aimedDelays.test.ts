// Searches in small programs: at which steps they aim, and how they name the two events that decide.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findVariables } from '../../../src/cli/explore/findVariables.ts';
import { predictDuration } from '../../../src/explore/crossings.ts';
import { describeScheduleStep } from '../../../src/explore/describeStep.ts';
import { planOf } from '../../../src/explore/shrink.ts';
import { aimDelays } from '../../../src/explore/strategies.ts';
import { translateText } from '../../../src/text/translate.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { writeFiles } from '../projects/project.ts';
import { launchHere } from '../support/launchHere.ts';
import { fakeTimerFiles } from './fakeTimers.ts';

const imports = "const fs = require('node:fs'), net = require('node:net'), assert = require('node:assert');";
const harmless = Array.from({ length: 20 }, (_, at) => `setTimeout(() => fs.stat('file${at}', () => done++), ${at});`).join('\n');
const serve = (expected: string, clients: string): string => `let got = '';
  const server = net.createServer((socket) => socket.on('data', (data) => (got += data).length === 2 && socket.destroy())).unref();
  const connect = () => net.connect(server.address().port, '127.0.0.1');
  server.listen(0, '127.0.0.1', () => { ${clients} });
  process.on('exit', () => assert.equal(got, '${expected}'));`;

it.each([
  ['variable', 'a field', "const state = {}; fs.access('.', () => { state.a = 1; });\nsetTimeout(() => assert(state.a), 50);"],
  [
    'variable',
    'an array',
    "const all = []; fs.access('.', () => setTimeout(() => all.push(1)));\nsetTimeout(() => assert(all.join()), 50);",
  ],
  [
    'socket',
    'a socket',
    serve('ab', "const c = connect();\nsetTimeout(fs.access, 30, '.', () => c.write('a'));\nsetTimeout(() => c.write('b'), 50);"),
  ],
  ['server', 'a server', serve('ab', "connect().end('a');\nsetTimeout(() => connect().end('b'), 50);")],
])('aims at the %s that two of many callbacks share: %s', async (kind, _, code) => {
  const cwd = makeFolder({ 'app.cjs': `${imports} let done = 0;\n${harmless}\n${code}` });
  await withScheduledCommand({ command: [process.execPath, 'app.cjs'], cwd }, async (command) => {
    const baseline = await command.run(planOf(0, []), false);
    expect(baseline.ended, baseline.output).toBe(0);
    const aims =
      kind === 'variable'
        ? aimDelays(await findVariables(command, baseline)).slice(0, 1)
        : aimDelays(baseline).filter(({ shared }) => shared?.kind === kind);
    let output = '';
    for (const aim of aims) output ||= (await command.run(planOf(0, [aim]), false)).output;
    expect(output).toContain('AssertionError');
  });
});

it.each(['recordsOutput', 'recordsNames'])('records no variables without %s', async (option) => {
  const request = { command: [process.execPath, 'app.cjs'], cwd: makeFolder({ 'app.cjs': '' }), [option]: false };
  expect(await withScheduledCommand(request, (command) => command.recordVariables({ seed: 0, threads: [] }, []))).toBeNull();
});

function projectWith(code: string, name: string, ofPackage: string): string {
  const cwd = makeFolder({ 'app.cjs': imports + code });
  mkdirSync(join(cwd, 'node_modules', name), { recursive: true });
  writeFileSync(join(cwd, 'node_modules', name, 'index.js'), imports + ofPackage);
  return cwd;
}

it('names an accepted connection after the line that has awaited its client, or else by its number', async () => {
  const cwd = projectWith(
    `const server = net.createServer((socket) => socket.resume()).listen(0, '127.0.0.1', async () => {
      await require('client')(server.address().port);
      await Promise.all([require('client')(server.address().port)]);
      require('node:child_process').fork('node_modules/client', [server.address().port]).on('exit', () => server.close());
    });`,
    'client',
    `const send = (port, done) => net.connect(port, '127.0.0.1').end('a').on('close', done);
    module.exports = (port) => ({ then: (done) => process.nextTick(send, port, done) });
    if (require.main === module) send(process.argv[2], () => {});`,
  );
  const { schedule } = await withScheduledCommand({ command: [process.execPath, 'app.cjs'], cwd }, (command) =>
    command.run(planOf(0, []), true),
  );
  const events = schedule.threads.flatMap((thread) =>
    thread.steps.filter(({ data }) => data).map((step) => describeScheduleStep(thread, step)),
  );
  expect(events.map(({ text, place }) => [translateText(text), place?.line])).toEqual([
    ['the server receives data on the connection from connect (client/index.js:1, caused by app.cjs:2)', 2],
    ['the server receives data on the connection from connect (client/index.js:1, caused by app.cjs:3)', 3],
    ['the server receives data on connection 3 to listen (app.cjs:1)', 1],
  ]);
});

it('names the turns of fake timers after the test runner', async () => {
  const cwd = writeFiles(makeFolder(), fakeTimerFiles);
  const { schedule } = await withScheduledCommand({ command: [process.execPath, 'app.cjs'], cwd }, (command) =>
    command.run(planOf(0, []), true),
  );
  const [thread] = schedule.threads;
  const texts = thread.steps.map((step) => translateText(describeScheduleStep(thread, step).text));
  expect(texts).toContainEqual(expect.stringContaining('setImmediate of the test runner (app.cjs:3)'));
});

it.each([[undefined], ['an earlier schedule']])('a refuted failure leaves the file of --out as it was: %s', async (before) => {
  // Only the second and the third run fail.
  const counter = JSON.stringify(join(makeFolder({ count: '' }), 'count'));
  const source = `fs.appendFileSync(${counter}, '.'); const { size } = fs.statSync(${counter});
    fs.access('.', () => {});
    setTimeout(() => assert(size < 2 || size > 3), 5);`;
  const cwd = makeFolder({ 'app.cjs': imports + source, ...(before && { 'a.schedule.json': before }) });
  const options = ['--jobs=1', '--runs=2', '--out=a.schedule.json', '--allow', JSON.parse(counter)];
  const { stdout, stderr } = await launchHere(cwd, ['explore', ...options, 'app.cjs']);
  expect(stdout, stderr).toContain('Further runs did not confirm that cause.');
  expect(existsSync(join(cwd, 'a.schedule.json')) ? readFileSync(join(cwd, 'a.schedule.json'), 'utf8') : undefined).toBe(before);
});

const scheduled = (code: string, use) =>
  withScheduledCommand({ command: [process.execPath, 'app.cjs'], cwd: makeFolder({ 'app.cjs': imports + code }) }, use);

it('a doubt says that the run with variables was killed', () =>
  scheduled('setInterval(() => {}, 1);', async (command) => {
    command.replay = async () => ({ ended: 'SIGKILL' });
    await command.recordVariables({ seed: 0, threads: [] }, []);
    expect(command.limits.doubts.map((doubt) => translateText(doubt))).toEqual([expect.stringContaining('ended early (SIGKILL)')]);
  }));

it.each([
  ['', true],
  ['performance.now();', false],
  ['Date.now();', false],
])('with "%s" in the code, one crossing is enough to know the cause: %s', (reading, isKnown) =>
  scheduled(`${reading} fs.access('.', () => {}); setTimeout(() => {}, 50);`, async (command) => {
    const [usual] = (await command.run(planOf(0, []), false)).schedule.threads;
    const [done, timer] = ['completion', 'timer'].map((kind) => usual.steps.find((step) => step.kind === kind));
    const withDelay = (ms) => ({ ...usual, steps: [timer, { ...done, atMs: done.atMs + ms }].sort((a, b) => a.atMs - b.atMs) });
    const [lowMs, highMs] = [-0.02, 0.02].map((ms) => timer.atMs - done.atMs + ms);
    expect(predictDuration(withDelay(lowMs), lowMs, withDelay(highMs), highMs) === 'known').toBe(isKnown);
  }),
);

it('does not name a connection after the timer that came before its client', () => {
  const code = `const server = net.createServer((socket) => socket.resume().end(() => server.close())).listen(0, '127.0.0.1', () => {
    setTimeout(net.connect, 5, server.address().port, '127.0.0.1');
  });`;
  return scheduled(code, async (command) => {
    const [thread] = (await command.run(planOf(0, []), true)).schedule.threads;
    const texts = thread.steps.map((step) => translateText(describeScheduleStep(thread, step).text));
    expect(texts).toContain('the server receives data on connection 1 to listen (app.cjs:1)');
  });
});

// The runs of a search share one process, and none sees an earlier one.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { translateText } from '../../../src/text/translate.ts';
import { findPlainOutcomes, generateProgram, outcomesIn, writeProgram } from '../../support/orderPrograms.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { commandLine, makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';

const plan = { seed: 0, delays: {} };

/** Each run prints its process id first. */
function runThreeTimes(source: string, files: Record<string, string> = {}) {
  const cwd = makeFolder({ 'app.cjs': `console.log(process.pid);\n${source}`, ...files });
  return withScheduledCommand({ command: [process.execPath, 'app.cjs'], cwd, isInPlace: false }, async (command) => {
    const runs = [];
    while (runs.length < 3) runs.push(await command.runKeepingRunner(plan, false));
    const lines = runs.map(({ streams }) => streams.stdout.trim().split('\n'));
    return { runs, processes: new Set(lines.map(([pid]) => pid)).size, outputs: lines.map((each) => each.slice(1).join()) };
  });
}

it('undoes globals, variables, listeners, modules, timers and files, and so keeps its process', async () => {
  const source = `const fs = require('fs');
console.log(typeof added, process.env.ADDED, process.listenerCount('added'), require('./a.cjs').n++, fs.existsSync('a'), process.exitCode);
added = process.env.ADDED = 1; process.on('added', () => {}); fs.writeFileSync('a', ''); process.chdir('..'); process.exitCode = 3;
setTimeout(console.log, 1000, 'too late').unref();
import('./b.mjs').then(({ list }) => console.log(list.push(1)));`;
  const { runs, processes, outputs } = await runThreeTimes(source, { 'a.cjs': 'exports.n = 0;', 'b.mjs': 'export const list = [];' });
  expect({ processes, outputs }).toEqual({ processes: 1, outputs: Array(3).fill('undefined undefined 0 0 false undefined,1') });
  expect(runs.map(({ ended }) => ended)).toEqual([3, 3, 3]);
});

it.each([
  ['an uncaught error', "setTimeout(() => { throw new Error('a'); });", 1],
  ['process.exit', 'setTimeout(() => process.exit(4));', 4],
  ['a rejection', "Promise.reject(new Error('a'));", 1],
])('keeps its process after %s, and runs nothing that was pending', async (_, ending, code) => {
  const source = `process.on('exit', console.log); ${ending} setTimeout(console.log, 50, 'too late');`;
  const { runs, processes, outputs } = await runThreeTimes(source);
  expect({ processes, outputs, ended: runs[2].ended }).toEqual({ processes: 1, outputs: Array(3).fill(String(code)), ended: code });
});

it('runs the microtasks of a listener of exit, but not its ticks', async () => {
  const source = "process.on('exit', () => { Promise.resolve('job').then(console.log); process.nextTick(console.log, 'tick'); });";
  expect(await runThreeTimes(source)).toMatchObject({ processes: 1, outputs: ['job', 'job', 'job'] });
});

it('lets no code act after process.exit', async () => {
  const trap = join(makeFolder(), 'trap');
  const source = `try { process.exit(); } catch { require('fs').writeFileSync(${JSON.stringify(trap)}, ''); console.log('caught'); }`;
  const { outputs, runs } = await runThreeTimes(source);
  expect({ outputs, obstacle: runs[0].obstacle }).toEqual({ outputs: ['', '', ''], obstacle: ['afterExit', ''] });
  expect(existsSync(trap)).toBe(false);
});

it.each([
  ['only its callers wait', 'main().then(() => {});', true],
  ['another call waits too', 'main(); new Promise(() => {}).then(() => {});', undefined],
  ['code runs afterwards', 'let wake; new Promise((r) => { wake = r; }).then(() => {}); main().catch(() => wake());', undefined],
])('tells whether process.exit hides no deadlock if %s', async (_, start, expected) => {
  const cwd = makeFolder({ 'app.cjs': `async function main() { await new Promise(setImmediate); process.exit(); }\n${start}` });
  const run = await withScheduledCommand({ command: [process.execPath, 'app.cjs'], cwd }, (command) =>
    command.chooseKeepingProcess(0, { prefix: [], avoided: [] }),
  );
  expect(run.waitingLines).not.toEqual([]);
  expect(run.waitsOnlyForExit).toBe(expected);
});

it.each([
  ['Array.prototype.a = 1;', ['change', 'Array.prototype.a']],
  ["require('events').defaultMaxListeners = 1; //", ['change', 'events.defaultMaxListeners']],
  ['process.env = { ...process.env }; //', ['change', 'process.env']],
  ['process.stdout.write = () => true; //', ['change', 'process.stdout.write']],
  ["require('fs').writeFileSync('package.json', '{}'); //", ['change', 'package.json']],
  ["require('fs').openSync(__filename); //", ['openFile', '']],
  ["require('http'); //", ['feature', 'node:http']],
  ['new MessageChannel(); //', ['resource', 'MESSAGEPORT']],
  ["try { process.dlopen(module, 'a.node'); } catch {} //", ['addon', 'a.node']],
])('ends its process after %s', async (source, obstacle) => {
  const { runs, processes } = await runThreeTimes(source);
  expect({ processes, obstacle: runs[0].obstacle }).toEqual({ processes: 3, obstacle });
});

it('logs the same choices and steps as a new process', async () => {
  const source = `import { stat } from 'node:fs/promises';
const task = async (name) => { await stat('.'); console.log(name); await new Promise((done) => setTimeout(done, Math.random() * 9)); };
await Promise.all([task('a'), task('b')]);`;
  const order = { prefix: [], avoided: [] };
  await withScheduledCommand({ command: [process.execPath, 'app.mjs'], cwd: makeFolder({ 'app.mjs': source }) }, async (command) => {
    const fresh = await command.choose(0, order, command.newTracePath());
    await command.chooseKeepingProcess(0, order);
    const warm = await command.chooseKeepingProcess(0, order);
    const summaryOf = ({ choices, output }) => ({ output, choices: choices.map(({ pending, chosen }) => ({ pending, chosen })) });
    expect(warm.isWarm).toBe(true);
    expect(summaryOf(warm)).toEqual(summaryOf(fresh));
  });
});

it('starts again with new processes, and says so, if a run sees a state that no check has found', async () => {
  const source = `const key = Symbol.for('seen');
const hidden = Object.getPrototypeOf(''.matchAll(/a/g));
for (const name of 'abc') setTimeout(() => console.log(name, hidden[key] ?? 0));
process.on('exit', () => { hidden[key] = 1; });`;
  const report = JSON.parse((await launchHere(makeFolder({ 'app.cjs': source }), ['explore', '--all', '--json', 'app.cjs'])).stdout);
  expect(report.outcomes.map(({ output }) => output.map((line) => line.at(-1)).join(''))).toEqual(Array(6).fill('000'));
  expect(translateText(report.freshProcesses)).toContain('repeating a run gave another result');
});

it('reports a failure of a search with delays as a new process prints it', async () => {
  const source =
    "let isLoaded = false; require('fs').stat('.', () => { isLoaded = true; });\nsetTimeout(() => { if (!isLoaded) throw new Error('early'); }, 50);";
  const cwd = makeFolder({ 'app.cjs': source });
  const { failure, freshProcesses } = JSON.parse((await launchHere(cwd, ['explore', '--json', '--no-timeline', 'app.cjs'])).stdout);
  expect({ freshProcesses, output: failure.output }).toEqual({ output: expect.stringContaining(`Node.js ${process.version}`) });
  expect(JSON.parse(readFileSync(failure.file, 'utf8')).threads).toHaveLength(1);
  expect((await launchHere(cwd, ['replay', failure.file])).stderr).toContain('The same failure, in the same order');
});

it.each([1, 7, 11, 13])('finds the outcomes that plain processes have for generated program %i', async (seed) => {
  const program = generateProgram(seed);
  const cwd = makeFolder();
  writeProgram(cwd, program);
  const expected = findPlainOutcomes(cwd, program, 100);
  const report = JSON.parse((await launchHere(cwd, ['explore', '--all', '--json', '--no-timeline', '--for=10m', program.name])).stdout);
  expect({ outcomes: outcomesIn(report), doubts: report.doubts }, program.source).toEqual({ outcomes: expected, doubts: [] });
});

it('starts once if a resolver loads its preload again, and says which option keeps the process from staying', async () => {
  const again = `const path = ${JSON.stringify(join(dirname(commandLine), 'scheduler.cjs'))};\ndelete require.cache[path]; require(path);`;
  const cwd = makeFolder({ 'app.cjs': "setTimeout(console.log, 1, 'a');", 'again.cjs': again });
  const env = { NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --require ./again.cjs` };
  const { outcomes, freshProcesses } = JSON.parse((await launchHere(cwd, ['explore', '--json', '--runs=8', 'app.cjs'], { env })).stdout);
  expect(outcomes).toMatchObject([{ output: ['a'], ending: 'passed' }]);
  expect(translateText(freshProcesses)).toContain('Node.js has the option --require');
});

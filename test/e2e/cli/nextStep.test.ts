// Following the next steps of a program, from its plain run to the last one.

import { expect, it } from 'vitest';
import { writeProject } from '../projects/project.ts';
import { record, recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';

/** More than any chain of recordings. */
const maxSteps = 6;

/** The words of each step after `trace-concurrency`. The recordings have no thresholds of time, so a slow machine adds no finding. */
async function followSteps(source: string): Promise<readonly string[]> {
  const steps: string[] = [];
  for (let options: string[] = []; steps.length < maxSteps;) {
    const { cwd, trace } = await recordSource('app.mjs', source, options);
    const { next } = JSON.parse((await runCliHere(cwd, 'check', '--json', trace)).stdout);
    if (next === null) break;

    const [, subcommand, ...words] = next.command.split(' ');
    steps.push([subcommand, ...words.filter((word) => !word.includes('.ctrace'))].join(' '));
    if (subcommand !== 'run') break;
    options = words.slice(0, -1);
  }
  return steps;
}

const sleep = "import { setTimeout as sleep } from 'node:timers/promises';";

it.each([
  ['a run without a problem has no step', `${sleep} await Promise.all([sleep(1), sleep(2)]);`, []],
  [
    'a wrong result of sequential code leads to its origin',
    `${sleep} async function total() { await sleep(1); return 41; }
     const sum = await total();
     console.log(sum);
     process.exitCode = 1;`,
    ['run --variables app.mjs', 'why --output 41'],
  ],
  [
    'a wrong result of concurrent calls leads to a search',
    `${sleep} async function step(ms) { await sleep(ms); }
     await Promise.all([step(1), step(2)]);
     process.exitCode = 1;`,
    ['explore app.mjs'],
  ],
  [
    'a deadlock is its own answer',
    `${sleep} async function load() { await sleep(1); await loading; }
     const loading = load();
     await loading;`,
    [],
  ],
])('%s', async (_, source, steps) => expect(await followSteps(source)).toEqual(steps));

it('the steps of a cluster keep what the earlier ones have added, and end', async () => {
  const steps =
    await followSteps(`class Peer { role = 'idle'; take(n) { this.role = 'busy'; if (n < 2) for (const peer of peers) setTimeout(() => peer.take(n + 1)); } }
    const peers = [new Peer(), new Peer()];
    peers[0].take(0);`);
  expect(steps[0]).toBe('run --instances auto app.mjs');
  expect(new Set(steps).size).toBe(steps.length);
  expect(steps.length).toBeLessThan(maxSteps);
});

it('a wrong result of concurrent calls into a package leads to the write in that package', async () => {
  const cwd = writeProject({
    'node_modules/log/index.js': `let buffer = '';
      exports.push = async (text) => { buffer += text; };
      exports.flush = async () => { const sent = buffer; await new Promise((wake) => setImmediate(wake));
        buffer = ''; return sent; };
      exports.rest = () => buffer;`,
    'app.mjs': `import log from 'log';
      async function flush() { await log.flush(); }
      async function push() { await null; await log.push('b'); }
      await log.push('a');
      await Promise.all([flush(), push()]);
      if (log.rest() !== 'b') process.exitCode = 1;`,
  });
  const stepAfter = async (...options: readonly string[]) => {
    const { trace } = await record([...options, 'app.mjs'], { node: process.execPath, cwd });
    return JSON.parse((await runCliHere(cwd, 'check', '--json', trace)).stdout).next.command;
  };
  expect(await stepAfter()).toBe('trace-concurrency run --deep app.mjs');
  expect(await stepAfter('--deep')).toMatch(/^trace-concurrency why .*log\/index.js:4/);
});

it('the tool for agents ends with the same step', async () => {
  const cwd = writeProject({ 'app.mjs': 'process.exitCode = 1;' });
  const { stdout } = await runCliHere(cwd, 'tool', 'record', JSON.stringify({ command: ['app.mjs'] }));
  expect(stdout).toMatch(/Next step:\s+`trace-concurrency run --variables .*app.mjs`/);
});

it('a search in which every order fails ends with the command that records values', async () => {
  const cwd = writeProject({ 'app.mjs': 'process.exitCode = 1;' });
  const { stdout } = await runCliHere(cwd, 'explore', '--runs', '2', 'app.mjs', 'first');
  expect(stdout).toMatch(/Record its values:\s+trace-concurrency run --variables app.mjs first\n/);
});

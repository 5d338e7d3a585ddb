// `explore --all` claims all orders only if it knows each function of Node.js that the program has called.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { functionOwners, hiddenOwners } from '../../../src/scheduler/accesses/nodeFunctions.ts';
import { translateText } from '../../../src/text/translate.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';

async function exploreAll(source: string, ...options: string[]) {
  const cwd = makeFolder({ 'app.mjs': source });
  const { stdout, code } = await launchHere(cwd, ['explore', '--all', '--json', '--no-timeline', '--for=10m', ...options, 'app.mjs']);
  const report = JSON.parse(stdout);
  return { cwd, code, report, doubts: report.doubts.map((doubt) => translateText(doubt)) };
}

it('each function of fs, the timers, streams, node:test, os, process and v8 is classified', () => {
  const table = new URL('../../../src/scheduler/accesses/nodeFunctions.ts', import.meta.url);
  const cwd = makeFolder({
    'list.mjs': `import { writeFileSync } from 'node:fs';
      import { open } from 'node:fs/promises';
      import { test } from 'node:test';
      import { functionOwners, hiddenOwners, listFunctionsExcept } from '${table}';
      test(async (t) => {
        await using filehandle = await open('list.mjs');
        const instances = { filehandle, t, timeout: setTimeout(() => {}) };
        const find = (label, { module, path = [] }) =>
          module ? path.reduce((holder, key) => holder[key], process.getBuiltinModule('node:' + module)) : Object.getPrototypeOf(instances[label]);
        const owners = Object.entries({ ...functionOwners, ...hiddenOwners });
        writeFileSync('names.json', JSON.stringify(owners.map(([label, owner]) => [label, listFunctionsExcept(find(label, owner), [])])));
      });`,
  });
  execFileSync(process.execPath, ['--no-warnings', 'list.mjs'], { cwd });
  const unclassified = JSON.parse(readFileSync(join(cwd, 'names.json'), 'utf8')).flatMap(([label, names]) => {
    const { modelled, harmless, unknown } = { ...functionOwners, ...hiddenOwners }[label];
    const classified = [modelled, harmless, unknown].join(' ').split(/\s+/);
    expect(names, label).not.toEqual([]);
    return names.filter((name) => !classified.includes(name)).map((name) => `${label}.${name}`);
  });
  expect(unclassified).toEqual([]);
});

it('names the unknown functions that the program calls, however it reaches them', async () => {
  const { report, doubts } =
    await exploreAll(`import { statfs } from 'node:fs/promises'; import os from 'node:os'; import { GCProfiler } from 'node:v8';
await statfs('.');
[0].map(process.memoryUsage);
new GCProfiler();
setTimeout(os.freemem);`);
  const names = 'fs.promises.statfs (app.mjs:2), os.freemem (app.mjs:5), process.memoryUsage (app.mjs:3), v8.GCProfiler (app.mjs:4).';
  expect({ isComplete: report.isComplete, doubts }).toEqual({ isComplete: false, doubts: [expect.stringContaining(names)] });
});

const inTest = (body: string, options = '{ timeout: 300 }') => `import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
test('a', ${options}, async (t) => { ${body} });`;

it.each([
  ['its sleeps add up to its timeout', inTest('await sleep(200); await sleep(100);'), 'test timed out after 300ms'],
  ['a random sleep can reach its timeout', inTest('await sleep(Math.random() * 330);'), 'test timed out after 300ms'],
  ['it waits for nothing', inTest('await new Promise(() => {});'), 'test timed out after 300ms'],
  [
    'waitFor gives up before its condition holds',
    inTest('let isUp = false; sleep(500).then(() => { isUp = true; }); await t.waitFor(() => t.assert.ok(isUp), { timeout: 90 });', '{}'),
    'waitFor() timed out',
  ],
])('fails a test if %s, and replays that', async (_, source, error) => {
  const { cwd, code, report } = await exploreAll(source);
  expect([code, report.failure?.error]).toEqual([1, expect.stringContaining(error)]);
  expect((await launchHere(cwd, ['replay', report.file])).stderr).toContain('The same failure, in the same order');
});

it.each([
  ['its sleeps overlap', inTest('await Promise.all([sleep(200), sleep(190)]); await sleep(50);')],
  ['it does not wait for its long sleep', inTest('await Promise.race([sleep(10), sleep(900)]);')],
  [
    'waitFor sees its condition in time',
    inTest('let isUp = false; sleep(20).then(() => { isUp = true; }); await t.waitFor(() => t.assert.ok(isUp), { timeout: 90 });', '{}'),
  ],
])('passes a test in all orders if %s', async (_, source) => {
  expect(await exploreAll(source)).toMatchObject({ code: 0, doubts: [] });
});

it.each([
  ['chance', 'await sleep(Math.random() * 10);'],
  ['a clock', 'await sleep(Date.now() % 10);'],
])('does not claim all orders if %s decides how long a test with a timeout sleeps', async (_, body) => {
  expect(await exploreAll(inTest(body))).toMatchObject({
    code: 0,
    doubts: [expect.stringMatching(/how long its sleeps can take: app.mjs:3/)],
  });
});

it.each([[['--all']], [[]]])('explore %j stops a first run that spins, and says that nothing was checked', async (mode) => {
  const cwd = makeFolder({ 'app.mjs': 'for (;;);' });
  const { stdout, code } = await launchHere(cwd, ['explore', ...mode, '--for=100ms', 'app.mjs']);
  expect({ code, stdout }).toEqual({ code: 2, stdout: expect.stringMatching(/^Nothing was checked.*a run was stopped/s) });
});

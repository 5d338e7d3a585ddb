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

it('each function of the modules and classes in the table is classified', () => {
  const table = new URL('../../../src/scheduler/accesses/nodeFunctions.ts', import.meta.url);
  const cwd = makeFolder({
    'list.mjs': `import { writeFileSync } from 'node:fs';
      import { open } from 'node:fs/promises';
      import { test } from 'node:test';
      import { functionOwners, hiddenOwners, listFunctionsExcept } from '${table}';
      test(async (t) => {
        await using filehandle = await open('list.mjs');
        const instances = { filehandle, t, timeout: setTimeout(() => {}), weakRef: new WeakRef(t), finalizationRegistry: new FinalizationRegistry(Boolean) };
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
  [
    'a sleep overtakes a shorter timer, and then needs another one',
    inTest('let isReady = false; setTimeout(() => { isReady = true; }); await sleep(160); if (!isReady) await sleep(160);'),
    'test timed out after 300ms',
  ],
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

it('does not claim all orders if a timeout depends on which of two sleeps the test waits for', async () => {
  const { doubts } = await exploreAll(inTest('sleep(250); await sleep(10); await sleep(100);'));
  expect(doubts).toEqual([expect.stringMatching(/whether a test reaches its timeout.*app.mjs:3/)]);
});

const inFolder = (code: string) => `import fs from 'node:fs/promises'; import { join } from 'node:path';
const folder = await fs.mkdtemp('run-');
${code}
await fs.rm(folder, { recursive: true });`;

it.each([
  ['sorts the name of mkdtemp', "[folder, 'run-m'].sort();", 'temporary folder'],
  ['sorts a list with that name', "const all = ['run-m']; all.push(folder); all.sort();", 'temporary folder'],
  ['lists the folder around that name', "await fs.readdir('.');", 'temporary folder'],
  ['computes with its process id', 'console.log(process.pid % 3);', 'id of a process'],
  ['reads when it has started', 'console.log(performance.timeOrigin % 3 > 1);', 'reads a clock'],
  ['makes a key', "(await import('node:crypto')).createECDH('secp256k1').generateKeys();", 'crypto.createECDH'],
  ['asks the garbage collector', 'new WeakRef({}).deref();', 'weakRef.deref'],
])('does not claim all orders if the program %s', async (_, code, doubt) => {
  const { doubts } = await exploreAll(inFolder(code));
  expect(doubts).toContainEqual(expect.stringMatching(new RegExp(`${doubt}.*app.mjs:3`)));
});

it('claims all orders if a temporary name and the process id are only printed, or used as paths', async () => {
  const code = "await fs.writeFile(join(folder, process.pid + '.log'), ''); console.log(process.pid, folder);";
  expect(await exploreAll(inFolder(code))).toMatchObject({ code: 0, doubts: [] });
});

it.each([[['--all']], [[]]])('explore %j stops a first run that spins, and says that nothing was checked', async (mode) => {
  const cwd = makeFolder({ 'app.mjs': 'for (;;);' });
  const { stdout, code } = await launchHere(cwd, ['explore', ...mode, '--for=100ms', 'app.mjs']);
  expect({ code, stdout }).toEqual({ code: 2, stdout: expect.stringMatching(/^Nothing was checked.*a run was stopped/s) });
});

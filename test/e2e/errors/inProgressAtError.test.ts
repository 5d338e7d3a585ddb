// An error says what else was in progress on the same file, or in the same `Promise.all`.

import { expect, it } from 'vitest';
import { recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';

const write = "import fs from 'node:fs';\nconst file = fs.openSync(name(), 'w'); fs.writeSync(file, '[');\n";
const members = `async function slow() {
  await new Promise((wake) => setTimeout(wake, 1e6).unref()); }
  async function fail() { await null; throw new Error('no'); }\n`;
const ofAll = ['2: slow was still in progress when its Promise.all was rejected'];

it.each([
  [
    'an import',
    `${write}function name() { return 'a.mjs'; } await import('./a.mjs');`,
    ['2: a.mjs was read before this write of it had ended'],
  ],
  [
    'a read',
    `${write}function name() { return 'a.txt'; } JSON.parse(await fs.promises.readFile(name()));`,
    ['2: a.txt was read before this write of it had ended'],
  ],
  ['a read after the write', `${write}function name() { return 'a.txt'; } fs.closeSync(file); JSON.parse(fs.readFileSync(name()));`, []],
  ['a member', `${members}async function main() { await Promise.all([slow(), fail()]); } main();`, ofAll],
  [
    'a later step',
    `${members}async function main() { try { await Promise.all([slow(), fail()]); } catch {} await 0; null.a; } main();`,
    [],
  ],
  ['a test', `${members}import test from 'node:test'; test('t', async () => { await Promise.all([slow(), fail()]); });`, ofAll],
])('relates the error of %s', async (_title, source, expected) => {
  const { cwd, trace } = await recordSource('main.mjs', source);
  const [{ related }] = JSON.parse((await runCliHere(cwd, 'check', '--json', trace)).stdout).findings;
  const lines = related.map(({ place, message }) => `${place.line}: ${message}`);
  expect(lines.filter((line) => /was read before|Promise.all was/.test(line))).toEqual(expected);
});

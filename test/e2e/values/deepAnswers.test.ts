// With `--deep`, an answer of `why` stays about the user's calls and lines.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { lazily } from '../support/inTurn.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';

const store = `const data = new Map();
exports.get = async (key) => { await null; return data.get(key); };
exports.set = async (key, value) => { await null; data.set(key, value); };
exports.add = async (key, amount) => exports.set(key, (await exports.get(key)) + amount);
exports.next = async (count) => count + 1;`;

const main = `const store = require('store');
async function deposit(amount) {
  const balance = await store.get('bank');
  await store.set('bank', balance + amount);
}
async function main() {
  await store.set('bank', 100);
  await Promise.all([deposit(10), deposit(20)]);
  console.log('bank', await store.get('bank'));
  await store.set('shop', 100);
  await Promise.all([store.add('shop', 1), store.add('shop', 2)]);
  console.log('shop', await store.get('shop'));
}
async function count() {
  let sum = 0;
  for (let pass = 0; pass < 300; pass++) sum = await store.next(sum);
  console.log('sum', sum);
}
main().then(count);`;

const recorded = lazily(async () => {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/store'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/store/index.js'), store);
  writeFileSync(join(cwd, 'main.cjs'), main);
  return { cwd, ...(await record(['--deep', 'main.cjs'], { cwd, node: process.execPath })) };
});

async function why(output) {
  const { cwd, trace } = await recorded();
  return (await runCliHere(cwd, 'why', trace, '--output', output)).stdout;
}

it("draws a race through a package on the lanes of the user's two calls", async () => {
  expect(await why('bank')).toMatch(/^ +deposit\(10\) +deposit\(20\)$/m);
});

it('keeps the lanes of a package if one call of the user has started both sides', async () => {
  expect(await why('shop')).toMatch(/^ +add\('shop', 1\) +add\('shop', 2\)$/m);
});

it('starts with the origin of the value in question, also if that is in a package', async () => {
  expect(await why('sum')).toMatch(/^ 1\. sum was 300 .* computed at store/m);
});

// A test that passes unless the disk is slow. It runs under node:test, Vitest, Jest and Mocha.
import assert from 'node:assert';
import { test } from 'node:test';
import { openAccount } from './bank.ts';

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const it = (Reflect.get(globalThis, 'it') ?? test) as typeof test;

it('starts empty', async () => {
  assert.strictEqual(await (await openAccount('empty.txt')).balance(), 0);
});

it('keeps both deposits', async () => {
  const account = await openAccount('account.txt');
  await Promise.all([account.deposit(1), sleep(30).then(() => account.deposit(2))]);
  assert.strictEqual(await account.balance(), 3);
});

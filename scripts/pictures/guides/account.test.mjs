// The test of the guide "What changed between two runs?". It fails if `CHECK_MS`, the time of a withdrawal, is longer than a deposit.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

async function deposit(account, amount) {
  await sleep(100);
  account.balance += amount;
}

async function withdraw(account, amount) {
  const { balance } = account;
  await sleep(Number(process.env.CHECK_MS ?? 10));
  account.balance = balance - amount;
}

test('keeps both updates', async () => {
  const account = { balance: 100 };
  await Promise.all([deposit(account, 50), withdraw(account, 30)]);
  assert.equal(account.balance, 120);
});

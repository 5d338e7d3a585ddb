// A flaky test: if the disk is slow, the two deposits overlap and one is lost.

import assert from 'node:assert';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { deposit } from './bank.js';

test('adds two deposits', async () => {
  writeFileSync('account.txt', '0');
  const first = deposit('account.txt', 1);
  await setTimeout(20);
  await Promise.all([first, deposit('account.txt', 2)]);
  assert.strictEqual(readFileSync('account.txt', 'utf8'), '3');
});

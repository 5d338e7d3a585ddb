// Tests of the clock that jumps to the next timer when nothing else happens.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { useFakeClock } from './fakeClock.ts';

const realTimeout = setTimeout;

test('timers fire in their order at their time, unless they are cleared, refreshed or aborted', async (t) => {
  useFakeClock(t);
  const startMs = performance.now();
  const log: string[] = [];
  const note = (text: string) => log.push(`${text} ${performance.now() - startMs}`);
  const interval = setInterval(note, 40_000, 'interval');
  const refreshed = setTimeout(note, 60_000, 'refreshed');
  clearTimeout(setTimeout(note, 1, 'cleared'));
  await sleep(50_000);
  refreshed.refresh();
  await sleep(50_000);
  clearInterval(interval);
  await sleep(50_000);
  assert.deepEqual(log, ['interval 40000', 'interval 80000', 'refreshed 110000']);
  await assert.rejects(sleep(1, undefined, { signal: AbortSignal.abort() }), { name: 'AbortError' });
});

test('it stands still while a file is read', async (t) => {
  useFakeClock(t);
  const startMs = performance.now();
  setInterval(() => {}, 1);
  for (let count = 0; count < 20; count++) await readFile(import.meta.filename);
  assert.equal(performance.now(), startMs);
});

test('it ends with its test', () => assert.equal(setTimeout, realTimeout));

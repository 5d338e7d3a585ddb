// Promises that timers of one duration fire in order, and that clear, refresh and intervals work at any moment.
import assert from 'node:assert/strict';
import { stat } from 'node:fs';
import { check, inOrder, never, range } from './parts/checks.mjs';

const fifo = inOrder('timers of one duration', range(20));
for (const index of range(20)) setTimeout(fifo, 10, index);

const coerced = inOrder('durations below 1 ms are 1 ms', range(4));
for (const [index, duration] of [1, 0, undefined, 0.5].entries()) setTimeout(coerced, duration, index);

// The reverse is no promise: the process can be interrupted between two calls of setTimeout.
const ascending = inOrder('a shorter timer that was started earlier', [3, 7, 21, 45]);
for (const duration of [3, 7, 21, 45]) setTimeout(ascending, duration, duration);

const acrossCallbacks = inOrder('timers of one duration that different callbacks start', range(5));
let started = 0;
for (const _ of range(5)) stat(import.meta.filename, () => setTimeout(acrossCallbacks, 12, started++));

clearTimeout(setTimeout(never('a cleared timer fired'), 1));
clearTimeout(+setTimeout(never('a timer that was cleared by its id fired'), 2));
setTimeout(() => clearTimeout(due), 5);
const due = setTimeout(never('a timer fired that was cleared when it was due'), 5);

const refreshed = inOrder('refresh moves a timer behind the others of its duration', ['second', 'first']);
const first = setTimeout(refreshed, 15, 'first');
setTimeout(refreshed, 15, 'second');
first.refresh();

const again = inOrder('refresh restarts a timer that has fired', [1, 2]);
let firings = 0;
const restarted = setTimeout(() => {
  again(++firings);
  if (firings === 1) setImmediate(() => restarted.refresh());
}, 4);

const turns = inOrder('intervals of one duration take turns, until they are cleared', [...'ababab']);
for (const name of 'ab') {
  let count = 0;
  const interval = setInterval(() => {
    turns(name);
    if (++count === 3) clearInterval(interval);
  }, 6);
}

check('a file callback can clear a timer that has not fired', async () => {
  let isCleared = false;
  const timer = setTimeout(() => assert.ok(!isCleared), 2);
  await new Promise((resolve) => stat(import.meta.filename, resolve));
  clearTimeout(timer);
  isCleared = true;
});

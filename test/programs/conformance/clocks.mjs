// Promises that no timer is early by any clock, that clocks don't go back, and that they advance while JavaScript runs.
import assert from 'node:assert/strict';
import { stat } from 'node:fs/promises';
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import { check, range } from './parts/checks.mjs';

// The event loop counts whole milliseconds, on a clock that can lag by another one.
const slackMs = 2;
const clocks = {
  'Date.now': () => Date.now(),
  'new Date': () => new Date().getTime(),
  'performance.now': () => performance.now(),
  'process.hrtime': () => process.hrtime().reduce((seconds, nanoseconds) => seconds * 1e3 + nanoseconds / 1e6),
  'process.hrtime.bigint': () => Number(process.hrtime.bigint()) / 1e6,
  'process.uptime': () => process.uptime() * 1e3,
};

function assertElapsed(elapsedMs, expectedMs) {
  assert.ok(elapsedMs >= expectedMs - slackMs, `${elapsedMs} ms have passed, expected ${expectedMs}`);
}

for (const [name, now] of Object.entries(clocks)) {
  check(`no timer is early by ${name}`, async () => {
    for (const duration of [5, 30, 11]) {
      await stat(import.meta.filename);
      const start = now();
      await sleep(duration);
      assertElapsed(now() - start, duration);
    }
  });

  check(`${name} doesn't go back`, async () => {
    for (const wait of [setImmediate, () => sleep(1), () => stat(import.meta.filename)]) {
      const start = now();
      await wait();
      assert.ok(now() >= start);
    }
  });

  check(`a refreshed timer starts again by ${name}`, async () => {
    let fired;
    const timer = setTimeout(() => fired?.(), 25);
    await sleep(10);
    const start = now();
    await new Promise((resolve) => {
      fired = resolve;
      timer.refresh();
    });
    assertElapsed(now() - start, 25);
  });

  check(`${name} advances in a busy loop, and a timer starts after it`, async () => {
    await setImmediate();
    const start = now();
    while (now() < start + 4);
    await sleep(8);
    assertElapsed(now() - start, 12);
  });
}

check('an interval is never early', async () => {
  const start = performance.now();
  let fired;
  const interval = setInterval(() => fired(), 10);
  for (const index of range(4)) {
    await new Promise((resolve) => (fired = resolve));
    assertElapsed(performance.now() - start, 10 * (index + 1));
  }
  clearInterval(interval);
});

check('time passes in Atomics.wait', () => {
  const start = performance.now();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 8);
  assertElapsed(performance.now() - start, 8);
});

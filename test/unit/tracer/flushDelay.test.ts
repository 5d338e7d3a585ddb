// How long the flush timer waits at level `watch`.

import { createHook } from 'node:async_hooks';
import { afterAll, expect, it, vi } from 'vitest';
import type { Recorder } from '../../../src/tracer/recording/recorder.ts';

// Before the import, which captures it.
const waitAsync = vi.spyOn(Atomics, 'waitAsync');
const { startFlushTimer } = await import('../../../src/tracer/recording/flushTimer.ts');
afterAll(() => waitAsync.mockRestore());

/** Starts the timer of a thread that was last active at time 0, and waits for its first run. */
async function idleThread(pollDelayMs?: number): Promise<Recorder> {
  const parts = { clock: { time: 0 }, hasFullDetail: false, bufferBytes: 0, hasUnwritten: false, suspendBuffering: vi.fn() };
  const recorder = { ...parts, withoutRecording: (body: () => unknown) => body() } as unknown as Recorder;
  waitAsync.mockClear();
  // Only once, because the timers of all tests share their memory.
  const delays = [pollDelayMs];
  startFlushTimer(recorder, { afterActivity: () => false, notePoll() {}, pollDelayMs: () => delays.pop(), hasProgramHooks: () => false });
  await vi.waitUntil(() => parts.suspendBuffering.mock.calls.length > 0, { timeout: 10_000 });
  return recorder;
}

it.each([
  [100, 101],
  [1000, 14],
])('after a pause of %d ms, the flush timer waits %d ms', async (pauseMs, waitMs) => {
  const recorder = await idleThread();
  recorder.clock.time = pauseMs * 1e6;
  recorder.requestFlush();
  expect(waitAsync.mock.lastCall?.[3]).toBe(waitMs);
});

it.each([
  [0, 101],
  [5000, 3232],
])('while a pending command allows a pause of %d ms, the flush timer waits %d ms', async (allowedMs, waitMs) => {
  await idleThread(allowedMs);
  expect(waitAsync.mock.calls.map((call) => call[3])).toContain(waitMs);
});

it('activity ends a long pause of the flush timer', async () => {
  const recorder = await idleThread(60_000);
  const pause = waitAsync.mock.results.at(-1)!.value.value;
  recorder.requestFlush();
  expect(waitAsync.mock.lastCall?.[3]).toBe(101);
  expect(await pause).toBe('ok');
});

it('an urgent flush, as for a closer look, ends the wait of the flush timer', async () => {
  const recorder = await idleThread();
  recorder.requestFlush(true);
  expect(await waitAsync.mock.results.at(-1)!.value.value).toBe('ok');
});

it('if the program has async hooks, the flush timer pauses with its timeout, and they see no new resource', async () => {
  const recorder = { clock: { time: 0 }, hasFullDetail: false, hasUnwritten: false, suspendBuffering() {} } as unknown as Recorder;
  const [flushed, polled] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const delays = [60_000, 0];
  let flushes = 0;
  waitAsync.mockClear();
  const startMs = performance.now();
  const timeout = startFlushTimer(recorder, {
    afterActivity() {
      if (++flushes === 2) flushed.resolve();
      return false;
    },
    notePoll: () => polled.resolve(),
    pollDelayMs: () => delays.pop(),
    hasProgramHooks: () => true,
  });
  const seen: object[] = [];
  const hook = createHook({ init: (_id, _type, _trigger, resource) => void seen.push(resource) }).enable();
  await polled.promise;
  expect(performance.now() - startMs).toBeGreaterThan(90);
  // This must end the second pause, which outlasts the test.
  recorder.requestFlush();
  await flushed.promise;
  hook.disable();
  expect([seen.includes(timeout), timeout.hasRef(), waitAsync.mock.calls.length]).toEqual([false, false, 0]);
});

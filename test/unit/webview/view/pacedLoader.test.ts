// When the story of a trace is loaded again.

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createPacedLoader } from '../../../../webview/state/pacedLoader.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('loads the story of a live trace at most every 400 ms, and immediately when the trace is complete', async () => {
  const loadedAt: number[] = [];
  const startMs = performance.now();
  const changed = createPacedLoader(
    async () => {
      loadedAt.push(performance.now() - startMs);
      return [];
    },
    () => undefined,
    (error) => expect(error).toBeUndefined(),
  );
  for (let change = 0; change < 10; change++) {
    changed(true);
    await vi.advanceTimersByTimeAsync(100);
  }
  changed(false);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(loadedAt).toEqual([0, 400, 800, 1000]);
});

it('loads it again after the pause if the trace changed while it was loading', async () => {
  const load = vi.fn(() => new Promise<readonly never[]>((resolve) => setTimeout(() => resolve([]), 100)));
  const changed = createPacedLoader(
    load,
    () => undefined,
    () => undefined,
  );
  changed(true);
  await vi.advanceTimersByTimeAsync(50);
  changed(true);
  await vi.advanceTimersByTimeAsync(400);
  expect(load).toHaveBeenCalledTimes(1);
  await vi.advanceTimersByTimeAsync(100);
  expect(load).toHaveBeenCalledTimes(2);
});

// A live view while the debugger lets the program run.

import { expect, it, onTestFinished, vi } from 'vitest';
import { followLiveTrace } from '../../../../webview/view/live/followLiveTrace.ts';

it.each([
  ['after its rest', () => vi.advanceTimersByTime(400)],
  ['at once at a stop', ({ updates }) => updates.setSparing(false)],
  ['at once at the end of the run', ({ change }) => change({ generation: 4, live: false })],
])('a sparing view rests after an update, and updates again %s', async (_, wake) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let change: (next: unknown) => void;
  const live = { onChange: (listener) => (change = listener) };
  // Each update starts by reading the store.
  const get = vi.fn(() => {
    throw new Error('read');
  });
  const updates = followLiveTrace(live, { generation: 1, live: true }, { store: { get }, onError() {}, onStateChange() {} });
  updates.setSparing(true);
  for (const generation of [2, 3]) {
    change({ generation, live: true });
    await vi.advanceTimersByTimeAsync(1);
  }
  expect(get).toHaveBeenCalledTimes(1);
  wake({ updates, change });
  await vi.advanceTimersByTimeAsync(1);
  expect(get).toHaveBeenCalledTimes(2);
});

// A live view whose source fails.

import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { followLiveTrace } from '../../../../webview/view/live/followLiveTrace.ts';

it('tries a failed update again only when the trace has changed', async () => {
  let change: (next: unknown) => void;
  const live = { onChange: (listener) => (change = listener) };
  const get = () => {
    throw new Error('closed');
  };
  // Pausing ends a loop of updates, which would block this test.
  const onError = vi.fn(() => onError.mock.calls.length === 10 && updates.togglePause());
  const updates = followLiveTrace(live, { generation: 1 }, { store: { get }, onError, onStateChange() {} });
  for (const generation of [2, 3]) {
    change({ generation, live: true });
    await setImmediate();
    expect(onError).toHaveBeenCalledTimes(generation - 1);
  }
});

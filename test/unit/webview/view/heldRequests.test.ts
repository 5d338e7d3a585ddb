// Whether a live view holds its list of requests, when one update follows another without a frame between them.

import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { createStore } from '../../../../webview/state/viewState.ts';
import { followLiveTrace } from '../../../../webview/view/live/followLiveTrace.ts';

it('a list that has only grown is not held, unlike one in which the user has scrolled up', async () => {
  const listOf = (count: number) => ({ rows: Array(count).fill({ y: 0, height: 20 }), swimLanes: { activities: { kind: 'served' } } });
  const store = createStore({ ...listOf(10), scrollTop: 40, selection: null, range: null, rowOptions: {} });
  const held: boolean[] = [];
  const errors: unknown[] = [];
  const nothing = () => undefined;
  let change: (next: unknown) => void;
  const live = {
    onChange: (listener) => (change = listener),
    advance: () => 0,
    overview: () => ({}),
    minimap: nothing,
    rows: ({ isHeld }) => listOf(100 * held.push(isHeld)),
  };
  followLiveTrace(
    live,
    { generation: 1 },
    {
      store,
      following: { isActive: true, windowFor: nothing },
      navigation: { setDuration: nothing },
      tiles: { prefetch: nothing, prepare: () => nothing },
      viewport: ({ rows }) => ({ endRow: 10, rowCount: rows.length }),
      onUpdate: nothing,
      onStateChange: nothing,
      onError: (error) => errors.push(error),
    },
  );
  for (const generation of [2, 3, 4]) {
    if (generation === 4) store.update({ scrollTop: 0 });
    change({ generation, live: true });
    await setImmediate();
  }
  expect([errors, held]).toEqual([[], [false, false, true]]);
});

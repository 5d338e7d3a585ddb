// What the user does while requests are on their way is not undone by the answers.

import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { wholeRun } from '../../../../src/layout/timeWindow.ts';
import { Following } from '../../../../webview/state/following.ts';
import { createFrameScheduler } from '../../../../webview/state/frameScheduler.ts';
import { createNavigation } from '../../../../webview/state/navigation.ts';
import { createRowControl } from '../../../../webview/state/rowControl.ts';
import { createSelectControl } from '../../../../webview/state/selecting.ts';
import { createTileStore } from '../../../../webview/state/tileStore.ts';
import { createStore } from '../../../../webview/state/viewState.ts';
import { followLiveTrace } from '../../../../webview/view/live/followLiveTrace.ts';
import { emptyView, initialState } from '../../../../webview/view/openedView.ts';
import { sampleTrace } from '../../../support/sampleTrace.ts';
import { sourceOfTrace } from '../../../support/sourceOfTrace.ts';

const trace = sampleTrace();
const window = wholeRun(trace.header.durationNs);

function createView() {
  const source = sourceOfTrace(trace);
  const store = createStore({ ...initialState(emptyView), window });
  const navigation = createNavigation(store, createFrameScheduler(vi.fn()), () => 500, vi.fn());
  return { source, store, navigation, selecting: createSelectControl(store, source, navigation, createRowControl(store, source)) };
}

it('two quick selections in a collapsed lane leave it expanded', async () => {
  const { source, store, selecting } = createView();
  const { matches } = await source.search('kind:task promise callback', 2);
  await Promise.all(matches.map(({ selection }) => selecting.select(selection, { reveal: 'pan' })));
  expect(store.get().position?.row).toBeGreaterThan(0);
});

it('a selection that is cleared during a live update stays cleared', async () => {
  const { source, store, navigation, selecting } = createView();
  await selecting.select({ kind: 'task', index: 0 }, { reveal: 'no' });
  const first = { generation: 0, durationNs: 0, events: 0, live: true };
  const onChange = (notify: (change: typeof first) => void) => {
    notify({ ...first, generation: 1 });
    return vi.fn();
  };
  await new Promise((onUpdate, onError) =>
    followLiveTrace({ ...source, advance: async () => 1, onChange }, first, {
      store,
      navigation,
      following: new Following(false),
      tiles: createTileStore((request) => source.tile(request).finally(selecting.clear), vi.fn(), onError),
      viewport: ({ generation }) => ({ window, nsPerPixel: 1e7, firstRow: 0, endRow: 1, rowCount: 1, generation }),
      onStateChange: vi.fn(),
      onUpdate,
      onError,
    }),
  );
  expect(store.get()).toMatchObject({ selection: null, detail: null });
});

/** Follows a live trace whose updates all load the last generation. `log` has "result" when the header would show it. */
function followToEnd() {
  const { source, store, navigation } = createView();
  const first = { generation: 0, durationNs: 0, events: 0, live: true };
  const live = { ...source, advance: async () => 2, onChange: vi.fn() };
  const log: string[] = [];
  const updates = followLiveTrace(live, first, {
    store,
    navigation,
    following: new Following(false),
    tiles: createTileStore(source.tile, vi.fn(), expect.fail),
    viewport: ({ generation }) => ({ window, nsPerPixel: 1e7, firstRow: 0, endRow: 1, rowCount: 1, generation }),
    onStateChange: () => void (!updates.state.live && !updates.isUpdating && log.push('result')),
    onUpdate: () => void log.push(updates.state.live ? 'live update' : 'last update'),
    onError: expect.fail,
  });
  const notify = (generation: number, isLive: boolean): void => live.onChange.mock.calls[0][0]({ ...first, generation, live: isLive });
  return { log, notify };
}

it('a view that has loaded the last generation before it hears of the end is updated once more', async () => {
  const { log, notify } = followToEnd();
  notify(1, true);
  await setImmediate();
  notify(2, false);
  await setImmediate();
  expect(log).toEqual(['live update', 'last update', 'result']);
});

it('the header shows the result of a run only after the last update, also if the end arrives during an earlier one', async () => {
  const { log, notify } = followToEnd();
  notify(1, true);
  notify(3, false);
  await setImmediate();
  expect(log).toEqual(['last update', 'last update', 'result']);
});

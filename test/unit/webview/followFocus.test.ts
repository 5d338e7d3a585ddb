// What a view says about the stop of a debugger.

import { expect, it } from 'vitest';
import { followFocus } from '../../../webview/debug/followFocus.ts';
import { createStore, selectedStopOf } from '../../../webview/state/viewState.ts';
import { emptyView, initialState } from '../../../webview/view/openedView.ts';

/** The result stops at a line, and resolves to the lines in the debugger's bar and in the details, at the moment when the bar changes. */
function debugOneCall() {
  const store = createStore(initialState(emptyView));
  const reveals: string[] = [];
  const source = {
    findTask: async () => ({ kind: 'task', index: 0 }),
    detail: async () => ({ title: 'checkout' }),
    asyncStack: async () => [],
    activityOf: async () => null,
    latestStep: async () => ({ kind: 'slice', index: 2 }),
    locate: async () => ({ fromNs: 0, row: 0 }),
    overview: async () => ({ durationNs: 10 }),
  };
  const context = {
    store,
    source,
    selecting: { select: async (selection, { reveal }) => reveals.push(reveal) && store.update({ selection }) },
    ownLanes: { showStop: async () => {} },
    navigation: { setDuration() {}, goTo() {}, scrollToRow() {} },
  };
  let shown = Promise.withResolvers();
  const setFocus = followFocus({ context } as never, ({ location }) => shown.resolve([location?.line, selectedStopOf(store.get())?.line]));
  const stopAt = (line: number) => {
    shown = Promise.withResolvers();
    const position = { runId: 'a', pid: 1, threadId: 0, taskId: 0, timeNs: line };
    const stop = { sessionId: 'a', position, location: { file: 'checkout.mjs', line, column: 1 } };
    setFocus({ stops: [stop], focus: { position, asyncFrame: null } });
    return shown.promise;
  };
  return { store, stopAt, reveals };
}

it('the bar and the details name the line of each stop within one step, and another selection has its own line', async () => {
  const { store, stopAt } = debugOneCall();
  expect(await stopAt(7)).toEqual([7, 7]);
  expect(await stopAt(8)).toEqual([8, 8]);
  store.update({ selection: { kind: 'slice', index: 1 } });
  expect(selectedStopOf(store.get())).toBeNull();
});

it('a stop is not revealed in swim-lanes, which would give way to the time axis if its code has no lane', async () => {
  const { store, stopAt, reveals } = debugOneCall();
  await stopAt(7);
  store.update({ swimLanes: { durationNs: 10, folds: [] } });
  await stopAt(8);
  expect(reveals).toEqual(['pan', 'no']);
});

// An answer about a running program can take long, and be newer than what the view has loaded.

import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { createAnnouncer } from '../../../webview/panels/announcer.ts';
import { createAsking } from '../../../webview/state/asking.ts';
import { createNavigation } from '../../../webview/state/navigation.ts';
import { createStore } from '../../../webview/state/viewState.ts';

beforeEach(() => {
  vi.stubGlobal('document', { createElement: () => ({ hidden: true, setAttribute() {}, append() {} }) });
  return () => void vi.unstubAllGlobals();
});

it('shows the steps of an answer that lie after the known end of the run', async () => {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  vi.stubGlobal('requestAnimationFrame', () => 0);
  const store = createStore({ window: { fromNs: 0, toNs: 1e9 }, answers: [], rows: [], rowOptions: {}, selection: null });
  const navigation = createNavigation(store, {}, () => 500, vi.fn());
  navigation.setDuration(1e9, null);
  const steps = [{ from: { task: -1, atNs: 5e9 }, to: { task: -1, atNs: 6e9 }, story: null }];
  const enqueue = vi.fn((work) => work());
  createAsking({ store, navigation, source: { why: async () => ({ steps }) }, enqueue, announcer: createAnnouncer() }).ask({
    kind: 'value',
    text: '1',
  });
  await enqueue.mock.results[0].value;
  expect(store.get().window.fromNs).toBeLessThanOrEqual(5e9);
  expect(store.get().window.toNs).toBeGreaterThanOrEqual(6e9);
});

it.each([
  ['nothing for a fast answer', 50, false, [false, false, false]],
  ['a notice until a slow answer comes', 4000, false, [false, true, false]],
  ['the error in place of the notice', 4000, true, [false, true, true]],
])('shows %s', async (_, ms, fails, expected) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const wait = () => new Promise((resolve) => setTimeout(resolve, ms));
  const why = () => wait().then(() => (fails ? Promise.reject('failed') : { steps: [] }));
  const [store, announcer] = [createStore({ answers: [], selection: null }), createAnnouncer()];
  const enqueue = (work) => wait().then(work);
  createAsking({ store, source: { why }, enqueue, announcer, onError: announcer.showToast }).ask({ kind: 'value', text: '1' });
  const shown = [];
  for (const stepMs of [90, 3900, 4100]) {
    await vi.advanceTimersByTimeAsync(stepMs);
    shown.push(!announcer.toast.hidden);
  }
  expect(shown).toEqual(expected);
});

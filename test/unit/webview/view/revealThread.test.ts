// A thread that the debugger holds gets a row for its controls.

import { expect, it } from 'vitest';
import { wholeRun } from '../../../../src/layout/timeWindow.ts';
import { revealThread } from '../../../../webview/debug/threadControls.ts';
import { createRowControl } from '../../../../webview/state/rowControl.ts';
import { createStore } from '../../../../webview/state/viewState.ts';
import { emptyView, initialState } from '../../../../webview/view/openedView.ts';
import { sourceOfTrace } from '../../../support/sourceOfTrace.ts';
import { syntheticTrace } from '../../../support/syntheticTrace.ts';

it('two stopped threads of a folded band both get their own row', async () => {
  const trace = syntheticTrace({ events: 500, processes: 1, threads: 20 });
  const source = sourceOfTrace(trace);
  const store = createStore({ ...initialState(emptyView), window: wholeRun(trace.header.durationNs) });
  const context = { source, rowControl: createRowControl(store, source) };
  const lanes = [await revealThread(context, trace.threads[5]), await revealThread(context, trace.threads[9])];
  expect(store.get().rows.filter(({ kind, key }) => kind === 'thread' && lanes.includes(key))).toHaveLength(2);
  expect(await revealThread(context, { pid: -1, threadId: 0 })).toBeNull();
});

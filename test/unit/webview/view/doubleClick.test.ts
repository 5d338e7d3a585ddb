// A double click on an item of the timeline, from the pointer events to the source location.

import { expect, it } from 'vitest';
import type { Tile } from '../../../../src/layout/geometry.ts';
import { defaultRowOptions } from '../../../../src/layout/rows.ts';
import type { Scale } from '../../../../webview/draw/scale.ts';
import type { ViewContext } from '../../../../webview/panels/viewContext.ts';
import type { SelectControl } from '../../../../webview/state/selecting.ts';
import { createStore, type ViewState } from '../../../../webview/state/viewState.ts';
import { connectPointer, type TimelineArea } from '../../../../webview/view/lanes/timelineArea.ts';
import { emptyView, initialState } from '../../../../webview/view/openedView.ts';
import { sourceOfTrace } from '../../../support/sourceOfTrace.ts';
import { traceFromText } from '../../../support/traceFromText.ts';

/** The parts of an element that pointer gestures use. */
class Surface extends EventTarget {
  readonly classList = { toggle: (): boolean => false };
  focus(): void {}
  setPointerCapture(): void {}
  getBoundingClientRect(): object {
    return { left: 0, top: 0 };
  }
  click(clientX: number, clientY: number): void {
    for (const type of ['pointerdown', 'pointerup'])
      this.dispatchEvent(Object.assign(new Event(type), { button: 0, pointerId: 1, clientX, clientY }));
  }
}

const source = sourceOfTrace(traceFromText('A: enter(f)                     await(f) enter(g)                     exit(g) exit'));
const scale: Scale = {
  fromNs: 0,
  nsPerPixel: 1000,
  width: 100,
  height: 200,
  scrollTop: 0,
  rows: Array.from({ length: 40 }, (_, row) => ({ y: row * 28, height: 28, barTop: 5, barHeight: 18 })),
};

it('a double click opens the line of the item that its clicks selected, even if a new tile shows another item there', async () => {
  const { rows, generation } = await source.rows(defaultRowOptions);
  let tile: Tile = await source.tile({ fromNs: 0, toNs: 1e5, firstRow: 0, endRow: rows.length, nsPerPixel: 1000 });
  const store = createStore<ViewState>({ ...initialState(emptyView), window: { fromNs: 0, toNs: 1e5 }, generation });
  const select: SelectControl['select'] = async (selection) => store.update({ selection, detail: await source.detail(selection) });
  const surface = new Surface();
  const opened = new Promise<number>((resolve) => {
    const links = { reveal: ({ line }: { line: number }) => resolve(line) };
    const context = { store, host: { doubleClick: 'source' }, links, selecting: { select } };
    const lanes = { timeline: surface, axis: new EventTarget(), scale: () => scale };
    const hovering = { leave: () => undefined };
    const area = { lanes, hovering, tiles: { tileFor: () => tile } };
    connectPointer(context as unknown as ViewContext, area as unknown as TimelineArea);
  });
  const row = rows.findIndex(({ label }) => label === 'f');
  surface.click(15, row * 28 + 14);
  surface.click(15, row * 28 + 14);
  const other = tile.slices.slice[tile.slices.row.indexOf(rows.findIndex(({ label }) => label === 'g'))];
  tile = { ...tile, slices: { ...tile.slices, slice: tile.slices.slice.map(() => other) } };
  surface.dispatchEvent(new Event('dblclick'));
  expect(await opened).toBe(1);
});

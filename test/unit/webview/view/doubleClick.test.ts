// A double click on an item of the timeline or of the Messages view, from the pointer events to the source location.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { middleOf, pixelOf } from '../../../../src/layout/diagram/shapes.ts';
import type { Tile } from '../../../../src/layout/geometry.ts';
import { defaultRowOptions } from '../../../../src/layout/rows.ts';
import type { Scale } from '../../../../webview/draw/scale.ts';
import { DiagramCanvas } from '../../../../webview/messages/diagramCanvas.ts';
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
  readonly clientWidth = 500;
  readonly clientHeight = 200;
  readonly scrollTop = 0;
  append(): void {}
  setAttribute(): void {}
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

it('a double click in the Messages view opens a line only once its point is selected', async ({ onTestFinished }) => {
  const surface = new Surface();
  vi.stubGlobal('document', { createElement: () => surface });
  onTestFinished(() => void vi.unstubAllGlobals());
  const state = { diagram: { nodes: ['a'] }, range: { fromX: 0, toX: 10 }, options: {}, slice: { dots: [{ point: 7, row: 0, x: 5 }] } };
  let selected = 1;
  const select = async ({ point }) => {
    selected = await nextTurn(point);
  };
  const canvas = new DiagramCanvas(null);
  const opened = new Promise((resolve) => canvas.listen({ store: { get: () => state }, select }, () => resolve(selected)));
  const frame = canvas.frameOf(state);
  for (let click = 0; click < 2; click++) surface.click(pixelOf(frame, 5), middleOf(frame, 0));
  surface.dispatchEvent(new Event('dblclick'));
  expect(await opened).toBe(7);
});

// The legend among the rows, and the labels of a chain of causes above the labels of the scene.

import { expect, it, vi } from 'vitest';
import type { Row } from '../../../../src/layout/geometry.ts';
import { grayHue } from '../../../../src/layout/hue.ts';
import { spanTraits } from '../../../../src/model/kinds/spanKinds.ts';
import { drawRows } from '../../../../webview/draw/drawRows.ts';
import { spanShape } from '../../../../webview/draw/drawSpans.ts';
import { drawCauses } from '../../../../webview/draw/focus/drawCauses.ts';
import { legendSections } from '../../../../webview/panels/legend/legendEntries.ts';
import { emptyTile } from '../../../../webview/panels/legend/sampleTiles.ts';
import type { Theme } from '../../../../webview/theme/theme.ts';

const hues = Array.from({ length: grayHue + 1 }, (_, hue) => ({
  fill: `fill ${hue}`,
  calling: `calling ${hue}`,
  waiting: `waiting ${hue}`,
}));
const theme = { hues, font: 'sans-serif' } as unknown as Theme;
const rowAt = (y: number, parts: Partial<Row>): Row => ({ y, height: 40, barTop: 0, barHeight: 30, ...parts }) as Row;

/** Returns the texts and the fill colors that `draw` has used. */
function drawn(draw: (ctx: CanvasRenderingContext2D) => void): readonly unknown[] {
  const used: unknown[] = [];
  const methods: Record<string | symbol, unknown> = {
    getTransform: () => ({ a: 1 }),
    measureText: () => ({ width: 50 }),
    fillText: (text: string) => used.push(text),
  };
  const ctx = new Proxy({} as CanvasRenderingContext2D, {
    get: (_, name) => methods[name] ?? (() => null),
    set: (_, name, value) => name !== 'fillStyle' || used.push(value) > 0,
  });
  draw(ctx);
  return used;
}

function drawnRows(rows: readonly Row[], parts = {}): readonly unknown[] {
  const scale = { fromNs: 0, nsPerPixel: 1, width: 800, height: 120, scrollTop: 0, rows, ...parts };
  const pen = new Proxy({}, { get: (_, name) => () => (name === 'getImageData' ? { data: new Uint8Array(4) } : null) });
  vi.stubGlobal(
    'OffscreenCanvas',
    class {
      getContext = () => pen;
    },
  );
  const used = drawn((ctx) => drawRows(ctx, { rows, grid: [] }, scale, theme));
  vi.unstubAllGlobals();
  return used;
}

it('swim-lanes explain their hatching below them, if there is room', () => {
  const rows = [rowAt(0, { kind: 'tasks', hue: 0 })];
  expect(drawnRows(rows, { folds: [] })).toEqual(expect.arrayContaining(['ready', 'waiting for a CPU']));
  expect(drawnRows(rows, { folds: [], height: 50 })).not.toContain('ready');
});

it('the legend has the colors of the first functions below it', () => {
  const rows = [
    rowAt(0, { kind: 'heading', legend: 'functions' }),
    rowAt(40, { kind: 'tasks', hue: grayHue }),
    rowAt(80, { kind: 'tasks', hue: 2 }),
  ];
  expect(drawnRows(rows)).toEqual(expect.arrayContaining(['fill 2', 'calling 2', 'waiting 2']));
});

it('the legend of the timeline has an entry for each layer of a tile, and for each shape of a span', () => {
  const entries = legendSections().flatMap(([, own]) => own);
  const unexplained = Object.keys(emptyTile).filter((layer) => !entries.some((entry) => layer in entry));
  expect(unexplained).toEqual(['request', 'originNs', 'names']);
  const shapes = entries.flatMap(({ spans }) => Array.from(spans?.kind ?? [], spanShape));
  expect(new Set(shapes)).toEqual(new Set(Object.values(spanTraits).map(({ shape }) => shape)));
});

it('the label of a cause does not cover the name of a mark', () => {
  const scale = { fromNs: 0, nsPerPixel: 1, width: 800, height: 120, scrollTop: 0, rows: [rowAt(0, {}), rowAt(40, {})] };
  const shapes = { boxes: [], markers: [], segments: [{ from: { x: 100, y: 20 }, to: { x: 300, y: 60 }, texts: ['sent'] }] };
  const textsWith = (left: number) => drawn((ctx) => drawCauses(ctx, shapes, scale, theme, [{ text: 'start', left, top: 35, width: 40 }]));
  expect([textsWith(180).includes('sent'), textsWith(400).includes('sent')]).toEqual([false, true]);
});

// The legend: a sample of each symbol, drawn with the same functions as the timeline.

import type { Tile } from '../../src/layout/geometry.ts';
import { markKinds, spanKinds } from '../../src/model/vocabulary.ts';
import { t, translatable } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { drawFocus } from '../draw/drawFocus.ts';
import { context2d, createCanvasRenderer, resizeCanvas } from '../draw/renderer.ts';
import type { Scale } from '../draw/scale.ts';
import type { Theme } from '../theme/theme.ts';
import { createDialog } from './dialogs.ts';

interface LegendEntry {
  readonly meaning: string;
  readonly tile: Tile;
  readonly ring?: boolean;
}

const width = 120;
const height = 30;
const request = { fromNs: 0, toNs: width, firstRow: 0, endRow: 1, nsPerPixel: 1 };
const f32 = (...values: number[]): Float32Array => new Float32Array(values);
const u32 = (...values: number[]): Uint32Array => new Uint32Array(values);
const u8 = (...values: number[]): Uint8Array => new Uint8Array(values);

const empty: Tile = {
  request,
  originNs: 0,
  slices: { from: f32(), to: f32(), row: u32(), hue: u8(), slice: u32(), name: u32(), flags: u8() },
  strips: { from: f32(), to: f32(), row: u32(), hue: u8(), busy: u8(), slice: u32(), count: u32() },
  waits: { from: f32(), to: f32(), row: u32(), hue: u8(), ready: u8(), wait: u32() },
  spans: { from: f32(), to: f32(), row: u32(), kind: u8(), outcome: u8(), span: u32(), name: u32() },
  calls: { from: f32(), to: f32(), row: u32(), hue: u8() },
  charts: [],
  threads: [],
  messages: {
    from: new Float64Array(),
    to: new Float64Array(),
    fromRow: new Int32Array(),
    toRow: new Int32Array(),
    hue: u8(),
    count: u32(),
    message: u32(),
    labels: [],
    omitted: 0,
  },
  marks: { at: f32(), row: u32(), kind: u8(), count: u32(), event: u32(), name: u32() },
  counters: { from: f32(), to: f32(), row: u32(), lane: u32(), layer: u8(), base: f32(), mean: f32(), high: f32() },
  names: ['', 'fetchPage', 'measure'],
};

function slice(from: number, to: number, flags = 0): Tile['slices'] {
  return { from: f32(from), to: f32(to), row: u32(0), hue: u8(0), slice: u32(0), name: u32(1), flags: u8(flags) };
}

function wait(ready: 0 | 1): Tile['waits'] {
  return { from: f32(10), to: f32(70), row: u32(0), hue: u8(0), ready: u8(ready), wait: u32(0) };
}

function mark(kind: (typeof markKinds)[number]): Tile {
  return { ...empty, marks: { at: f32(60), row: u32(0), kind: u8(markKinds.indexOf(kind)), count: u32(1), event: u32(0), name: u32(0) } };
}

function span(kind: (typeof spanKinds)[number]): Tile {
  return {
    ...empty,
    slices: slice(10, 110),
    spans: { from: f32(24), to: f32(96), row: u32(0), kind: u8(spanKinds.indexOf(kind)), outcome: u8(0), span: u32(0), name: u32(2) },
  };
}

const busy = [40, 200, 255, 120, 90, 230, 255, 60, 20, 150];
const strips: Tile['strips'] = {
  from: Float32Array.from(busy, (_, i) => 10 + i * 10),
  to: Float32Array.from(busy, (_, i) => 20 + i * 10),
  row: new Uint32Array(busy.length),
  hue: new Uint8Array(busy.length),
  busy: Uint8Array.from(busy),
  slice: new Uint32Array(busy.length),
  count: new Uint32Array(busy.length),
};

const levels = [0.3, 0.6, 0.75, 0.5, 0.35];
const waiting = [0, 0.15, 0.25, 0.2, 0];
/** Running tasks as the bottom layer, with ready tasks on top. */
const counters: Tile['counters'] = {
  from: Float32Array.from([...levels, ...levels], (_, i) => 10 + (i % 5) * 20),
  to: Float32Array.from([...levels, ...levels], (_, i) => 30 + (i % 5) * 20),
  row: new Uint32Array(10),
  lane: new Uint32Array(10),
  layer: Uint8Array.from([...levels, ...levels], (_, i) => Number(i >= 5)),
  base: f32(0, 0, 0, 0, 0, ...levels),
  mean: Float32Array.from([...levels, ...levels.map((level, i) => level + waiting[i])]),
  high: Float32Array.from([...levels, ...levels.map((level, i) => level + waiting[i])]),
};

const entries: readonly LegendEntry[] = [
  { meaning: translatable('Running task.'), tile: { ...empty, slices: slice(10, 110) } },
  { meaning: translatable('Many short slices: the higher the bar, the busier the row.'), tile: { ...empty, strips } },
  {
    meaning: translatable('Waiting: for a timer, a response or another task.'),
    tile: { ...empty, waits: wait(0), slices: slice(70, 112) },
  },
  {
    meaning: translatable('Ready, but its thread was busy.'),
    tile: { ...empty, waits: wait(1), slices: slice(70, 112) },
  },
  {
    meaning: translatable('Error: the task was rejected.'),
    tile: { ...empty, slices: slice(10, 110, 1) },
  },
  { meaning: translatable('Selected item.'), tile: { ...empty, slices: slice(10, 110) }, ring: true },
  { meaning: translatable('Console line, output, signal or performance.mark.'), tile: mark('console') },
  { meaning: translatable('Uncaught error or unhandled rejection.'), tile: mark('uncaughtException') },
  { meaning: translatable('Interval marked with performance.measure.'), tile: span('performance.measure') },
  { meaning: translatable('Garbage collection.'), tile: span('gc') },
  { meaning: translatable('Event loop blocked: nothing else could run on this thread.'), tile: span('stall') },
  { meaning: translatable('Gap: records were dropped or lost here.'), tile: span('gap') },
  { meaning: translatable('Paused in the debugger: not counted as running time.'), tile: { ...empty, spans: span('paused').spans } },
  { meaning: translatable('Counter, such as CPU usage. Hatched: waiting for a CPU, or queued.'), tile: { ...empty, counters } },
];

/** The legend as a dialog; call `paint` whenever the theme changes. */
export function createLegend(): { readonly dialog: HTMLDialogElement; paint(theme: Theme): void } {
  const list = element('dl');
  const canvases = entries.map((entry) => {
    const scene = element('canvas', { 'aria-hidden': 'true' });
    list.append(element('dt', {}, scene), element('dd', {}, t(entry.meaning)));
    return scene;
  });
  const dialog = createDialog(t('Legend'), element('div', { class: 'legend' }, list));
  return {
    dialog,
    paint(theme) {
      for (const [i, entry] of entries.entries()) paintEntry(canvases[i], entry, theme);
    },
  };
}

function paintEntry(canvas: HTMLCanvasElement, entry: LegendEntry, theme: Theme): void {
  const scale: Scale = {
    fromNs: 0,
    nsPerPixel: 1,
    width,
    height,
    scrollTop: -1,
    rows: [0, 28].map((y) => ({ y, height: 28, barTop: 5, barHeight: 18 })),
  };
  const above = document.createElement('canvas');
  const renderer = createCanvasRenderer(canvas, above);
  renderer.resize(width, height, devicePixelRatio);
  renderer.drawScene({ background: { rows: [], grid: [] }, tile: entry.tile, selectedMessages: new Set() }, scale, theme);
  if (entry.ring !== true) return;
  resizeCanvas(above, context2d(above, {}), width, height, devicePixelRatio);
  drawFocus(context2d(above, {}), { selected: { interval: { fromNs: 10, toNs: 110 }, row: 0 }, range: null, cursorNs: null }, scale, theme);
  context2d(canvas, {}).drawImage(above, 0, 0, width, height);
}

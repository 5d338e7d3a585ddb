// Small tiles for the legend, in which a nanosecond is a pixel.

import type { Tile } from '../../../src/layout/geometry.ts';
import { grayHue } from '../../../src/layout/hue.ts';
import type { BusyColumns, ThreadStrip } from '../../../src/layout/threads/threadGeometry.ts';
import { activityOutcomes, type MarkKind, markKinds, type SpanKind, spanKinds } from '../../../src/model/vocabulary.ts';

export const sampleWidth = 100;

const f32 = (...values: number[]): Float32Array => new Float32Array(values);
const u32 = (...values: number[]): Uint32Array => new Uint32Array(values);
const u8 = (...values: number[]): Uint8Array => new Uint8Array(values);
const noBars = { from: f32(), to: f32(), row: u32(), hue: u8() };

export const emptyTile: Tile = {
  request: { fromNs: 0, toNs: sampleWidth, firstRow: 0, endRow: 2, nsPerPixel: 1 },
  originNs: 0,
  slices: { ...noBars, slice: u32() },
  strips: { ...noBars, busy: u8(), slice: u32(), count: u32() },
  waits: { ...noBars, ready: u8(), wait: u32() },
  spans: { from: f32(), to: f32(), row: u32(), kind: u8(), outcome: u8(), span: u32(), name: u32() },
  calls: noBars,
  failures: { at: f32(), row: u32(), task: u32() },
  charts: [],
  threads: [],
  messages: lines(),
  lifeLines: lines(),
  marks: { at: f32(), row: u32(), kind: u8(), count: u32(), event: u32(), name: u32() },
  counters: counter([], []),
  names: [''],
};

export function bar(from: number, to: number): Tile['calls'] {
  return { from: f32(from), to: f32(to), row: u32(0), hue: u8(0) };
}

export function slice(from: number, to: number): Tile['slices'] {
  return { ...bar(from, to), slice: u32(0) };
}

export function failure(at: number): Partial<Tile> {
  return { slices: slice(10, at), failures: { at: f32(at), row: u32(0), task: u32(0) } };
}

export function wait(ready: 0 | 1): Partial<Tile> {
  return { waits: { ...bar(10, 75), ready: u8(ready), wait: u32(0) }, slices: slice(75, 90) };
}

/** The shares are those of consecutive columns. */
export function strip(busy: readonly number[] = [], user: readonly number[] = busy, unrecorded: readonly number[] = []): ThreadStrip {
  return {
    row: 0,
    hue: 0,
    lives: [{ from: 10, to: 90 }],
    busy: columns(busy),
    user: columns(user),
    unrecorded: columns(unrecorded),
    states: states([], [], []),
    labels: [],
  };
}

export function states(
  running: readonly number[],
  blocked: readonly number[],
  cpuWait: readonly number[],
  offCpu: readonly number[] = blocked,
): ThreadStrip['states'] {
  const { from, to } = columns(running);
  return { from, to, running: f32(...running), blocked: f32(...blocked), offCpu: f32(...offCpu), cpuWait: f32(...cpuWait) };
}

function columns(shares: readonly number[]): BusyColumns {
  const from = Float32Array.from(shares, (_, i) => 10 + (i * 80) / shares.length);
  return { from, to: from.map((left) => left + 80 / shares.length), share: f32(...shares), slice: new Uint32Array(shares.length) };
}

export function mark(kind: MarkKind): Partial<Tile> {
  const marks = { at: f32(50), row: u32(0), kind: u8(markKinds.indexOf(kind)), count: u32(1), event: u32(0), name: u32(0) };
  return { threads: [strip()], marks };
}

export function span(kind: SpanKind, busy: readonly number[] = []): Partial<Tile> {
  return {
    threads: [strip(busy)],
    spans: { ...bar(30, 70), kind: u8(spanKinds.indexOf(kind)), outcome: u8(0), span: u32(0), name: u32(0) },
  };
}

/** The second one has failed. */
export function activities(): Tile['spans'] {
  const kind = spanKinds.indexOf('request');
  const outcome = u8(activityOutcomes.indexOf('succeeded'), activityOutcomes.indexOf('failed'));
  return { from: f32(10, 55), to: f32(45, 90), row: u32(0, 0), kind: u8(kind, kind), outcome, span: u32(0, 1), name: u32(0, 0) };
}

/** Each is a pixel wide. */
export function shortSlices(...starts: readonly number[]): Tile['strips'] {
  const [from, zeros] = [f32(...starts), new Uint32Array(starts.length)];
  const busy = Uint8Array.from(starts, (_, at) => (at % 2 === 0 ? 255 : 90));
  return { from, to: from.map((x) => x + 1), row: zeros, hue: u8(...zeros), busy, slice: zeros, count: zeros };
}

export function lines(...ends: readonly (readonly [from: number, fromRow: number, to: number, toRow: number])[]): Tile['messages'] {
  const [from, fromRow, to, toRow] = [0, 1, 2, 3].map((column) => ends.map((line) => line[column]));
  return {
    from: Float64Array.from(from),
    to: Float64Array.from(to),
    fromRow: Int32Array.from(fromRow),
    toRow: Int32Array.from(toRow),
    hue: Uint8Array.from(fromRow, (row) => (row < 0 ? grayHue : row)),
    count: Uint32Array.from(ends, () => 1),
    message: Uint32Array.from(ends.keys()),
    labels: [],
    omitted: 0,
  };
}

/** `totals` are the upper edges of a second layer. */
export function counter(levels: readonly number[], totals: readonly number[]): Tile['counters'] {
  const { from, to } = columns(levels);
  const mean = f32(...levels, ...totals);
  const zeros = new Uint32Array(mean.length);
  const layer = Uint8Array.from(mean, (_, i) => Number(i >= levels.length));
  const base = f32(...levels.map(() => 0), ...levels);
  return { from: f32(...from, ...from), to: f32(...to, ...to), row: zeros, lane: zeros, layer, base, mean, high: mean };
}

// Message arrows of a tile: individual arrows if there are few, otherwise bundles of arrows with similar endpoints.

import type { MessageIndex, TaskIndex, ThreadIndex } from '../model/indexes.ts';
import type { Times } from '../model/times.ts';
import type { Tile } from './geometry.ts';
import type { MessagePair } from './messageLookup.ts';
import { type RowLayout, rowOfTask, rowOfThread } from './rows.ts';
import { firstAtOrAfter } from './threadMarks.ts';
import { offsetIn, type TileWindow } from './tileWindow.ts';
import type { TraceIndex } from './traceIndex.ts';

/** Maximum number of arrows in a tile. */
export const maxArrows = 1_000;
/**
 * Above this number of messages, the rows of their tasks can't be distinguished on screen.
 * Arrows then connect thread rows and are bundled by binary search.
 */
const maxExactMessages = 4_000;
/** Arrows whose endpoints are closer than this number of pixels are bundled. */
const minDistancePixels = 4;

interface Arrow {
  readonly fromRow: number;
  readonly toRow: number;
  readonly message: MessageIndex;
  count: number;
}

/** The messages of a thread pair that were sent and received within a window, as ranges of `bySend` and `byReceive`. */
interface PairRange {
  readonly pair: MessagePair;
  readonly sent: readonly [number, number];
  readonly received: readonly [number, number];
}

/**
 * Returns the messages that were sent or received in the window's time range and whose arrow crosses its rows.
 * At most {@link maxArrows} arrows. O(thread pairs × log messages + arrows).
 */
export function gatherArrows(index: TraceIndex, layout: RowLayout, window: TileWindow): Tile['arrows'] {
  const ranges = index.messages.pairs.map((pair) => rangeOf(index, window, pair)).filter((range) => range !== null);
  const total = ranges.reduce((sum, { sent, received }) => sum + sent[1] - sent[0] + received[1] - received[0], 0);
  const arrows = total <= maxExactMessages ? exactArrows(index, layout, window, ranges) : binnedArrows(index, layout, window, ranges);
  return toColumns(index, window, bundle(index, arrows, window.stepNs * minDistancePixels));
}

function rangeOf(index: TraceIndex, window: TileWindow, pair: MessagePair): PairRange | null {
  const { sentNs, receivedNs } = index.messages;
  const sent = rangeIn(sentNs, pair.bySend, window);
  const received = rangeIn(receivedNs, pair.byReceive, window);
  return sent[0] === sent[1] && received[0] === received[1] ? null : { pair, sent, received };
}

function rangeIn(times: Times, items: Uint32Array, window: TileWindow): [number, number] {
  const first = firstAtOrAfter(times, items, window.fromNs);
  return [first, firstAtOrAfter(times, items, window.toNs, first)];
}

function exactArrows(index: TraceIndex, layout: RowLayout, window: TileWindow, ranges: readonly PairRange[]): Arrow[] {
  const { sentNs } = index.messages;
  const { events, messages } = index.trace;
  const arrows: Arrow[] = [];
  const add = ({ from, to }: MessagePair, message: MessageIndex): void => {
    const fromRow = rowOfEndpoint(index, layout, from, from < 0 ? -1 : events.task[messages.send[message]]);
    const toRow = rowOfEndpoint(index, layout, to, to < 0 ? -1 : events.task[messages.receive[message]]);
    if (touchesRows(window, fromRow, toRow)) arrows.push({ fromRow, toRow, message, count: 1 });
  };
  for (const { pair, sent, received } of ranges) {
    for (let i = sent[0]; i < sent[1]; i++) add(pair, pair.bySend[i]);
    for (let i = received[0]; i < received[1]; i++) {
      const message = pair.byReceive[i];
      const sentInWindow = sentNs.at(message) >= window.fromNs && sentNs.at(message) < window.toNs;
      if (!sentInWindow) add(pair, message);
    }
  }
  return arrows;
}

/** The row of the task; without a task, the row of the thread; −1 if both are unknown. */
function rowOfEndpoint(index: TraceIndex, layout: RowLayout, thread: ThreadIndex, task: TaskIndex): number {
  if (task >= 0) return rowOfTask(index, layout, task);
  return thread < 0 ? -1 : rowOfThread(index, layout, thread);
}

/** One arrow per time bin and thread pair. The first message of a bin represents the others. */
function binnedArrows(index: TraceIndex, layout: RowLayout, window: TileWindow, ranges: readonly PairRange[]): Arrow[] {
  const arrows: Arrow[] = [];
  const visible = ranges
    .map((range) => ({
      range,
      fromRow: rowOfEndpoint(index, layout, range.pair.from, -1),
      toRow: rowOfEndpoint(index, layout, range.pair.to, -1),
    }))
    .filter(({ fromRow, toRow }) => touchesRows(window, fromRow, toRow));
  const bins = Math.max(1, Math.floor(maxArrows / Math.max(1, visible.length)));
  const binNs = Math.max(window.stepNs * minDistancePixels, (window.toNs - window.fromNs) / bins);
  for (const { range, fromRow, toRow } of visible) {
    const bySend = range.pair.from >= 0;
    const times = bySend ? index.messages.sentNs : index.messages.receivedNs;
    const items = bySend ? range.pair.bySend : range.pair.byReceive;
    let [position, end] = bySend ? range.sent : range.received;
    while (position < end) {
      const message = items[position];
      const binEnd = (Math.floor(times.at(message) / binNs) + 1) * binNs;
      const next = Math.min(end, Math.max(position + 1, firstAtOrAfter(times, items, binEnd, position)));
      arrows.push({ fromRow, toRow, message, count: next - position });
      position = next;
    }
  }
  return arrows;
}

function touchesRows(window: TileWindow, fromRow: number, toRow: number): boolean {
  const known = fromRow < 0 ? toRow : fromRow;
  const other = toRow < 0 ? known : toRow;
  return Math.min(known, other) < window.endRow && Math.max(known, other) >= window.firstRow && known >= 0;
}

/** Merges arrows between the same rows whose endpoints are within `reachNs`. Doubles `reachNs` until at most {@link maxArrows} are left. */
function bundle(index: TraceIndex, arrows: readonly Arrow[], reachNs: number): readonly Arrow[] {
  const { messages } = index;
  const bundles = new Map<string, Arrow>();
  for (const arrow of arrows) {
    const from = Math.floor(messages.startOf(arrow.message) / reachNs);
    const to = Math.floor(messages.endOf(arrow.message) / reachNs);
    const key = `${arrow.fromRow} ${arrow.toRow} ${from} ${to}`;
    const known = bundles.get(key);
    if (known === undefined) bundles.set(key, { ...arrow });
    else known.count += arrow.count;
  }
  const result = [...bundles.values()];
  if (result.length <= maxArrows) return result;
  // Now every pair of rows has only one bundle, and a larger reach has no effect: keep the largest bundles.
  if (reachNs > index.trace.header.durationNs) return result.sort((a, b) => b.count - a.count).slice(0, maxArrows);
  return bundle(index, result, reachNs * 2);
}

function toColumns(index: TraceIndex, window: TileWindow, arrows: readonly Arrow[]): Tile['arrows'] {
  const { messages } = index;
  const length = arrows.length;
  const columns = {
    from: new Float32Array(length),
    fromRow: new Int32Array(length),
    to: new Float32Array(length),
    toRow: new Int32Array(length),
    count: new Uint32Array(length),
    message: new Uint32Array(length),
  };
  for (const [i, { fromRow, toRow, count, message }] of arrows.entries()) {
    columns.from[i] = offsetIn(window, messages.startOf(message));
    columns.to[i] = offsetIn(window, messages.endOf(message));
    columns.fromRow[i] = fromRow;
    columns.toRow[i] = toRow;
    columns.count[i] = count;
    columns.message[i] = message;
  }
  return columns;
}

// Sorts indexes by time with a radix sort, because a comparison sort takes seconds for millions of items.

import type { Times } from '../trace/times.ts';
import { freeColumn } from './freeColumn.ts';

const digitBits = 11;
const digitCount = 1 << digitBits;
/** Below this number of items, a comparison sort is faster. */
const minRadixItems = 512;

/**
 * Returns the items in order of time. Stable. Times must be finite. May return `items` itself if it is already sorted.
 * O(n) per 11 bits of the range of times in whole nanoseconds.
 */
export function orderByTime(times: Pick<Times, 'at'>, items: Uint32Array): Uint32Array {
  if (isOrdered(times, items)) return items;
  const keys = new Float64Array(items.length);
  for (let i = 0; i < items.length; i++) keys[i] = times.at(items[i]!);
  if (items.length < minRadixItems) return sortByComparison(keys, items);
  let earliest = Infinity;
  let latest = -Infinity;
  for (let i = 0; i < keys.length; i++) {
    if (keys[i]! < earliest) earliest = keys[i]!;
    if (keys[i]! > latest) latest = keys[i]!;
  }
  for (let i = 0; i < keys.length; i++) keys[i]! -= earliest;
  let from: Keyed = { keys, items: items.slice() };
  let to: Keyed = { keys: new Float64Array(items.length), items: new Uint32Array(items.length) };
  for (let unit = 1; unit <= latest - earliest; unit *= digitCount) {
    distribute(from, to, unit);
    [from, to] = [to, from];
  }
  const ordered = insertFractions(from.keys, from.items);
  for (const column of [from.keys, to.keys, to.items]) freeColumn(column);
  return ordered;
}

/** The indexes of a column of times or offsets, in their order. See {@link orderByTime}. */
export function sortRows(keys: Float64Array): Uint32Array {
  return orderByTime({ at: (row) => keys[row]! }, indexes(0, keys.length));
}

/** Sorts in place. O(n) if the times are already in order, as most are. */
export function sortTimes(times: Float64Array): Float64Array {
  for (let i = 1; i < times.length; i++) if (!(times[i - 1]! <= times[i]!)) return times.sort();
  return times;
}

/** The integers from `first` up to, but not including, `end`. */
export function indexes(first: number, end: number): Uint32Array {
  const result = new Uint32Array(end - first);
  for (let i = 0; i < result.length; i++) result[i] = first + i;
  return result;
}

function isOrdered(times: Pick<Times, 'at'>, items: Uint32Array): boolean {
  for (let i = 0, before = -Infinity; i < items.length; i++) {
    const time = times.at(items[i]!);
    if (before > time) return false;
    before = time;
  }
  return true;
}

function sortByComparison(keys: Float64Array, items: Uint32Array): Uint32Array {
  const positions = indexes(0, items.length).sort((a, b) => keys[a]! - keys[b]! || a - b);
  return positions.map((position) => items[position]!);
}

interface Keyed {
  readonly keys: Float64Array;
  readonly items: Uint32Array;
}

/** One stable counting-sort pass over the digit worth `unit` nanoseconds. `unit` is a power of two. */
function distribute(from: Keyed, to: Keyed, unit: number): void {
  const next = new Uint32Array(digitCount + 1);
  const { keys, items } = from;
  const { keys: toKeys, items: toItems } = to;
  const scale = 1 / unit;
  // Bitwise operators use the low 32 bits of the integer part, even for larger numbers.
  const mask = digitCount - 1;
  for (let i = 0; i < keys.length; i++) next[((keys[i]! * scale) & mask) + 1]!++;
  for (let digit = 1; digit <= digitCount; digit++) next[digit]! += next[digit - 1]!;
  for (let i = 0; i < keys.length; i++) {
    const position = next[(keys[i]! * scale) & mask]!++;
    toKeys[position] = keys[i]!;
    toItems[position] = items[i]!;
  }
}

/** Sorts by fractions of a nanosecond, which the digits ignore. Only neighbors can still be out of order, so an insertion sort is fast. */
function insertFractions(keys: Float64Array, items: Uint32Array): Uint32Array {
  for (let i = 1; i < items.length; i++) {
    const item = items[i]!;
    const key = keys[i]!;
    let at = i;
    for (; at > 0 && keys[at - 1]! > key; at--) {
      keys[at] = keys[at - 1]!;
      items[at] = items[at - 1]!;
    }
    keys[at] = key;
    items[at] = item;
  }
  return items;
}

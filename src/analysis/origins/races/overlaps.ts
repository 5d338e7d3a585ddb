// Finds overlaps: two successive writes of one place by concurrent calls. findValueRaces.ts defines the terms of this folder.
//
// The *branch* of a write is the calls that led to it and not to the other write. The *rival* is the outermost call in the branch of `other`.
//
//     main ──┬── deposit(1) ── save ── other        the rival is `deposit(1)`
//            └── deposit(2) ── save ── own          the branch is `save` and `deposit(2)`
//
// The writes overlap because `deposit(2)` started before `other`.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import type { FrameIndex, ValueIndex } from '../../../model/trace/values.ts';
import { type Point, pointOfTask } from '../../blocks/blocks.ts';
import { localCauses } from '../../causes/localCauses.ts';
import { ancestorsOf, type Branch, commonCallOf } from '../../values/callTree.ts';
import { userSpotsOf } from '../../values/packages.ts';
import { anyKey, type Change, changeAt, isFirstValue, type Place, placeAt } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { writersOf } from '../../values/writers.ts';
import { isSpread } from '../slice/operands.ts';

/** Two successive writes of a place, in different slices. */
export interface WritePair {
  readonly place: Place;
  /** The write of the other call. */
  readonly other: Change;
  /** The next write of the place. It is null if the call threw before it could write. */
  readonly own: Change | null;
  /** The row of `own`, or of the `throw`. */
  readonly end: ValueIndex;
}

export interface Overlap extends WritePair {
  /** The calls that led to `end`, and that were in progress when the other call wrote. */
  readonly branch: Branch;
  /** The outermost call that has led to `other` and not to `end`; −1 if there is none. */
  readonly rival: FrameIndex;
}

/** How many levels of nested object spreads {@link membersOf} follows. */
const maxDepth = 3;
const maxCauses = 64;

/** By default, it skips the writes of packages, which are their own bookkeeping. O(writes × depth of calls). */
export function* findWritePairs(log: ValueLog, scope: 'user code' | 'all code' = 'user code'): Generator<WritePair, void> {
  const isUsers = userSpotsOf(log);
  const { spot, slice } = log.rows;
  for (let owner = 1; owner < log.recorded.ownerCount; owner++) {
    const rows = writersOf(log).rowsThatChange(owner);
    if (rows.length < 2 || slice[rows[0]] === slice[rows[rows.length - 1]]) continue;
    const lastByKey = new Map<string, Change>();
    for (const row of rows)
      for (const own of scope === 'all code' || isUsers[spot[row]] ? writesAt(log, row) : []) {
        const other = lastByKey.get(own.key);
        lastByKey.set(own.key, own);
        if (other !== undefined && slice[other.row] !== slice[row]) yield { place: { owner, key: own.key }, other, own, end: row };
      }
  }
  for (const [position, { use, siblings }] of log.recorded.spots.entries())
    if (use === 'thrown' && siblings[0].isAsync && isUsers[position])
      for (const row of log.rowsOfSpot(position)) yield* pairsOfThrow(log, row);
}

/** The branch of `end`, and the branch of `other`. */
type Branches = readonly [Branch, Branch];

/** Returns undefined unless the branch of the later write started before the earlier write. */
export function overlapOf(pair: WritePair, [branch, { frames }]: Branches): Overlap | undefined {
  return branch.frames.length > 0 && branch.start < pair.other.row ? { ...pair, branch, rival: frames.at(-1) ?? -1 } : undefined;
}

/**
 * Finds an overlap between a call and its *starter*: the caller that started it and continued without awaiting it. Returns undefined if
 * the writes have no common caller.
 *
 *     const first = buy(3);             `other` is in `buy`
 *     const left = await load();        the branch starts before this line
 *     await save(left - 7);             `end` is in `save`
 */
export function overlapWithStarter(log: ValueLog, pair: WritePair, [own, others]: Branches): Overlap | undefined {
  const rival = others.frames.at(-1);
  const hasWaited = log.rows.slice[others.start] !== log.rows.slice[pair.other.row];
  if (rival === undefined || !hasWaited) return undefined;
  const starter = commonCallOf(log, pair.end, pair.other.row);
  if (starter < 0) return undefined;
  return { ...pair, branch: { frames: [...own.frames, starter], start: others.start, end: log.frames.last[starter] }, rival };
}

/** Whether the earlier write caused the later one, as it does if the starter awaits the call. Their order is then fixed. */
export function hasAwaitedRival({ trace, rows }: ValueLog, { other, end }: Overlap): boolean {
  const pointOf = (row: ValueIndex): Point | null => pointOfTask(trace, rows.task[row], rows.timeNs.at(row));
  const otherBlock = pointOf(other.row)?.block ?? -1;
  // Each cause is an earlier block than the one before it.
  for (const block of localCauses(trace, pointOf(end), maxCauses)) if (block <= otherBlock) return block === otherBlock;
  return false;
}

/** Whether a row belongs to the call that made the later write. */
export function isOwnRow(log: ValueLog, { branch, rival, end }: Overlap, row: ValueIndex): boolean {
  return branch.frames.includes(commonCallOf(log, row, end)) && !ancestorsOf(log, row).includes(rival);
}

/** Pairs a `throw` with the writes of the two neighboring calls of the same function, which started just before and just after it. */
function* pairsOfThrow(log: ValueLog, end: ValueIndex): Generator<WritePair, void> {
  const { rows, frames } = log;
  const start = frames.first[rows.frame[end]];
  const starts = log.rowsOfSpot(rows.spot[start]);
  const position = countBefore(starts.length, (each) => starts[each] < start);
  for (const neighbor of [starts[position - 1], starts[position + 1]]) {
    if (neighbor === undefined || neighbor > end || log.shapeOf(neighbor) === 'missed') continue;
    for (let row = frames.last[rows.frame[neighbor]]; row > start; row = rows.previous[row]) {
      const place = log.spotOf(row).role.startsWith('set') ? placeAt(log, row) : null;
      if (place !== null && rows.slice[row] !== rows.slice[end]) yield { place, other: changeAt(log, row)!, own: null, end };
    }
  }
}

/**
 * Returns the writes of a row that replace the value of a known key. `Object.assign` writes each field of its sources, and `push` writes
 * the length.
 */
function writesAt(log: ValueLog, row: ValueIndex): readonly Change[] {
  const { role, method } = log.spotOf(row);
  const change = method === '' && (role === 'parameter' || role === 'declaration') ? null : changeAt(log, row);
  if (change === null || isFirstValue(log, change)) return [];
  if (method === 'assign') return Array.from(membersOf(log, change.value), ([key, value]) => ({ row, kind: 'set', key, value }));
  if (change.key === anyKey || change.key === 'end') return [];
  return method === 'push' ? [{ ...change, key: '.length', value: log.next[row] }] : [change];
}

/** Returns the fields of the object in `row`, as recorded code had set them by then. Each key maps to the row of its value. */
export function membersOf(log: ValueLog, row: ValueIndex, depth = 0): ReadonlyMap<string, ValueIndex> {
  const members = new Map<string, ValueIndex>();
  if (row < 0 || log.shapeOf(row) !== 'object' || depth === maxDepth) return members;
  for (const change of writersOf(log).changesOf(log.objectOf(row))) {
    if (change.row > row) break;
    if (change.key !== anyKey) members.set(change.key, change.value);
    else if (change.kind === 'member' && isSpread(log, change.value))
      for (const [key, value] of membersOf(log, change.value, depth + 1)) members.set(key, value);
  }
  return members;
}

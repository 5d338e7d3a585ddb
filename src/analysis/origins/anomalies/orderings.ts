// Checks one read, or one handover, for each type of anomaly.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import { isBrief } from '../../../model/facts/spots.ts';
import type { FrameIndex, ValueIndex } from '../../../model/trace/values.ts';
import { topLevelName } from '../../../model/userCode.ts';
import { ancestorsOf, commonCallOf, waitingAt } from '../../values/callTree.ts';
import { type Change, isFirstValue, placeAt } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { isSpread } from '../slice/operands.ts';
import type { Handover, Read, SliceNode, SliceRead } from '../slice/slicer.ts';
import type { Anomaly } from './anomaly.ts';
import { findProvenLoss } from './provenLosses.ts';
import { counterpartOf, maxNeighbors, pairOf } from './rivals.ts';

export type Found = Pick<Anomaly, 'type' | 'rank' | 'other' | 'own' | 'waiting' | 'isCertain'> | undefined;

/** A write is searched for among so many writes on the way from the question. */
const maxLaterWrites = 32;

function positionOf({ changes }: Read, row: ValueIndex): number {
  return countBefore(changes.length, (each) => changes[each].row < row);
}

/** The changes from one row up to another one, or the last of them. */
function changesBetween(read: Read, from: ValueIndex, to: ValueIndex): readonly Change[] {
  const end = positionOf(read, to);
  return read.changes.slice(Math.max(positionOf(read, from), end - maxNeighbors), end);
}

/** Whether the call writes a number back without a wait, as `next++` does. No other call can come in between. */
export function isAtomicUpdate(log: ValueLog, read: Read): boolean {
  const { frame, slice } = log.rows;
  const next = read.changes[positionOf(read, read.row)];
  if (next === undefined || slice[next.row] !== slice[read.row] || frame[next.row] !== frame[read.row]) return false;
  return log.statementOf(next.row) === log.statementOf(read.row) || [read.row, next.value].every((row) => isNumber(log, row));
}

function isNumber(log: ValueLog, row: ValueIndex): boolean {
  return row >= 0 && /^-?\d/.test(log.previewOf(row));
}

/** The write of the same state through which the slice has come to this read, or of which the read is a part. */
function writeFrom(log: ValueLog, read: SliceRead): { readonly own: Change | undefined; readonly node: SliceNode } {
  let later = read.node.lastRead;
  for (let count = 0; later !== undefined && later.state !== read.state; count++)
    later = count < maxLaterWrites ? later.node.lastRead : undefined;
  if (later !== undefined || read.of === 'object') return { own: later?.source, node: (later ?? read).node };
  const writeOf = (row: ValueIndex): Change | undefined => {
    const next = read.changes.at(positionOf(read, row));
    return row > read.row && (next?.row === row || next?.value === row) ? next : undefined;
  };
  for (let [node, count] = [read.node.parent, 0]; node !== undefined && count < maxLaterWrites; node = node.parent, count++)
    if (writeOf(node.row) !== undefined) return { own: writeOf(node.row), node };
  return { own: read.of === 'place' ? writeOf(log.rowsOfStatement(read.row).at(-1) ?? -1) : undefined, node: read.node };
}

export function findLostUpdate(log: ValueLog, read: SliceRead): Found {
  const { own, node } = writeFrom(log, read);
  // A package can have read at any time since its call.
  const from = read.of === 'package' && log.spotOf(read.row).role === 'await' ? log.rows.previous[read.row] : read.row;
  if (own === undefined || log.rows.slice[own.row] === log.rows.slice[from]) return undefined;
  const call = commonCallOf(log, read.row, own.row);
  if (call < 0) return undefined;
  const between = changesBetween(read, from, own.row);
  if (between.length === 0 || isPutBack(log, read, between.at(-1)!, call)) return undefined;

  const isData = read.node.indirections === node.indirections;
  const place = isData && read.of === 'place' && own.kind === 'set' ? placeAt(log, read.row) : null;
  if (place !== null) {
    const { other, mayBeIntended } = findProvenLoss(log, place, own, between) ?? {};
    return other && { type: 'lostUpdate', rank: 0, other, own, waiting: waitingAt(log, own.row, other.row), isCertain: !mayBeIntended };
  }

  // The findings have no proof for a whole object, a package or a service.
  const isLost = (change: Change): boolean =>
    (read.of !== 'object' || change.key === own.key) && !log.isSame(change.value, read.row) && !ancestorsOf(log, change.row).includes(call);
  const other = between.find(isLost);
  if (other === undefined) return undefined;
  const waiting = waitingAt(log, own.row, other.row);
  return isData
    ? { type: 'lostUpdate', rank: 0, other, own, waiting, isCertain: true }
    : { type: 'staleCheck', rank: 1, other, own, waiting };
}

/** Whether a change by another call than `call` has given the place the value of the read again. That read is then not stale. */
function isPutBack(log: ValueLog, read: Read, change: Change, call: FrameIndex): boolean {
  const isSameValue = read.of === 'place' && change.kind === 'set' && log.isSame(change.value, read.row);
  return isSameValue && !ancestorsOf(log, change.row).includes(call);
}

/** Another request or call has made the write whose value the read has got. */
export function findForeignWrite(log: ValueLog, read: Read): Found {
  const { row, source: other } = read;
  if (other === undefined || other.kind === 'member' || log.rows.frame[other.row] === log.rows.frame[row]) return undefined;
  if (isFirstValue(log, other) && positionOf(read, other.row) === 0) return undefined;
  const pair = pairOf(log, row, other.row);
  if (pair === null || pair.own.frames.length === 0 || pair.isOwn(other.row)) return undefined;
  const waiting = pair.own.start < other.row ? waitingAt(log, row, other.row) : -1;
  const isLike = (change: Change): boolean =>
    other.kind === 'other' ? log.rows.spot[change.row] === log.rows.spot[other.row] : change.key === other.key && change.kind === 'set';
  const own = changesBetween(read, 0, other.row).findLast((change) => isLike(change) && pair.isOwn(change.row));
  if (own !== undefined && log.isSame(own.value, other.value)) return undefined;
  if (own !== undefined) return { type: 'overwritten', rank: isCounted(log, own) && isCounted(log, other) ? 1 : 0, other, own, waiting };
  // An object that has changed since is a common store, and no leftover of that call.
  const isStore = read.of === 'place' && !isBrief(log.spotOf(row)) && log.previewOf(other.value) !== log.previewOf(row);
  if (isStore) return undefined;
  if (waiting < 0) return pair.areAsync && read.of !== 'object' ? { type: 'shared', rank: 2, other, waiting } : undefined;
  // A call mostly waits for just the first value of a place, and top-level code for any.
  const isNew = !changesBetween(read, 0, waiting).some((each) => each.key === other.key || each.kind === 'insert');
  const isExpected = (isNew && !pair.areRivals) || log.functionOf(log.rows.frame[waiting]).name === topLevelName;
  return isExpected ? undefined : { type: 'interleaved', rank: 2, other, waiting };
}

/** Calls that add to one number lose nothing of each other. */
function isCounted(log: ValueLog, { row }: Change): boolean {
  return log.spotOf(row).isDerived && isNumber(log, row);
}

/** A call that ran beside the reader has made the next change. */
export function findLaterWrite(log: ValueLog, read: Read): Found {
  const { row, changes, of } = read;
  const position = positionOf(read, row + 1);
  const [last, other] = [changes.at(position - 1), changes.at(position)];
  if (other === undefined || log.rows.slice[other.row] === log.rows.slice[row]) return undefined;
  if (of === 'place' && log.rows.preview[other.value] === log.rows.preview[row]) return undefined;
  const pair = pairOf(log, row, other.row);
  if (pair === null) return undefined;
  // Each of two calls can use a field for itself, as long as it does not wait.
  if (position > 0 && log.rows.slice[last!.row] === log.rows.slice[row] && pair.areRivals) return undefined;
  const waiting = pair.other.start < row ? waitingAt(log, other.row, row) : -1;
  // Nothing says that the reader of a whole object has needed this field.
  const isNeeded = of !== 'object' || other.kind !== 'set' || isSpread(log, row);
  if (waiting >= 0) return { type: 'early', rank: pair.areRivals || !isNeeded ? 2 : 1, other, waiting };
  return (of === 'place' || isSpread(log, row)) && pair.own.end >= other.row ? { type: 'stale', rank: 2, other, waiting } : undefined;
}

/** The call that has made the write had started before the one that has made the write before it. */
export function findOvertaken(log: ValueLog, read: Read): Found {
  const own = read.source;
  const other = own && read.changes[positionOf(read, own.row) - 1];
  if (!own || !other || isFirstValue(log, other) || log.rows.slice[other.row] === log.rows.slice[own.row]) return undefined;
  if (log.rows.preview[other.value] === log.rows.preview[own.value] || isCounted(log, own)) return undefined;
  if (other.key !== own.key && (own.kind !== 'insert' || other.kind !== 'insert')) return undefined;
  const pair = pairOf(log, own.row, other.row);
  const waiting = pair !== null && pair.own.start < pair.other.start ? waitingAt(log, own.row, other.row) : -1;
  return waiting < 0 ? undefined : { type: 'overtaken', rank: 1, other, own, waiting };
}

/** The call has made a value of its own at the same expression. */
export function findForeignValue(log: ValueLog, { use, origin }: Handover): Found {
  const pair =
    log.rows.slice[use] === log.rows.slice[origin] || log.threadOf(use) !== log.threadOf(origin) ? null : pairOf(log, use, origin);
  const row = pair?.areRivals && !pair.isOwn(origin) ? counterpartOf(log, origin, use, pair.isOwn) : -1;
  if (row < 0 || (log.shapeOf(row) !== 'function' && log.isSame(row, origin))) return undefined;
  const [own, other] = [row, origin].map((each): Change => ({ row: each, kind: 'member', key: '', value: each }));
  return { type: 'foreign', rank: 0, other, own, waiting: row < origin ? waitingAt(log, use, origin) : -1 };
}

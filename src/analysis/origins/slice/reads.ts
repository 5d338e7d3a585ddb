// Follows a read of a variable, a field or an entry to its write, and an object to its changes.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { anyKey, type Change, isFirstValue, type Place } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { writersOf } from '../../values/writers.ts';
import { isInstance, isSpread } from './operands.ts';
import { followEffects, followRewrite } from './outside.ts';
import { followSharedCell } from './sharedCells.ts';
import type { Criterion, Read, Slicer } from './slicer.ts';

const maxChanges = 8;
const maxScannedChanges = 2000;
const maxScannedRows = 200;

function readOfPlace(log: ValueLog, row: ValueIndex, place: Place, source: Change | undefined): Read {
  return { row, of: 'place', state: `${place.owner} ${place.key}`, changes: writersOf(log).changesAt(place), source };
}

function readOfObject(log: ValueLog, row: ValueIndex, owner: number, source: Change | undefined): Read {
  return { row, of: 'object', state: String(owner), changes: writersOf(log).changesOf(owner), source };
}

/** @returns false if no write has a record, so that the value has come with its object */
export function followPlace(log: ValueLog, { row, subject }: Criterion, place: Place, slicer: Slicer): boolean {
  if (followSharedCell(log, row, place, slicer)) return true;
  const writer = writersOf(log).writerOf(place, row);
  slicer.read(readOfPlace(log, row, place, writer.kind === 'recorded' ? writer.change : undefined));
  if (writer.kind === 'none') return false;
  if (writer.kind === 'moved') return followMoved(log, row, place, writer.change, slicer);
  // As in `const { list = [] } = options`.
  const isDefault =
    writer.kind === 'outside' &&
    log.spotOf(row).memberKey !== '' &&
    log.spotOf(row).use !== 'member' &&
    log.previewOf(writer.change.value) === 'undefined';
  if (isDefault) slicer.step({ type: 'literal', kind: 'constant', from: row });
  else if (writer.kind === 'outside') slicer.step({ type: 'outsideWrite', kind: 'outside', from: row, to: row, change: writer.change });
  if (writer.kind === 'unknown') {
    const isEqual = log.isSame(writer.change?.value ?? row, row);
    slicer.step({ ...writer, type: 'doubt', from: row, to: row, isMinor: isEqual });
    if (writer.change !== null && isEqual) slicer.depend(writer.change.value, 'data');
  }
  if (writer.kind !== 'recorded') return writer.change !== null;
  const { change } = writer;
  followRewrite(log, row, place.owner, change.row, slicer);
  const isLocal = isFirstValue(log, change) || log.rows.frame[change.row] === log.rows.frame[row];
  if (isLocal && log.isSame(change.value, row)) {
    const { role, line } = log.spotOf(change.row);
    slicer.copy(change.value, role !== 'parameter' && line !== log.spotOf(subject).line ? 'stored' : undefined);
  } else {
    addWrite(log, row, place, change, slicer);
    slicer.depend(change.value, 'data');
  }
  if (!isFirstValue(log, change)) followTarget(log, change, slicer);
  return true;
}

/** A write can be wrong in where it goes, and in that it happens at all. */
function followTarget(log: ValueLog, { row, kind }: Change, slicer: Slicer): void {
  const { method, methodKey, keySpot, receiver, holder } = log.spotOf(row);
  if (kind !== 'insert') slicer.depend(log.operandAt(row, method === '' ? keySpot : methodKey), 'address');
  slicer.depend(log.operandAt(row, method === '' ? holder : receiver), 'address', { asOf: -1 });
  followCondition(log, row, slicer);
}

function addWrite(log: ValueLog, read: ValueIndex, place: Place, change: Change, slicer: Slicer): void {
  const { method, key } = log.spotOf(change.row);
  // The only value of a field is mostly that of its constructor.
  const isMinor = writersOf(log).changesAt(place).length === 1 && method === '' && key !== '';
  slicer.step({ type: 'write', kind: 'write', from: change.row, to: read, change, isMinor });
}

/** After a spread, `Object.assign` or a method of an array. */
function followMoved(log: ValueLog, row: ValueIndex, place: Place, change: Change, slicer: Slicer): boolean {
  const sought = { key: place.key, row };
  const hasKey = (part: ValueIndex): boolean => log.previewOf(part).includes(` ${place.key.slice(1)}: `);
  const isCopy = change.kind === 'member' || (log.spotOf(change.row).method === 'assign' && !partsOf(log, change).some(hasKey));
  if (place.key === '.length') return false;
  if (!isCopy) {
    slicer.read(readOfObject(log, row, place.owner, change));
    slicer.step({ type: 'moved', kind: 'change', from: change.row, to: row, change });
    if (followElement(log, row, place.owner, slicer)) return true;
  }
  const parts = lastBefore(writersOf(log).changesAt({ ...place, key: anyKey }), row).flatMap((each) => partsOf(log, each));
  // The last source that has the field gives it its value.
  for (const part of parts.toReversed()) {
    if (followCopied(log, part, sought, slicer)) return true;
    const isLacking = log.previewOf(part).startsWith('{') && !log.previewOf(part).includes('…') && !hasKey(part);
    if (!isLacking) slicer.depend(part, 'data', { sought, asOf: isSpread(log, part) ? part : -1 });
    if (hasKey(part)) return true;
  }
  return (isCopy && followElement(log, row, place.owner, slicer)) || change.kind === 'member';
}

/** @returns whether the object of a row had the sought field, by a recorded write of an equal value */
export function followCopied(log: ValueLog, row: ValueIndex, sought: NonNullable<Criterion['sought']>, slicer: Slicer): boolean {
  const place = { owner: log.objectOf(row), key: sought.key };
  const writer = place.owner === 0 ? null : writersOf(log).writerOf(place, row, -1);
  if (writer?.kind !== 'recorded' || log.rows.preview[writer.change.value] !== log.rows.preview[sought.row]) return false;
  const { change } = writer;
  slicer.read({ ...readOfPlace(log, row, place, change), of: 'object' });
  if (change.kind !== 'member') addWrite(log, row, place, change, slicer);
  slicer.depend(change.value, 'same', {
    sought: null,
    asOf: row,
    ...(log.spotOf(change.value).role === 'literal' && { subject: sought.row }),
  });
  return true;
}

/** The arguments of the method, or else the value. */
function partsOf(log: ValueLog, { row, value, kind }: Change): readonly ValueIndex[] {
  const { method, use, callFirst, receiver } = log.spotOf(row);
  // In `a.push(...b.map(f))`, the spread has no row of its own, and its operands follow the receiver.
  if (kind === 'insert' && use === 'holder') return log.outermost(log.rowsOfStatement(row).slice(0, -1));
  if (method === '' || use !== 'argument' || kind === 'set') return value < 0 ? [] : [value];
  return log.outermost([...log.operandsOf(row, callFirst), row]).filter((each) => log.spotOf(each).index !== receiver);
}

/** For a value that was taken from a collection without a key. @returns false unless exactly one change has put it there */
export function followElement(log: ValueLog, row: ValueIndex, collection: number, slicer: Slicer): boolean {
  const changes = writersOf(log).changesOf(collection);
  const [change, other] = (changes.length > maxScannedChanges ? changesWithEqual(log, changes, row) : changes).filter(
    (each) => each.row < row && log.isSame(each.value, row),
  );
  if (change === undefined || other !== undefined) return false;
  const isPresumed = log.objectOf(row) === 0;
  if (isPresumed || change.kind !== 'member')
    slicer.step({
      type: 'element',
      kind: isPresumed ? 'presumed' : 'change',
      from: change.row,
      to: row,
      change,
      isMinor: change.kind === 'member',
    });
  slicer.depend(change.value, 'data');
  return true;
}

/** In a large collection, the rows with that value are fewer than the changes. None if they are many too. */
function changesWithEqual(log: ValueLog, changes: readonly Change[], row: ValueIndex): readonly Change[] {
  const equal = log.objectOf(row) === 0 ? log.rowsOfPreview(log.rows.preview[row]) : log.rowsOfObject(log.objectOf(row));
  return Array.from(equal.length > maxScannedChanges ? [] : equal).flatMap((each) => {
    const change = changes[countBefore(changes.length, (at) => changes[at].row < each)];
    return change?.row === each ? [change] : [];
  });
}

function lastBefore(changes: readonly Change[], row: ValueIndex): readonly Change[] {
  const end = countBefore(changes.length, (each) => changes[each].row < row);
  return changes.slice(Math.max(0, end - maxChanges), end);
}

/** For an object whose members matter: its last changes, and those of the objects in it. */
export function followContents(log: ValueLog, { row, asOf }: Criterion, slicer: Slicer): void {
  const owner = log.objectOf(row);
  const changes = lastBefore(writersOf(log).changesOf(owner), asOf).filter(
    ({ kind, value }) => kind !== 'member' && (kind !== 'set' || log.shapeOf(value) !== 'function'),
  );
  const last = changes.at(-1);
  if (last === undefined) {
    slicer.read(readOfObject(log, asOf, owner, undefined));
    return isInstance(log, row) ? followEffects(log, row, asOf, -1, slicer) : undefined;
  }
  const isMinor = isInstance(log, row) && changes.every((each) => log.rows.frame[each.row] === log.rows.frame[last.row]);
  slicer.step({ type: 'contents', kind: 'change', from: last.row, to: asOf, changes, isMinor });
  followTarget(log, last, slicer);
  const current = changes.filter((change) => change.kind !== 'set' || changes.findLast(({ key }) => key === change.key) === change);
  for (const [age, change] of current.toReversed().entries()) {
    slicer.read(readOfObject(log, asOf, owner, change));
    for (const part of partsOf(log, change))
      slicer.depend(part, 'data', { rank: 2 * age, asOf: isInstance(log, part) && change.kind === 'set' ? -1 : asOf });
  }
}

/** The last test before a row in its call has decided that the row is reached; −1 if there is none. */
export function conditionOf(log: ValueLog, row: ValueIndex): ValueIndex {
  let test = log.statementOf(row);
  for (let count = 0; test >= 0 && log.spotOf(test).use !== 'tested'; count++) test = count < maxScannedRows ? log.rows.previous[test] : -1;
  return test;
}

export function followCondition(log: ValueLog, row: ValueIndex, slicer: Slicer): void {
  slicer.depend(conditionOf(log, row), 'control', { asOf: -1 });
}

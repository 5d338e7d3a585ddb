// The variables, fields and entries that the rows of `--variables` read and change.

import { type ChangingMethod, isUpsert } from '../../model/facts/spots.ts';
import type { Spot, ValueIndex } from '../../model/trace/values.ts';
import type { ValueLog } from './valueLog.ts';

export interface Place {
  /** The number of an object or a scope. */
  readonly owner: number;
  /** `.name` for a field or an element, `=key` for an entry of a map or a set, and the block and name of a variable. */
  readonly key: string;
}

/** The key of a change that can concern any field, element or entry. */
export const anyKey = '*';

export interface Change {
  readonly row: ValueIndex;
  /** `member`: of a literal. `insert`: into an array. `other`: such as `sort`, `clear` or `Object.assign`. */
  readonly kind: 'set' | 'member' | 'insert' | 'delete' | 'other';
  /** That of a {@link Place}, {@link anyKey}, or `end` for a `push` at an unknown index. */
  readonly key: string;
  /** The row of what was written; −1 if there is none. */
  readonly value: ValueIndex;
}

type Target = 'entry' | 'array' | 'field';

const methods: Readonly<Record<ChangingMethod, readonly [Target, Change['kind']]>> = {
  set: ['entry', 'set'],
  add: ['entry', 'set'],
  delete: ['entry', 'delete'],
  clear: ['entry', 'other'],
  push: ['array', 'insert'],
  unshift: ['array', 'insert'],
  pop: ['array', 'other'],
  shift: ['array', 'other'],
  splice: ['array', 'other'],
  sort: ['array', 'other'],
  reverse: ['array', 'other'],
  fill: ['array', 'other'],
  copyWithin: ['array', 'other'],
  assign: ['field', 'other'],
};

function effectOf(method: string): readonly [Target, Change['kind']] {
  return Object.hasOwn(methods, method) ? methods[method as ChangingMethod] : methods.assign;
}

export function placeOfVariable({ block, key, file }: Spot, scope: number): Place {
  return { owner: scope, key: block === 0 ? key : `${block} ${key} ${file}` };
}

/** What a write can have changed if its object is unknown: the fields of one name, a {@link Target}, or `delete` for any field. */
export function unknownKeyOf({ method, key, role }: Spot): string {
  if (role === 'deleteField' && key === '') return 'delete';
  return method !== '' ? effectOf(method)[0] : key === '' ? 'field' : `.${key}`;
}

function hasEntries(log: ValueLog, row: ValueIndex): boolean {
  return row >= 0 && (log.shapeOf(row) === 'map' || log.shapeOf(row) === 'set');
}

/** The place that a row reads or assigns. Null if it has none, or if its object or key has no record. */
export function placeAt(log: ValueLog, row: ValueIndex): Place | null {
  const spot = log.spotOf(row);
  const { role, key } = spot;
  if (role !== 'field' && role !== 'setField' && role !== 'deleteField' && role !== 'call')
    return log.rows.scope[row] === 0 || log.isStep(row) ? null : placeOfVariable(spot, log.rows.scope[row]);
  const [holder, keyRow] = [log.operandAt(row, spot.holder), log.operandAt(row, spot.keySpot)];
  const isLookup = hasEntries(log, holder) && (key === 'get' || key === 'has' || isUpsert(key));
  const own = role !== 'call' ? (key === '' ? fieldKey(log, keyRow) : `.${key}`) : isLookup ? entryKey(log, keyRow) : anyKey;
  return log.objectOf(holder) === 0 || own === anyKey ? null : { owner: log.objectOf(holder), key: own };
}

/** `a[1]` and `a['1']` are the same field. An object as a key is converted by code of the program. */
function fieldKey(log: ValueLog, row: ValueIndex): string {
  if (row < 0 || log.objectOf(row) !== 0) return anyKey;
  const [preview, identity] = [log.previewOf(row), log.rows.identity[row]];
  return identity !== 0 ? `.${preview} ${identity}` : `.${preview.startsWith("'") ? preview.slice(1, -1) : preview}`;
}

function entryKey(log: ValueLog, row: ValueIndex): string {
  return row < 0 ? anyKey : `=${log.objectOf(row) === 0 ? log.previewOf(row) : ''} ${log.rows.identity[row]}`;
}

/** For the row of a write, or the one before a method that changes a collection. Null if that is a method of the program. */
export function changeAt(log: ValueLog, row: ValueIndex): Change | null {
  const spot = log.spotOf(row);
  if (spot.method !== '') return changeByMethod(log, row, spot);
  const key = placeAt(log, row)?.key ?? anyKey;
  if (spot.role === 'deleteField') return { row, kind: 'delete', key, value: -1 };
  const isCut = key === '.length' && log.shapeOf(log.operandAt(row, spot.holder)) === 'array';
  return { row, kind: 'set', key: isCut ? anyKey : key, value: row };
}

function changeByMethod(log: ValueLog, row: ValueIndex, { method, receiver, methodKey, use, position, index }: Spot): Change | null {
  const [[target, kind], holder] = [effectOf(method), log.operandAt(row, receiver)];
  const value = use === 'argument' && kind !== 'delete' ? row : -1;
  if (target === 'entry')
    return hasEntries(log, holder)
      ? { row, kind, value, key: kind === 'other' ? anyKey : entryKey(log, log.operandAt(row, methodKey)) }
      : null;
  if (target === 'array' && log.shapeOf(holder) !== 'array') return null;
  if (method !== 'push') return { row, kind, value, key: anyKey };
  // The result of `push` is the new length.
  const after = log.next[row];
  const hasLength = position === 1 && after >= 0 && log.spotOf(after).index === index + 1 && log.spotOf(after).key === 'push';
  return { row, kind, value: use === 'holder' ? -1 : row, key: hasLength ? `.${Number(log.previewOf(after)) - 1}` : 'end' };
}

/** The first value of a variable or a member replaces nothing. */
export function isFirstValue(log: ValueLog, { row, kind }: Change): boolean {
  const { role, method } = log.spotOf(row);
  return kind === 'member' || (kind !== 'other' && method === '' && !role.startsWith('set') && role !== 'deleteField');
}

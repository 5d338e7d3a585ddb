// Hashes the arguments and the result of a call of SQLite, without running a getter of the program.

import { unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { apply, getPrototypeOf, isProxy } from '../../../base/intrinsics.ts';
import { util } from '../../../base/nodeUtil.ts';
import { dataProperty, getterOf, isObject } from '../../../base/properties.ts';
import {
  type ContentTools,
  createDraft,
  type Draft,
  isIdentifier,
  maxColumns,
  maxInputs,
  maxRows,
  type SqlShape,
} from '../content/draft.ts';
import type { ValueHasher } from '../content/valueHasher.ts';
import type { Execution, Query } from './query.ts';

const maxBlobBytes = 8192;
// Captured at startup, because the program may replace them.
const { isArray } = Array;
const { isView } = ArrayBuffer;
const { keys } = Object;
const { isUint8Array } = util.types;
const byteLength = getterOf<number>(getPrototypeOf(Uint8Array.prototype), 'byteLength');

export function draftOf(tools: ContentTools, query: Query, args: readonly unknown[]): Draft {
  const draft = createDraft(query.connection.hash);
  query.shape ??= tools.shaperOf('SQLite').ofText(query.sql);
  draft.shape = query.shape.text;
  draft.inputs = query.bound ?? hashInputs(tools.hasher, query.shape, args);
  return draft;
}

function hashInputs(hasher: ValueHasher, { slots }: SqlShape, args: readonly unknown[]): readonly ValueHash[] {
  const { named, positional } = splitArguments(args);
  const inputs: ValueHash[] = [];
  let anonymous = 0;
  let isNumbered = false;
  for (let at = 0; at < slots.length; at++) {
    const { parameter, name, literal } = slots[at]!;
    isNumbered ||= name[0] === '?' && name.length > 1;
    if (parameter < 0) inputs[at] = literal;
    else if (named === undefined && isNumbered) inputs[at] = hashOf(hasher, positional[parameter]);
    // The libraries disagree on whether `?1` takes a position beside named parameters.
    else if (name === '?') inputs[at] = isNumbered ? unknownHash : hashOf(hasher, positional[anonymous++]);
    else inputs[at] = hashOf(hasher, namedValue(named, name));
  }
  return inputs;
}

/** better-sqlite3 also takes positional values in arrays. */
function splitArguments(args: readonly unknown[]): { readonly named: unknown; readonly positional: readonly unknown[] } {
  const positional: unknown[] = [];
  let named: unknown;
  for (let at = 0; at < args.length && at < maxInputs; at++) {
    const value = args[at];
    if (!isRecord(value)) positional[positional.length] = value;
    else if (isProxy(value) || !isArray(value)) named = value;
    else for (let item = 0; item < value.length && item < maxInputs; item++) positional[positional.length] = dataProperty(value, item);
  }
  return { named, positional };
}

function namedValue(named: unknown, name: string): unknown {
  const withPrefix = dataProperty(named, name);
  return withPrefix === undefined ? dataProperty(named, name.slice(1)) : withPrefix;
}

/** SQLite stores a boolean as a number. The `length` of a blob can be a getter of the program, so the hasher gets a plain copy. */
function hashOf(hasher: ValueHasher, value: unknown): ValueHash {
  if (!isObject(value)) return hasher.ofValue(typeof value === 'boolean' ? +value : value);
  if (!isUint8Array(value) || apply(byteLength, value, []) > maxBlobBytes) return unknownHash;
  return hasher.ofValue(apply(byteLength, value, []) === 0 ? '' : new Uint8Array(value));
}

function isRecord(value: unknown): value is object {
  return isObject(value) && !isView(value);
}

export function rowsOf(execution: Execution, result: unknown): readonly unknown[] {
  if (execution === 'all') return isArray(result) ? result : [];
  if (execution === 'get') return result === undefined ? [] : [result];
  return execution === 'next' && dataProperty(result, 'done') === false ? [dataProperty(result, 'value')] : [];
}

/** −1 if unknown. For another statement than a write, `changes` is that of the last write. */
function countOf({ statement, shape }: Query, execution: Execution, result: unknown): number {
  const isWrite = statement?.role === 'write';
  if (execution === 'exec') return -1;
  if (execution === 'run') return isWrite ? Number(dataProperty(result, 'changes') ?? -1) : -1;
  if (isWrite && !shape?.text.toUpperCase().includes('RETURNING')) return -1;
  const { length } = rowsOf(execution, result);
  return execution === 'next' && length > 0 ? -1 : length;
}

export function addResult(draft: Draft, hasher: ValueHasher, query: Query, execution: Execution, result: unknown): void {
  if (!query.shape?.hasData) return;
  draft.count = countOf(query, execution, result);
  const rows = rowsOf(execution, result);
  if (rows.length === 0) return;
  const first = rows[0];
  const hasNames = isRecord(first) && !isArray(first);
  const names = hasNames ? keys(first) : columnsOf(query);
  // After `pluck()`, a row is its first cell.
  const maxWidth = isRecord(first) ? maxColumns : 1;
  for (let row = 0; row < rows.length && row < maxRows; row++) {
    for (let at = 0; at < names.length && at < maxWidth; at++) {
      const name = names[at]!;
      // SQLite names a computed column after its expression, with its literals.
      if (row === 0) draft.columns += isIdentifier(name) ? `${name},` : ',';
      const cell = isRecord(first) ? dataProperty(rows[row], hasNames ? name : at) : rows[row];
      draft.cells[draft.cells.length] = hashOf(hasher, cell);
    }
  }
}

function columnsOf({ connection, prepared }: Query): readonly string[] {
  const columns = prepared === undefined ? [] : (apply(connection.library.columns, prepared, []) as readonly object[]);
  const names: string[] = [];
  for (let at = 0; at < columns.length; at++) names[at] = `${dataProperty(columns[at], 'name') ?? ''}`;
  return names;
}

// Translates between the JSON of etcd and the transactions of the store. In etcd, bytes are in Base64, large numbers are strings, and what
// is zero or empty is missing.

import { RequestError } from '../errors.ts';
import type { Comparison, KeyRange, KeyValue, Operation, OperationResult, Transaction } from '../kv/transaction.ts';

export type Fields = Readonly<Record<string, unknown>>;

const encodeBytes = (bytes: string): string | undefined => Buffer.from(bytes, 'latin1').toString('base64') || undefined;
const encodeNumber = (value: number): string | undefined => (value === 0 ? undefined : `${value}`);

/** As in etcd. */
const maxOperations = 128;
const targets = { VERSION: 'version', CREATE: 'createRevision', MOD: 'modRevision', VALUE: 'value' } as const;
const results = { EQUAL: 'equal', NOT_EQUAL: 'notEqual', GREATER: 'greater', LESS: 'less' } as const;
const operations = { requestPut: 'put', requestRange: 'range', requestDeleteRange: 'delete' } as const;

/** Returns a value of a table, but nothing that every object has, such as `constructor`. */
function lookUp<Value>(table: Readonly<Record<string, Value>>, name: unknown): Value | undefined {
  return typeof name === 'string' && Object.hasOwn(table, name) ? table[name] : undefined;
}

function refuse(code: 'invalid' | 'unsupported', message: string): never {
  throw new RequestError(code, message);
}

/** `Buffer.from` skips what is not Base64, so it would store other bytes than the client meant. */
function decodeBytes(value: unknown, name: string): string {
  const text = typeof value === 'string' ? value.replace(/[\r\n]/g, '') : '?';
  if (text.length % 4 !== 0 || !/^[A-Za-z\d+/]*={0,2}$/.test(text)) refuse('invalid', `The field ${name} is not valid Base64`);
  return Buffer.from(text, 'base64').toString('latin1');
}

function decodeCount(value: unknown): number {
  const count = typeof value === 'string' && /^(0|[1-9]\d*)$/.test(value) ? Number(value) : value;
  if (typeof count === 'number' && Number.isSafeInteger(count) && count >= 0) return count;
  return refuse('invalid', `Expected a number from 0 on, found ${JSON.stringify(value)}`);
}

function decodeList<Item>(decodeItem: (item: unknown) => Item): (list: unknown, name: string) => Item[] {
  return (list, name) =>
    Array.isArray(list) && list.length <= maxOperations
      ? list.map(decodeItem)
      : refuse('invalid', `The field ${name} needs a list of at most ${maxOperations} items`);
}

/** For an option that is supported only with these values, which change nothing. */
function only(...harmless: readonly unknown[]): Decoder {
  return (value, name) => (harmless.includes(value) ? undefined : refuse('unsupported', `The field ${name} is not supported`));
}

type Decoder = (value: unknown, name: string) => unknown;

const keyRange = { key: decodeBytes, rangeEnd: (value: unknown, name: string) => decodeBytes(value, name) || undefined };

/** The supported fields of each message. To ignore others could lose data. */
const messages = {
  put: {
    key: decodeBytes,
    value: decodeBytes,
    lease: only(0, '0'),
    prevKv: only(false),
    ignoreValue: only(false),
    ignoreLease: only(false),
  },
  delete: { ...keyRange, prevKv: only(false) },
  range: {
    ...keyRange,
    limit: decodeCount,
    revision: only(0, '0'),
    sortOrder: only('NONE', 0),
    sortTarget: only('KEY', 0),
    serializable: only(false, true),
    keysOnly: only(false),
    countOnly: only(false),
  },
  comparison: {
    ...keyRange,
    target: (name: unknown) => lookUp(targets, name) ?? refuse('invalid', `The target ${name} is unknown`),
    result: (name: unknown) => lookUp(results, name) ?? refuse('invalid', `The result ${name} is unknown`),
    value: decodeBytes,
    version: decodeCount,
    createRevision: decodeCount,
    modRevision: decodeCount,
  },
  transaction: { compare: decodeList(decodeComparison), success: decodeList(decodeRequest), failure: decodeList(decodeRequest) },
};

/** etcd accepts names such as `range_end` and `rangeEnd`, but no mixture of the two. */
const toCamelCase = (name: string): string =>
  /^[a-z_]+$/.test(name) ? name.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase()) : name;

function entriesOf(fields: unknown): [string, unknown][] {
  const isObject = typeof fields === 'object' && fields !== null && !Array.isArray(fields);
  return isObject ? Object.entries(fields) : refuse('invalid', 'Expected a JSON object');
}

/** A field that is null counts as missing. */
export function decodeFields(fields: unknown, decoders: Readonly<Record<string, Decoder>>): Fields {
  const decoded: Record<string, unknown> = {};
  for (const [originalName, value] of entriesOf(fields)) {
    const name = toCamelCase(originalName);
    const decode = lookUp(decoders, name) ?? refuse('unsupported', `The field ${originalName} is not supported`);
    if (name in decoded) refuse('invalid', `The field ${name} is given twice`);
    decoded[name] = value === null ? undefined : decode(value, originalName);
  }
  return decoded;
}

export function decodeTransaction(fields: unknown): Transaction {
  const transaction: Transaction = decodeFields(fields, messages.transaction);
  for (const branch of [transaction.success ?? [], transaction.failure ?? []]) {
    for (const put of branch.filter(({ kind }) => kind === 'put')) {
      const changesToo = (other: Operation) => other !== put && other.kind !== 'range' && contains(other, put.key);
      if (branch.some(changesToo)) refuse('invalid', 'The transaction changes a key twice');
    }
  }
  return transaction;
}

function contains({ key, rangeEnd }: KeyRange, other: string): boolean {
  return rangeEnd === undefined ? key === other : key <= other && (rangeEnd === '\0' || other < rangeEnd);
}

export function decodeOperation(kind: Operation['kind'], fields: unknown): Operation {
  const decoded = decodeFields(fields, messages[kind]);
  if (!decoded['key']) refuse('invalid', 'The key is missing');
  return { kind, ...decoded, ...(kind === 'put' && { value: decoded['value'] ?? '' }) } as Operation;
}

function decodeRequest(request: unknown): Operation {
  const [first, second] = entriesOf(request);
  if (first === undefined || second !== undefined) refuse('invalid', 'Each request of a transaction has one operation');
  const kind = lookUp(operations, toCamelCase(first[0])) ?? refuse('unsupported', `The operation ${first[0]} is not supported`);
  return decodeOperation(kind, first[1]);
}

function decodeComparison(fields: unknown): Comparison {
  const { key, rangeEnd, target = 'version', result = 'equal', ...operands } = decodeFields(fields, messages.comparison);
  if (!key) refuse('invalid', 'The key is missing');
  if (Object.keys(operands).length > 1) refuse('invalid', 'A comparison has only one of value, version, create_revision and mod_revision');
  return { key, rangeEnd, target, result, operand: operands[target as string] ?? (target === 'value' ? '' : 0) } as Comparison;
}

export function encodeResult(result: OperationResult): object {
  if (result.kind === 'put') return {};
  if (result.kind === 'delete') return { deleted: encodeNumber(result.deleted) };
  const { keyValues, count } = result;
  const more = count > keyValues.length || undefined;
  return { kvs: count === 0 ? undefined : keyValues.map(encodeKeyValue), more, count: encodeNumber(count) };
}

function encodeKeyValue({ key, value, createRevision, modRevision, version }: KeyValue): object {
  const revisions = { create_revision: `${createRevision}`, mod_revision: `${modRevision}`, version: `${version}` };
  return { key: encodeBytes(key), ...revisions, value: encodeBytes(value) };
}

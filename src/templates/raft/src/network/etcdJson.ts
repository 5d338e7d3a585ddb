// Translates between the JSON of etcd and the transactions of the store. In etcd, bytes are in Base64, large numbers are strings, and what
// is zero or empty is missing.

import { RequestError } from '../errors.ts';
import type { Comparison, KeyRange, KeyValue, Operation, OperationResult, Transaction } from '../kv/transaction.ts';

export type Fields = Readonly<Record<string, unknown>>;

const encodeBytes = (bytes: string): string | undefined => Buffer.from(bytes, 'latin1').toString('base64') || undefined;
const encodeNumber = (value: number): string | undefined => (value === 0 ? undefined : `${value}`);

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
  const isCount = typeof value !== 'object' && /^(0|[1-9]\d*)$/.test(String(value)) && Number.isSafeInteger(Number(value));
  return isCount ? Number(value) : refuse('invalid', `Expected a number from 0 on, found ${JSON.stringify(value)}`);
}

/** etcd has the same limit. */
function listOf(list: unknown): readonly unknown[] {
  return Array.isArray(list) && list.length <= 128 ? list : refuse('invalid', 'Expected a list of up to 128 items');
}

type Decoder = (value: unknown, name: string) => unknown;

const decodeBranch = (list: unknown) => listOf(list).map(decodeRequest);
const keyRange = { key: decodeBytes, rangeEnd: (value: unknown, name: string) => decodeBytes(value, name) || undefined };

/** Clients often send a field with its default, which means the same as no field. */
const onlyDefault =
  (...defaults: unknown[]): Decoder =>
  (value, name) =>
    defaults.includes(value) ? undefined : refuse('unsupported', `The field ${name} is not supported`);

/** etcd also knows the target LEASE, and accepts numbers instead of names. */
function decodeName(table: Readonly<Record<string, string>>): Decoder {
  return (value, name) => {
    if (typeof value === 'number' || (table === targets && value === 'LEASE'))
      refuse('unsupported', `The ${name} ${value} is not supported`);
    return lookUp(table, value) ?? refuse('invalid', `The ${name} ${value} is unknown`);
  };
}

/** The supported fields of each message. To ignore others could lose data. */
const messages = {
  put: { key: decodeBytes, value: decodeBytes, lease: onlyDefault(0, '0'), prevKv: onlyDefault(false) },
  delete: { ...keyRange, prevKv: onlyDefault(false) },
  range: { ...keyRange, limit: decodeCount },
  comparison: {
    ...keyRange,
    target: decodeName(targets),
    result: decodeName(results),
    value: decodeBytes,
    version: decodeCount,
    createRevision: decodeCount,
    modRevision: decodeCount,
  },
  transaction: { compare: (list: unknown) => listOf(list).map(decodeComparison), success: decodeBranch, failure: decodeBranch },
};

/** etcd accepts names such as `range_end` and `rangeEnd`, but no mixture of the two. */
const toCamelCase = (name: string): string => (/[A-Z]/.test(name) ? name : name.replace(/_[a-z]/g, (pair) => pair[1]!.toUpperCase()));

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
  const { success = [], failure = [] } = transaction;
  const hasOverlap = [success, failure].some((branch) => branch.some((put) => branch.some((other) => overlaps(put, other))));
  return hasOverlap ? refuse('invalid', 'A key is changed twice') : transaction;
}

function overlaps(put: Operation, other: Operation): boolean {
  if (put.kind !== 'put' || other.kind === 'range' || put === other) return false;
  const { key, rangeEnd = `${key}\0` }: KeyRange = other;
  return key <= put.key && (rangeEnd === '\0' || put.key < rangeEnd);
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

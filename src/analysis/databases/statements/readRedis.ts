// Reads the shape of a command of Redis. Each key is a row, and a field or a member narrows it.

import { createStatement, type Reading, type Statement, type Term } from './statement.ts';

/** The numbers of the inputs, for the first key or field of a command. */
interface Form {
  readonly verb: Statement['verb'];
  readonly field?: number;
  /** An update without one is relative. */
  readonly value?: number;
  /** Set if further fields can follow, or further keys if it has no field: how many inputs each of them takes. */
  readonly stride?: number;
}

const groups: readonly (readonly [commands: string, Form])[] = [
  ['GET GETEX DIGEST STRLEN HGETALL HLEN HVALS HKEYS LLEN LRANGE LINDEX', { verb: 'read' }],
  ['SCARD SMEMBERS ZCARD ZCOUNT ZRANGE ZREVRANGE ZRANGEBYSCORE', { verb: 'read' }],
  ['MGET EXISTS', { verb: 'read', stride: 1 }],
  ['HGET HEXISTS SISMEMBER ZSCORE', { verb: 'read', field: 2 }],
  ['HMGET', { verb: 'read', field: 2, stride: 1 }],
  ['SET SETNX GETSET', { verb: 'update', value: 2 }],
  ['MSET MSETNX', { verb: 'update', value: 2, stride: 2 }],
  ['SETEX PSETEX', { verb: 'update', value: 3 }],
  ['HSET HMSET HSETNX', { verb: 'update', field: 2, value: 3, stride: 2 }],
  ['SADD', { verb: 'update', field: 2, value: 2, stride: 1 }],
  ['ZADD', { verb: 'update', field: 3, value: 2, stride: 2 }],
  ['INCR INCRBY INCRBYFLOAT DECR DECRBY APPEND LPUSH RPUSH', { verb: 'update' }],
  ['HINCRBY HINCRBYFLOAT', { verb: 'update', field: 2 }],
  ['ZINCRBY', { verb: 'update', field: 3 }],
  ['DEL UNLINK GETDEL', { verb: 'delete', stride: 1 }],
  ['DELEX DELIFEQ', { verb: 'delete' }],
  ['HDEL SREM ZREM', { verb: 'delete', field: 2, stride: 1 }],
];
const forms: ReadonlyMap<string, Form> = new Map(groups.flatMap(([commands, form]) => commands.split(' ').map((name) => [name, form])));

/** The options with which the server checks the present value before it writes. `XX` only checks that there is one. */
const conditions: ReadonlySet<string> = new Set(['NX', 'GT', 'LT', 'IFEQ', 'IFNE', 'IFDEQ', 'IFDNE']);
/** An input that follows the value, or the operand of an option, is an option that the tracer did not know. */
const withUnknownOption = /^(?:SET \$1 \$2|DELEX \$1)(?: .*(?:\$\d+|[NX]X|GET|KEEPTTL))? \$/;

export function readRedis(shape: string): Reading {
  const [name, ...words] = shape.split(' ');
  const form = forms.get(name);
  if (form === undefined) return /^(?:EVAL|FCALL|JSON\.)/.test(name) ? 'not understood' : 'no data';

  const inputs = words.filter((word) => word.startsWith('$')).length;
  const isConditional = name.endsWith('NX') || name === 'DELIFEQ' || words.some((word) => conditions.has(word));
  // With `GET`, the reply is the old value, which does not say whether the condition has held.
  if (withUnknownOption.test(shape) || (isConditional && words.includes('GET'))) return 'not understood';
  return offsetsOf(form, inputs).map((offset) => readItem(form, offset, isConditional));
}

/** For each key or field: how many inputs it comes after the first one. */
function offsetsOf({ field = 1, value = 1, stride }: Form, inputs: number): readonly number[] {
  if (stride === undefined) return [0];
  const further = Math.floor((inputs - Math.max(field, value)) / stride);
  return Array.from({ length: 1 + Math.max(0, further) }, (_, at) => at * stride);
}

function readItem({ verb, field, value }: Form, offset: number, isConditional: boolean): Statement {
  const is = (column: string, input: number): Term => ({ kind: 'one of', column, values: [input] });
  const condition = field === undefined ? [is('key', 1 + offset)] : [is('key', 1), is('field', field + offset)];
  if (verb !== 'update') return createStatement({ verb, table: '', condition, returnsAll: verb === 'read', isConditional });

  const assigned: Statement['assigned'] = new Map([['value', value === undefined ? 'server' : value + offset]]);
  const relative = new Set(value === undefined ? ['value'] : []);
  // Each update of Redis is an upsert.
  return createStatement({ verb, table: '', condition, inserted: [assigned], assigned, relative, isConditional });
}

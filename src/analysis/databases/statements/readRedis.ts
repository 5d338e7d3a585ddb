// Reads the shape of a command of Redis. Each key is a row, and a field or a member narrows it.

import { createStatement, type Operand, type Reading, type Statement } from './statement.ts';

interface Form {
  readonly verb: Statement['verb'];
  /** The numbers of the inputs. An update without a `value` is relative. */
  readonly field?: number;
  readonly value?: number;
}

const groups: readonly (readonly [commands: string, Form])[] = [
  ['GET GETEX MGET EXISTS STRLEN HGETALL HMGET HLEN HVALS HKEYS LLEN LRANGE LINDEX', { verb: 'read' }],
  ['SCARD SMEMBERS ZCARD ZCOUNT ZRANGE ZREVRANGE ZRANGEBYSCORE', { verb: 'read' }],
  ['HGET HEXISTS SISMEMBER ZSCORE', { verb: 'read', field: 2 }],
  ['SET SETNX GETSET MSET', { verb: 'update', value: 2 }],
  ['SETEX PSETEX', { verb: 'update', value: 3 }],
  ['HSET HMSET HSETNX', { verb: 'update', field: 2, value: 3 }],
  ['SADD', { verb: 'update', field: 2, value: 2 }],
  ['ZADD', { verb: 'update', field: 3, value: 2 }],
  ['INCR INCRBY INCRBYFLOAT DECR DECRBY APPEND LPUSH RPUSH', { verb: 'update' }],
  ['HINCRBY HINCRBYFLOAT', { verb: 'update', field: 2 }],
  ['ZINCRBY', { verb: 'update', field: 3 }],
  ['DEL UNLINK GETDEL', { verb: 'delete' }],
  ['HDEL SREM ZREM', { verb: 'delete', field: 2 }],
];
const forms: ReadonlyMap<string, Form> = new Map(groups.flatMap(([commands, form]) => commands.split(' ').map((name) => [name, form])));

export function readRedis(shape: string): Reading {
  const [name, ...words] = shape.split(' ');
  const form = forms.get(name);
  if (form === undefined) return /^(?:EVAL|FCALL|JSON\.)/.test(name) ? 'not understood' : 'no data';
  const keys = new Map<string, Operand>([['key', 1]]);
  if (form.field !== undefined) keys.set('field', form.field);
  if (form.verb !== 'update') return createStatement({ verb: form.verb, table: '', keys });
  return createStatement({
    verb: 'update',
    table: '',
    keys,
    assigned: new Map([['value', form.value ?? 'server']]),
    relative: new Set(form.value === undefined ? ['value'] : []),
    isConditional: name.endsWith('NX') || words.some((word) => word === 'NX' || word === 'GT' || word === 'LT'),
  });
}

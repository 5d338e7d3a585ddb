// Tests the decoders of services on bytes: what they name, and that any bytes in any chunks only end their decoding.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Conversation } from '../../../src/tracer/features/services/decoder.ts';
import { protocolOf } from '../../../src/tracer/features/services/protocols.ts';
import { readStatement } from '../../../src/tracer/features/services/sqlStatements.ts';
import { backtick, doubleQuote } from '../../../src/tracer/features/services/sqlWords.ts';
import { type Exchange, little, mongo, my, pg, resp } from '../../support/serviceBytes.ts';

const nameOf = (text: string, quote = doubleQuote): string => readStatement(Buffer.from(text), 0, Buffer.byteLength(text), quote).name;

describe('the name of a statement', () => {
  it.each([
    ['update "shop"."stock" set count = $1', 'UPDATE stock'],
    ['/* from x */ -- from y\n select extract(year from born), a is distinct from b from people', 'SELECT people'],
    ['with old as (select id from a) delete from only b', 'DELETE b'],
    ['create table if not exists seats (id int)', 'CREATE seats'],
    ["select 'a\\', 'from secret'", 'SELECT'],
    ['select $q$ from secret $q$', 'SELECT'],
    ['select /* /* */ from secret */ 1', 'SELECT'],
    ["select -- a\r'b\n from secret'", 'SELECT'],
    ['select * from (select id from inner_table) t', 'SELECT'],
    ['select 1, 2.5e3 from users', 'SELECT users'],
    ["select 1, 'from secret'", 'SELECT'],
    ['select * from 1secret secret', 'SELECT'],
    ['secret from secret', 'command'],
  ])('%j is %s', (text, name) => expect(nameOf(text)).toBe(name));

  it('has its own table after that of another statement with the same hash', () => {
    const tables = ['stock', 'Stock', 'stock'];
    expect(tables.map((table) => nameOf(`update "${table}" set a = b`))).toEqual(tables.map((table) => `UPDATE ${table}`));
  });

  it('ends at a text in double quotes in MySQL', () => {
    expect([nameOf('select * from "secret"', backtick), nameOf('insert ignore into `a b`', backtick)]).toEqual(['SELECT', 'INSERT a b']);
  });
});

const myEof = '\xfe\0\0\x03\0';

const exchanges: Readonly<Record<string, readonly [Exchange, readonly string[]]>> = {
  Postgres: [
    [
      ['written', pg('', '\0\x03\0\0user\0a\0\0')],
      ['read', pg('R', '\0\0\0\0') + pg('Z', 'I')],
      ['written', pg('P', 's\0select a from t\0\0\0') + pg('B', '\0s\0') + pg('S') + pg('B', '\0s\0') + pg('S')],
      ['read', pg('D', 'x'.repeat(9000)) + pg('Z', 'T') + pg('E', 'SERROR\0C42P01\0Msecret\0\0') + pg('Z', 'E')],
    ],
    ['connect', 'ok 0', 'SELECT t', 'SELECT t', 'ok 1 in transaction', '42P01 0 in transaction'],
  ],
  Redis: [
    [
      ['written', resp('get', 'key')],
      ['written', resp('secret') + resp('SUBSCRIBE', 'a', 'b')],
      ['read', '%1\r\n+a\r\n*2\r\n$-1\r\n:1\r\n-SECRET text\r\n'],
      ['read', resp('subscribe', 'a', '1') + resp('message', 'a', 'text') + resp('subscribe', 'b', '2')],
    ],
    ['GET', 'command', 'SUBSCRIBE', 'ok 0', 'error 0', 'take a,text', 'ok 0'],
  ],
  MySQL: [
    [
      ['written', my(1, `${little(0x200)}${'\0'.repeat(28)}root\0`)],
      ['read', my(2, '\0\0\0\x02\0\0\0')],
      ['written', my(0, '\x03select a from t') + my(0, '\x03\0\x01delete from u')],
      ['read', my(1, '\x01', '\x03def', myEof, '\0', myEof) + my(1, '\xff\x7a\x04#42S02secret')],
    ],
    ['connect', 'ok 0', 'SELECT t', 'DELETE u', 'ok 1 in transaction', 'error 1146 0 in transaction'],
  ],
  MongoDB: [
    [
      ['written', mongo(1, 0, `\x10hello\0${little(1)}`)],
      ['read', mongo(9, 1, '')],
      ['written', mongo(2, 0, `\x02find\0${little(6)}users\0`)],
      ['read', mongo(10, 2, `\x10code\0${little(13)}`)],
    ],
    ['connect', 'ok 0', 'find users', 'error 13 0'],
  ],
};

/** Splits all but the first write into chunks, which share one buffer as with `onread`. */
function decode(exchange: Exchange, chunkBytes: number): readonly string[] {
  const log: string[] = [];
  const conversation: Conversation = {
    sent: (statement) => log.push(statement?.name ?? ''),
    answered: (error, isInTransaction, rows) =>
      log.push(`${error === '' ? 'ok' : error} ${rows}${isInTransaction ? ' in transaction' : ''}`),
    failing: () => {},
    abandoned: () => log.push('abandoned'),
    link: (_link, role, _offset, parts) => log.push(`${role} ${parts}`),
  };
  const first = Buffer.from(exchange[0]![1], 'latin1');
  const decoder = new (protocolOf(first, first.length)!.Decoder)(conversation);
  const shared = Buffer.alloc(chunkBytes);
  decoder.written(first, first.length);
  for (const [direction, text] of exchange.slice(1))
    for (let at = 0; at < text.length; at += chunkBytes)
      decoder[direction](shared, shared.write(text.slice(at, at + chunkBytes), 'latin1'));
  return log;
}

describe.each(Object.entries(exchanges))('the decoder of %s', (_service, [exchange, expected]) => {
  it('finds the same commands and answers in chunks of any size', () => {
    for (const chunkBytes of [1, 2, 3, 5, 7, 22, 100, 20_000]) expect(decode(exchange, chunkBytes)).toEqual(expected);
  });

  it('goes on or stops in its own way at damaged bytes', async () => {
    const damage = fc.tuple(fc.nat(), fc.nat(80), fc.uint8Array({ maxLength: 6 }), fc.nat(6));
    await fc.assert(
      fc.property(fc.array(damage, { minLength: 1, maxLength: 4 }), fc.integer({ min: 1, max: 200 }), (damages, chunkBytes) => {
        const damaged = exchange.map(([direction, text]): ['written' | 'read', string] => [direction, text]);
        for (const [part, at, bytes, removed] of damages) {
          const own = damaged[1 + (part % (damaged.length - 1))]!;
          own[1] = own[1].slice(0, at) + Buffer.from(bytes).toString('latin1') + own[1].slice(at + removed);
        }
        try {
          decode(damaged, chunkBytes);
        } catch (error) {
          expect(String(error)).toBe('Error: unknown bytes');
        }
      }),
      { numRuns: 500 },
    );
  });
});

it('recognizes no service in HTTP, JSON or TLS', () => {
  const texts = ['GET / HTTP/1.1\r\n\r\n', '{"type":"vote"}\n', `\x16\x03\x01${'\0'.repeat(60)}`, '* OK\r\n'];
  expect(texts.map((text) => protocolOf(Buffer.from(text, 'latin1'), text.length))).toEqual(texts.map(() => undefined));
});

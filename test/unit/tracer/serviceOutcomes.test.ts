// Tests the outcomes that a connection to a service records: the true one, or `unknown` if its decoder can't be sure.

import { describe, expect, it } from 'vitest';
import { reportFailures } from '../../../src/tracer/base/guard.ts';
import type { SentCommand } from '../../../src/tracer/features/services/commandRecorder.ts';
import { expect as expectBytes } from '../../../src/tracer/features/services/decoder.ts';
import { protocolOf } from '../../../src/tracer/features/services/protocols.ts';
import { type ConnectionDependencies, ServiceConnection } from '../../../src/tracer/features/services/serviceConnection.ts';
import { bson, type Exchange, little, mongo, my, pg, resp } from '../../support/serviceBytes.ts';

/** Closes the connection after the exchange. `stopped`: the decoding has ended before that. */
function outcomesOf(exchange: Exchange, chunkBytes: number): readonly string[] {
  const log: string[] = [];
  const ended = (_address: unknown, { statement, error, rows }: SentCommand, step: string): void => {
    if (statement !== null && statement.role !== 'connect' && step !== 'failing')
      log.push(`${statement.name}: ${step}${error ? ` (${error})` : ''}${rows > 0 ? `, ${rows} rows` : ''}`);
  };
  const recorder = { clock: { time: 0 }, now() {}, requestFlush() {}, observe() {}, noteLoss: () => log.push('stopped') };
  const parts = { recorder, commands: { sent() {}, ended }, link() {} } as unknown as ConnectionDependencies;
  const first = Buffer.from(exchange[0]![1], 'latin1');
  const connection = new ServiceConnection(parts, protocolOf(first, first.length)!, 1, '');
  connection.written(first, first.length);
  const shared = Buffer.alloc(chunkBytes);
  for (const [direction, text] of exchange.slice(1))
    for (let at = 0; at < text.length; at += chunkBytes)
      connection[direction](shared, shared.write(text.slice(at, at + chunkBytes), 'latin1'));
  connection.end('lost');
  return log;
}

function check(exchange: Exchange, expected: readonly string[]): void {
  for (const chunkBytes of [20_000, 3]) expect(outcomesOf(exchange, chunkBytes)).toEqual(expected);
}

/** The client writes the first text, reads the second, and so on. */
const turns = (...texts: string[]): Exchange => texts.map((text, at) => [at % 2 === 0 ? 'written' : 'read', text]);

describe('MySQL', () => {
  const [ok, eof, lastOk, column] = ['\0\0\0\x02\0\0\0', '\xfe\0\0\x02\0', '\xfe\0\0\x02\0\0\0', '\x03def'];
  const login = (capabilities: number): string[] => [my(1, `${little(0x200 | capabilities)}${'\0'.repeat(28)}root\0`), my(2, ok)];
  const withEofs = (...texts: string[]): Exchange => turns(...login(0), ...texts);
  const withoutEofs = (...texts: string[]): Exchange => turns(...login(0x1000000), ...texts);
  const [select, commit] = [my(0, '\x03select a from t'), my(0, '\x03commit')];
  const prepare = my(0, '\x16select a from t');
  const prepared = `\0${little(7)}\x01\0\0\0\0\0\0`;
  const execute = (id: number): string => my(0, `\x17${little(id)}\0${little(1)}`);
  const executed = ['prepare SELECT t: succeeded', 'SELECT t: succeeded, 2 rows', 'COMMIT: succeeded'];

  it('follows a result whose columns the client has cached', () => {
    const rows = ['\0\0a', '\0\0b'];
    check(withoutEofs(prepare, my(1, prepared, column), execute(7), my(1, '\x01\0', ...rows, lastOk), commit, my(1, ok)), executed);
    check(withEofs(prepare, my(1, prepared, column, eof), execute(7), my(1, '\x01\0', eof, ...rows, eof), commit, my(1, ok)), executed);
  });

  it('names statement −1 after the last one that was prepared', () => {
    const answers = my(1, prepared, column) + my(1, '\x01\x01', column, '\0\0a', '\0\0b', lastOk);
    check(withoutEofs(prepare + execute(-1), answers, commit, my(1, ok)), executed);
  });

  it('follows a bulk execution', () =>
    check(withoutEofs(my(0, '\x16insert into t') + my(0, `\xfa${little(-1)}\x80\0`), my(1, `\0${little(7)}\0\0\0\0\0\0\0`) + my(1, ok)), [
      'prepare INSERT t: succeeded',
      'INSERT t: succeeded',
    ]));

  it('takes no packet of a long file for a command', () => {
    const file = my(2, ...Array<string>(300).fill('\x03drop table secret'), '');
    check(withEofs(my(0, '\x03load data'), my(1, '\xfbname'), file, my(303, ok), commit, my(1, ok)), [
      'LOAD: succeeded',
      'COMMIT: succeeded',
    ]);
  });

  it('takes a report of progress for no error', () =>
    check(withEofs(commit, my(1, '\xff\xff\xff\x01\x01\x02\0\0\0\0', ok)), ['COMMIT: succeeded']));

  it('follows a cursor', () => {
    const opened = my(1, '\x01', column, '\xfe\0\0\x42\0');
    check(withEofs(prepare, my(1, prepared, column, eof), execute(7), opened, my(0, `\x1c${little(7)}${little(9)}`), my(1, '\0\0a', eof)), [
      'prepare SELECT t: succeeded',
      'SELECT t: succeeded',
      'SELECT t: succeeded, 1 rows',
    ]);
  });

  it('accepts an answer to the end of the session', () => check(withEofs(my(0, '\x01'), my(1, ok)), []));

  it.each([
    ['a row in place of a column', withEofs(select, my(1, '\x02', column, '\x01a'))],
    ['an EOF packet that the client has declined', withoutEofs(select, my(1, '\x01', column, eof))],
    ['a packet that is out of sequence', withEofs(select, my(5, ok))],
  ])('knows no outcome after %s', (_what, exchange) => check(exchange, ['SELECT t: unknown', 'stopped']));

  it('takes no answer for a row of the result before it', () =>
    check(withoutEofs(select, my(1, '\x01', column, '\x01a'), commit, my(1, ok)), ['SELECT t: unknown', 'COMMIT: unknown', 'stopped']));

  it('calls a command lost only if no part of its answer has arrived', () => {
    check(withEofs(select), ['SELECT t: lost']);
    check(withEofs(select, my(0, '\xff\xbf\x0f#HY000idle')), ['SELECT t: lost']);
    check(withEofs(select + commit, my(1, '\x01', column, eof)), ['SELECT t: unknown', 'COMMIT: unknown']);
  });
});

describe('Redis', () => {
  const confirm = (kind: string, count: number, type = '*'): string => `${type}3\r\n$${kind.length}\r\n${kind}\r\n$1\r\na\r\n:${count}\r\n`;
  const [get, wrongType] = [resp('GET', 'a'), '-WRONGTYPE no\r\n'];

  it('counts sharded subscriptions apart from the others', () =>
    check(
      turns(
        resp('SSUBSCRIBE', 'a'),
        confirm('ssubscribe', 1),
        resp('UNSUBSCRIBE'),
        confirm('unsubscribe', 0) + resp('smessage', 'a', 'text'),
        resp('PING'),
        resp('pong', ''),
      ),
      ['SSUBSCRIBE: succeeded', 'UNSUBSCRIBE: succeeded', 'PING: succeeded'],
    ));

  it('ends an UNSUBSCRIBE without channels with the last channel, although a pattern remains', () =>
    check(
      turns(
        resp('PSUBSCRIBE', 'a'),
        confirm('psubscribe', 1),
        resp('SUBSCRIBE', 'a', 'b') + resp('UNSUBSCRIBE') + resp('UNSUBSCRIBE'),
        confirm('subscribe', 2) + confirm('subscribe', 3) + confirm('unsubscribe', 2) + confirm('unsubscribe', 1),
      ),
      ['PSUBSCRIBE: succeeded', 'SUBSCRIBE: succeeded', 'UNSUBSCRIBE: succeeded', 'UNSUBSCRIBE: lost'],
    ));

  it('follows a connection back to RESP 2', () =>
    check(
      turns(
        resp('HELLO', '3'),
        `%0\r\n>1\r\n+invalidate\r\n`,
        resp('HELLO', '2') + resp('SUBSCRIBE', 'a', 'b') + get,
        resp('proto', '2') + confirm('subscribe', 1) + confirm('subscribe', 2) + wrongType,
      ),
      ['SUBSCRIBE: succeeded', 'GET: failed (WRONGTYPE)'],
    ));

  it('finds an error and a push behind their attributes', () =>
    check(turns(get, `|1\r\n+a\r\n:1\r\n>1\r\n+invalidate\r\n|1\r\n+a\r\n:1\r\n${wrongType}`), ['GET: failed (WRONGTYPE)']));

  it.each([
    ['*-1', 'failed (WATCH)'],
    ['_', 'failed (WATCH)'],
    ['*0', 'succeeded'],
    ['*1\r\n$-1', 'succeeded'],
  ])('tells from the answer %j whether a watched key has aborted a transaction', (answer, outcome) =>
    check(turns(resp('MULTI'), '+OK\r\n', resp('EXEC'), `${answer}\r\n`), ['MULTI: succeeded', `EXEC: ${outcome}`]),
  );

  it('knows no outcome of a queued command, and fails the transaction with its error', () =>
    check(
      turns(
        resp('MULTI') + resp('INCR', 'n') + resp('LPUSH', 'n', 'a') + resp('EXEC'),
        '+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n:1\r\n-WRONGTYPE no list\r\n',
      ),
      ['MULTI: succeeded', 'INCR: unknown', 'LPUSH: unknown', 'EXEC: failed (WRONGTYPE)'],
    ));

  it('knows no outcome after a subscription in a transaction', () =>
    check(turns(resp('MULTI'), '+OK\r\n', resp('SUBSCRIBE', 'a', 'b') + resp('EXEC'), '+QUEUED\r\n'), [
      'MULTI: succeeded',
      'SUBSCRIBE: unknown',
      'EXEC: unknown',
      'stopped',
    ]));

  it('knows no outcome after a push inside an answer', () =>
    check(turns(resp('EXEC'), '', get, '*1\r\n>1\r\n+invalidate\r\n:1\r\n'), ['EXEC: unknown', 'GET: unknown', 'stopped']));

  it('calls a command lost only if no part of its answer has arrived', () => {
    check(turns(get), ['GET: lost']);
    check(turns(get, '*2\r\n:1\r\n'), ['GET: unknown']);
  });
});

describe('MongoDB', () => {
  const exchange = (...texts: string[]): Exchange => turns(mongo(1, 0, `\x10hello\0${little(1)}`), mongo(9, 1, ''), ...texts);
  const compressed = (id: number, to: number): string => `${[33, id, to, 2012, 2013, 50].map(little).join('')}\x02anything`;
  const request = (name: string): string => mongo(2, 0, `\x02${name}\0${little(2)}t\0`);
  const ok = '\x01ok\0\0\0\0\0\0\0\xf0\x3f';
  const long = (name: string): string => `\x03${name}\0${bson(`\x02a\0${little(9001)}${'x'.repeat(9000)}\0`)}`;
  const writeErrors = `\x04writeErrors\0${bson(`\x030\0${bson(`\x10code\0${little(11000)}`)}`)}`;

  it('knows no outcome of a compressed answer, and goes on', () =>
    check(exchange(compressed(3, 0), compressed(10, 3), request('find'), mongo(11, 2, ok)), ['command: unknown', 'find t: succeeded']));

  it('knows that a compressed command may ask for no answer', () => {
    check(exchange(compressed(3, 0) + request('find'), mongo(11, 2, ok)), ['command: unknown', 'find t: succeeded']);
    check(exchange(compressed(3, 0)), ['command: unknown']);
  });

  it.each([
    ['a failed write', 'insert', writeErrors + ok, 'insert t: failed (error 11000)'],
    ['a failed write concern', 'insert', `\x03writeConcernError\0${bson(`\x10code\0${little(64)}`)}${ok}`, 'insert t: failed (error 64)'],
    ['a failed part of a bulk write', 'bulkWrite', `\x10nErrors\0${little(1)}${ok}`, 'bulkWrite: failed (error)'],
    ['an error behind binary data', 'find', `\x05id\0${little(1)}\0x\x10ok\0${little(0)}`, 'find t: failed (error)'],
    ['a long result of a read', 'find', long('cursor') + ok, 'find t: succeeded'],
    ['a long result of a write, whose errors come last', 'update', long('upserted') + writeErrors + ok, 'update t: unknown'],
  ])('judges %s', (_what, name, fields, outcome) => check(exchange(request(name), mongo(10, 2, fields)), [outcome]));

  it('calls a command lost only if no part of its answer has arrived', () => {
    check(exchange(request('find')), ['find t: lost']);
    check(exchange(request('find'), mongo(10, 2, ok).slice(0, -1)), ['find t: unknown']);
  });
});

describe('Postgres', () => {
  const ready = pg('Z', 'I');
  const exchange = (...texts: string[]): Exchange => turns(pg('', '\0\x03\0\0user\0a\0\0'), ready, ...texts);
  const extended = (text: string): string => pg('P', `\0${text}\0\0\0`) + pg('B', '\0\0') + pg('E', '\0\0\0\0\0');
  const [sync, commit, copyIn, done] = [pg('S'), pg('Q', 'commit\0'), pg('G', '\0\0\0'), pg('C', 'DONE\0')];

  it('follows a copy, during which the server ignores a Sync', () =>
    check(exchange(extended('copy t') + sync, copyIn, pg('c') + sync, done + ready, commit, done + ready), [
      'COPY t: succeeded',
      'COMMIT: succeeded',
    ]));

  it('knows no outcome if a Sync may have been sent during a copy', () =>
    check(exchange(extended('copy t') + sync + pg('c') + sync + commit, copyIn + done + ready + done + ready), [
      'COPY t: unknown',
      'COMMIT: unknown',
      'stopped',
    ]));

  it('knows no outcome of a query before the Sync of another command', () =>
    check(exchange(extended('delete from t') + commit, done + done + ready), ['DELETE t: unknown', 'stopped']));

  it('takes no ReadyForQuery for the answer to a command without a Sync', () =>
    check(exchange(extended('delete from t'), ready), ['DELETE t: unknown', 'stopped']));

  it('calls a command lost only if no message is incomplete', () => {
    check(exchange(commit, pg('E', 'SFATAL\0C57P01\0\0')), ['COMMIT: lost']);
    check(exchange(commit, done.slice(0, -1)), ['COMMIT: unknown']);
  });
});

it('a fault of a decoder is reported, and unknown bytes are not', () => {
  const reported: string[] = [];
  reportFailures((part, error) => reported.push(`${part}: ${error}`));
  const recorder = { clock: { time: 0 }, now() {}, requestFlush() {}, observe() {}, noteLoss() {} };
  const parts = { recorder, commands: { sent() {}, ended() {} }, link() {} };
  const fault = () => {
    throw new TypeError('planted');
  };
  for (const read of [() => expectBytes(false), fault]) {
    class Decoder {
      read = read;
    }
    new ServiceConnection(parts as never, { service: 0, Decoder } as never, 1, '').read(Buffer.alloc(1), 1);
  }
  expect(reported).toEqual(['services: TypeError: planted']);
});

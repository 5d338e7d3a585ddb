// Tests the contents that the decoders read from bytes. support/commandContents.ts has real clients and servers.

import { describe, expect, it } from 'vitest';
import { isDateHash, nullHash, unknownHash } from '../../../src/model/trace/commandContent.ts';
import type { ContentTools, Draft } from '../../../src/tracer/features/services/content/draft.ts';
import { SqlShaper } from '../../../src/tracer/features/services/content/sqlShaper.ts';
import { ValueHasher } from '../../../src/tracer/features/services/content/valueHasher.ts';
import type { Conversation } from '../../../src/tracer/features/services/decoder.ts';
import { protocolOf } from '../../../src/tracer/features/services/protocols.ts';
import { bson, little, mongo, my, pg, resp } from '../../support/serviceBytes.ts';

const hasher = new ValueHasher('0123456789abcdeffedcba9876543210');
const contents: ContentTools = { isRecording: true, hasher, shaperOf: (dialect) => new SqlShaper(hasher, dialect) };
const hashes = (...values: unknown[]): number[] => values.map((value) => hasher.ofValue(value));
const long = 'x'.repeat(9000);
const unreadable = { shape: '', inputs: [], columns: '', cells: [], count: -1 };

function decode(turns: readonly string[], chunkBytes: number) {
  const commands: { name: string; draft: Draft }[] = [];
  const sent: Conversation['sent'] = (statement, draft) => statement && draft && commands.push({ name: statement.name, draft });
  const first = Buffer.from(turns[0], 'latin1');
  const { Decoder } = protocolOf(first, first.length)!;
  const decoder = new Decoder({ contents, sent, answered() {}, abandoned() {}, failing() {}, link() {} });
  decoder.written(first, first.length);
  const chunk = Buffer.alloc(chunkBytes);
  for (const [turn, text] of turns.slice(1).entries())
    for (let at = 0; at < text.length; at += chunkBytes)
      decoder[turn % 2 === 0 ? 'read' : 'written'](chunk, chunk.write(text.slice(at, at + chunkBytes), 'latin1'));
  return commands.filter(({ draft }) => draft.shape !== null).map(({ name, draft }) => ({ name, ...draft }));
}

/** The client writes the first text, reads the second, and so on. The size of the chunks must not matter. */
function contentsOf(...turns: string[]) {
  const whole = decode(turns, 30_000);
  expect(decode(turns, 3)).toEqual(whole);
  return whole;
}

describe('Postgres', () => {
  const big = (value: number): string => [...little(value)].reverse().join('');
  const list = (...items: string[]): string => big(items.length).slice(2) + items.join('');
  const values = (...items: (string | null)[]): string => list(...items.map((item) => (item === null ? big(-1) : big(item.length) + item)));
  const column = (name: string, type: number): string => `${name}\0${'\0'.repeat(6)}${big(type)}${'\0'.repeat(8)}`;
  const ready = pg('Z', 'I');
  const done = (tag: string): string => pg('C', `${tag}\0`) + ready;
  const query = (sql: string): string => pg('Q', `${sql}\0`);
  const bind = (format: string, ...items: string[]): string => pg('B', `\0s\0${format}${values(...items)}${format}`) + pg('E');
  const prepare = pg('P', 's\0select * from t where a = $1 and b = $2\0\0\0');
  const run = (...turns: string[]) => contentsOf(pg('', `${big(3 << 16)}user\0ann\0database\0shop\0\0`), ready, ...turns).slice(1);

  it('has the first four rows, the count and the database', () => {
    const rows = ['1', null, long, '4', '5'].map((value) => pg('D', values(value))).join('');
    const answer = pg('T', list(column('a', 25))) + rows + done('SELECT 5');
    expect(run(query('select a from t'), answer, query('insert into t values (7)'), done('INSERT 0 12'))).toMatchObject([
      { columns: 'a,', cells: hashes(1, null, undefined, 4), count: 5, database: hasher.ofValue('shop') },
      { shape: 'insert into t values ($1)', inputs: hashes(7), count: 12 },
    ]);
  });

  it('hashes binary values as their texts, by the types that an earlier command has asked for', () => {
    const description = pg('t', list(big(20), big(16))) + pg('T', list(column('a', 21), column('b', 2950), column('c', 1082))) + ready;
    const row = pg('D', values('\xff\xf9', '\xab'.repeat(16), big(1))) + done('SELECT 1');
    const [{ inputs, cells }] = run(prepare + pg('S'), description, bind(list('\0\x01'), big(0) + big(7), '\x01') + pg('S'), row);
    expect(inputs).toEqual(hashes(7, true));
    expect(cells.slice(0, 2)).toEqual(hashes(-7, 'abababab-abab-abab-abab-abababababab'));
    expect(isDateHash(cells[2])).toBe(true);
  });

  it.each([
    ['{"a b"}', 'ARRAY[$2]', 'a b'],
    ['{7}', 'ARRAY[$2]', 7],
    ['{"a","b"}', '$2', '{"a","b"}'],
    ['{"a\\\\b"}', '$2', '{"a\\\\b"}'],
    ['{NULL}', '$2', '{NULL}'],
    ['{{7}}', '$2', '{{7}}'],
    ['{}', '$2', '{}'],
  ])('the parameter %s of ANY has the shape %s', (array, argument, input) => {
    const parse = pg('P', 's\0select * from t where a = $1 and b = any($2::text[])\0\0\0');
    expect(run(parse + bind(list(), '{1}', array) + pg('S'), done('SELECT 0'))).toMatchObject([
      { shape: `select * from t where a = $1 and b = any(${argument}::text[])`, inputs: hashes('{1}', input) },
    ]);
  });

  it('has another database for each search path of a startup message', () => {
    const databaseWith = (settings: string): number =>
      contentsOf(pg('', `${big(3 << 16)}database\0shop\0user\0ann\0${settings}\0`), ready, query('select a from t'))[1].database;
    const ofTenant = ['search_path\0a\0', 'options\0-c search_path=a\0', 'options\0-c search_path=b --search_path=a -c jit=off\0'];
    const usual = ['', 'options\0-c jit=off\0', 'search_path\0public\0'];
    expect(usual.map(databaseWith)).toEqual(hashes('shop', 'shop', 'shop'));
    expect(new Set(ofTenant.map(databaseWith)).size).toBe(1);
    expect(new Set(['', ofTenant[0], 'options\0-csearch_path=b\0', 'options\0-c search_path=a\\ b\0'].map(databaseWith)).size).toBe(4);
  });

  it('has the settings of a startup message that choose rows, as statements', () => {
    const settings = "database\0shop\0user\0o'a\0application_name\0web\0options\0-c search_path=a,b -c jit=off --app.tenant=x\\ y\0";
    expect(contentsOf(pg('', `${big(3 << 16)}${settings}\0`), ready)).toMatchObject([
      {
        shape: 'SET SESSION AUTHORIZATION $1; SET search_path = a,b; SET app.tenant = $2',
        inputs: hashes("o'a", 'x y'),
        database: hasher.ofValue('shop'),
      },
    ]);
  });

  it('has no shape for a long statement, a batch or wrong syntax', () => {
    expect(run(query(`select ${long}`), done('SELECT 0'))).toMatchObject([unreadable]);
    expect(run(prepare + bind(list(), 'a', 'b').repeat(2) + pg('S'), done('SELECT 0'))).toMatchObject([unreadable]);
    expect(run(query('select a hush hush'), pg('E', 'C42601\0\0') + ready)).toMatchObject([unreadable]);
  });

  it('has no result for a statement that uses no data, nor for several statements', () => {
    const result = pg('T', list(column('a', 25))) + pg('D', values('b')) + pg('C', 'SELECT 1\0');
    expect(run(query('show a'), result + ready)).toMatchObject([{ ...unreadable, shape: 'show' }]);
    expect(run(query('select a; select a'), result + result + ready)).toMatchObject([{ cells: [], count: -1 }]);
  });

  it('names a query whose length is the code of a dot', () => {
    expect(run(query('select a from t'.padEnd(41)))).toMatchObject([{ name: 'SELECT t' }]);
  });
});

describe('Redis', () => {
  const command = (text: string): string => resp(...text.split(' '));

  it.each([
    ['set nx px px 100 nx', 'SET $1 $2 PX $3 NX', ['nx', 'px', 100]],
    ['set k v ifdeq d ex 5', 'SET $1 $2 IFDEQ $3 EX $4', ['k', 'v', 'd', 5]],
    ['delex k ifeq v', 'DELEX $1 IFEQ $2', ['k', 'v']],
    ['zadd k gt 1 nx', 'ZADD $1 GT $2 $3', ['k', 1, 'nx']],
    ['eval hush 2 a b hush', 'EVAL $1 $2', ['a', 'b']],
    ['publish news hush', 'PUBLISH $1', ['news']],
    ['subscribe a b', 'SUBSCRIBE $1 $2', ['a', 'b']],
    ['hello 3 auth ann hush', 'HELLO', []],
    ['hush hush', '', []],
  ])('%j has the shape %j', (text, shape, inputs) => {
    expect(contentsOf(command(text))).toMatchObject([{ shape, inputs: hashes(...inputs) }]);
  });

  it.each([
    ['$-1', [], 0],
    ['_', [], 0],
    ['*0', [], 0],
    [':0', [0], 0],
    ['$1\r\n0', [0], 1],
    ['-ERR hush', [], -1],
  ])('the reply %j has the cells %j and the count %i', (reply, cells, count) => {
    expect(contentsOf(command('get k'), `${reply}\r\n`)).toMatchObject([{ cells: hashes(...cells), count }]);
  });

  it('has the number of receivers of a publication', () => {
    const contents = contentsOf(command('publish news a').repeat(2), ':0\r\n:3\r\n');
    expect(contents.map(({ count }) => count)).toEqual([0, 3]);
  });

  it('has one cell for a list, which is unknown if a part is', () => {
    const replies = [resp('a', 'b'), resp('a', 'b'), resp('b', 'a'), resp(long, 'a'), `*1\r\n${resp('a')}`];
    const [first, same, other, ...rest] = contentsOf(command('hvals k').repeat(5), replies.join('')).map(({ cells }) => cells);
    expect(same).toEqual(first);
    expect(other).not.toEqual(first);
    expect(rest).toEqual([[unknownHash], [unknownHash]]);
  });

  it('follows SELECT, and has no count for a queued command', () => {
    const [, , queued] = contentsOf(['select 3', 'multi', 'incr k'].map(command).join(''), '+OK\r\n+OK\r\n+QUEUED\r\n');
    expect(queued).toMatchObject({ shape: 'INCR $1', database: hasher.ofValue(3), cells: [], count: -1 });
  });
});

describe('MySQL', () => {
  const texts = (...items: string[]): string => items.map((item) => String.fromCharCode(item.length) + item).join('');
  const column = (table: string, name: string, type: string): string =>
    `${texts('def', table, table, table, name, '', 'of MariaDB')}\x0c\0\0\0\0\0\0${type}\0\0\0\0\0`;
  const ok = '\0\x03\0\x02\0\0\0';
  const lastOk = '\xfe\0\0\x02\0\0\0';
  const query = (sql: string): string => my(0, `\x03${sql}`);
  const run = (...turns: string[]) => contentsOf(my(1, `${little(0x9000208)}${'\0'.repeat(28)}root\0\x02pwshop\0`), my(2, ok), ...turns);

  it('does not name a column after a literal', () => {
    const answer = my(1, '\x02', column('t', 'a', '\x03'), column('', 'hush', '\xfd'), `\xfb${texts('hush')}`, lastOk);
    expect(run(query('select *, "hush" from t'), answer)).toMatchObject([{ columns: 'a,,', cells: hashes(null, 'hush'), count: 1 }]);
  });

  it('has the count of a change, and follows USE', () => {
    const change = [query('delete from t'), my(1, ok)];
    const [before, , after] = run(...change, query('use `other`'), my(1, ok), ...change);
    expect([before.count, before.database, after.database]).toEqual([3, ...hashes('shop', 'other')]);
  });

  it('has no shape for a long statement, nor for a backslash that the server takes literally', () => {
    const withoutEscapes = my(1, '\0\0\0\x02\x02\0\0');
    expect(run(query(`select ${long}`), withoutEscapes, query("select 'a\\', ' hush \\', '"))).toMatchObject([unreadable, unreadable]);
    expect(run(query('do 1'), withoutEscapes, query("select '\\n'"))[1].inputs).toEqual(hashes('\\n'));
  });

  it.each([
    ['without', '', ''],
    ['with', '\x02', '\0'],
  ])('reads a prepared statement %s attributes, also when its types and columns are not repeated', (_, count, name) => {
    const parameter = column('', '?', '\xfd');
    const prepared = my(1, `\0${little(1)}\x01\0\x02\0\0\0\0`, parameter, parameter, column('t', 'a', '\x0c'));
    const execute = (rest: string): string => my(0, `\x17${little(1)}\0${little(1)}${count}${rest}`);
    const answer = my(1, '\x01\0', '\0\0\x04\xe4\x07\x02\x03', lastOk);
    const turns = [execute(`\0\x01\x01\x80${name}\xfd\0${name}\xff\x01b`), answer, execute('\x02\0\x07'), answer];
    expect(run(my(0, '\x16select a from t where b in (?, ?)'), prepared, ...turns)).toMatchObject([
      { inputs: hashes(255, 'b'), columns: 'a,', cells: hashes('2020-02-03 00:00:00') },
      { inputs: hashes(7, null) },
    ]);
  });
});

describe('MongoDB', () => {
  const text = (name: string, value: string): string => `\x02${name}\0${little(value.length + 1)}${value}\0`;
  const integer = (name: string, value: number): string => `\x10${name}\0${little(value)}`;
  const document = (name: string, fields: string): string => `\x03${name}\0${bson(fields)}`;
  const list = (name: string, ...items: string[]): string =>
    `\x04${name}\0${bson(items.map((item, at) => document(`${at}`, item)).join(''))}`;
  const batch = (...items: string[]): string => document('cursor', list('firstBatch', ...items));
  const run = (request: string, reply: string) =>
    contentsOf(mongo(1, 0, integer('hello', 1)), mongo(9, 1, ''), mongo(2, 0, request), mongo(9, 2, reply))[0];

  it('has one hash for a nested value, in a document and in a result', () => {
    const fields = `${document('a', integer('hush', 1))}\x0ab\0${integer('hush1234', 7)}`;
    const insert = run(text('insert', 't') + list('documents', fields) + document('lsid', '') + text('$db', 'shop'), integer('n', 1));
    expect(insert.shape).toBe('{"insert":"t","documents":[{"a":"$1","b":null,"?2":"$3"}]}');
    expect(insert).toMatchObject({ count: 1, database: hasher.ofValue('shop') });
    expect(run(text('find', 't'), batch(fields, integer('b', 7)))).toMatchObject({
      columns: 'a,b,',
      cells: [insert.inputs[0], nullHash, unknownHash, hasher.ofValue('7')],
      count: 2,
    });
  });

  describe('with a document sequence', () => {
    const sequence = (name: string, ...items: string[]): string => {
      const rest = `${name}\0${items.map(bson).join('')}`;
      return `\x01${little(rest.length + 4)}${rest}`;
    };
    const send = (fields: string, sections: string) => {
      const message = mongo(2, 0, fields).slice(4) + sections;
      return contentsOf(mongo(1, 0, integer('hello', 1)), mongo(9, 1, ''), little(message.length + 4) + message)[0];
    };

    it('has the shape of a command with a list', () => {
      const documents = [document('a', integer('hush', 1)), integer('a', 7)];
      const { shape, inputs } = run(text('insert', 't') + list('documents', ...documents), '');
      expect(send(text('insert', 't'), sequence('documents', ...documents))).toMatchObject({ shape, inputs });
      expect(send(text('delete', 't'), sequence('deletes', document('q', integer('a', 7))))).toMatchObject({
        shape: '{"delete":"t","deletes":[{"q":{"a":"$1"}}]}',
      });
    });

    it('has no shape if the sequence is long or unknown', () => {
      expect(send(text('insert', 't'), sequence('documents', integer('a', 7), text('a', long)))).toMatchObject(unreadable);
      expect(send(text('insert', 't'), sequence('hush', integer('a', 7)))).toMatchObject(unreadable);
    });
  });

  it('has no shape for a long or an unknown command, and no count for a long result', () => {
    expect(run(text('insert', 't') + list('documents', text('a', long)), integer('n', 1))).toMatchObject(unreadable);
    expect(run(text('createUser', 'ann') + text('pwd', 'hush'), '')).toMatchObject(unreadable);
    expect(run(text('find', 't'), batch(integer('a', 7) + text('b', long), ''))).toMatchObject({ cells: hashes(7, undefined), count: -1 });
  });
});

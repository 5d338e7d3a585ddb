// Tests the shapes of SQL statements, and the hashes of values.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isDateHash, nullHash, unknownHash } from '../../../src/model/trace/commandContent.ts';
import { inputsOf, SqlShaper } from '../../../src/tracer/features/services/content/sqlShaper.ts';
import type { Dialect } from '../../../src/tracer/features/services/content/sqlTokens.ts';
import { ValueHasher } from '../../../src/tracer/features/services/content/valueHasher.ts';

const secret = '0123456789abcdeffedcba9876543210';
const hasher = new ValueHasher(secret);
const hashOf = (value: unknown): number => hasher.ofValue(value);
const shapeOf = (dialect: Dialect, sql: string) => new SqlShaper(hasher, dialect).ofText(sql);

it.each<[Dialect, string, string, unknown[]]>([
  ['Postgres', "/* x */ select 'it''s', $2,\n $1 -- y", 'select $1, $2, $3', ["it's", 'second', 'first']],
  ['Postgres', "select E'a\\'\\n', $q$'$$$q$, 'c:\\d', x'1f', E'\\x41'", 'select $1, $2, $3, $4, $5', ["a'\n", "'$$", 'c:\\d', {}, {}]],
  ['Postgres', 'select t1."B" - 1, -2.5, 1e-7, a ? b', 'select t1."B" - $1, $2, $3, a ? b', [1, -2.5, 1e-7]],
  ['Postgres', 'select TRUE, a is true, a IS NOT FALSE, not false, NULL', 'select $1, a is true, a IS NOT FALSE, not $2, NULL', ['t', 'f']],
  [
    'Postgres',
    "create user ann password 'a;b'; SET a = b; delete from t where a like'x'",
    'create; SET a = $1; delete from t where a like $2',
    ['b', 'x'],
  ],
  ['Postgres', 'SET TRANSACTION ISOLATION LEVEL SERIALIZABLE', 'SET TRANSACTION ISOLATION LEVEL SERIALIZABLE', []],
  ['Postgres', "SET LOCAL search_path TO 'a', b; SET LOCAL c = hush", 'SET LOCAL search_path TO $1, b; SET LOCAL c = $2', ['a', 'hush']],
  ['Postgres', 'RESET a; SET a TO DEFAULT; SET TIME ZONE hush; RESET b', 'RESET a; SET a TO DEFAULT; SET; RESET b', []],
  ['MySQL', 'SET GLOBAL a = hush; SET PASSWORD FOR hush = hush; SET a = 0', 'SET; SET; SET a = $1', [0]],
  [
    'Postgres',
    'SET LOCAL app.a.b TO Hush; set role "Hush"; RESET app.a',
    'SET LOCAL app.a.b TO $1; set role $2; RESET app.a',
    ['hush', 'Hush'],
  ],
  ['Postgres', "select set_config('app.a', 'hush', true), true", 'select set_config(app.a, $1, true), $2', ['hush', 't']],
  ['MySQL', 'SET @a = hush; SET @@session.a = hush; SET PASSWORD = hush', 'SET @a = $1; SET; SET', ['hush']],
  ['SQLite', 'create temp table t (a text default hush); create table b as select "hush"', 'create temp table t; create table b', []],
  ['Postgres', 'ALTER TABLE t OWNER TO hush', 'ALTER', []],
  ['MySQL', "select X'01fF', x'', x'1', b'01'", 'select $1, $2, $3, $4', [Buffer.from([1, 255]), '', {}, {}]],
  ['SQLite', "select X'01', x'0g'", 'select $1, $2', [Buffer.from([1]), {}]],
  ['MySQL', 'SET SESSION TRANSACTION READ ONLY; SAVEPOINT s', 'SET SESSION TRANSACTION READ ONLY; SAVEPOINT s', []],
  ['MySQL', 'select `a`, "b""\\"", ?, _utf8\'c\', true, ? # x', 'select `a`, $1, $2, $3, $4, $5', ['b""', 'first', 'c', 1, 'second']],
  [
    'SQLite',
    "select :a, @b, :a, ?2, ?, '\\', [c]",
    'select $1, $2, $3, $4, $5, $6, "c"',
    ['first', 'second', 'first', 'second', 'third', '\\'],
  ],
])('in %s, %j has the shape %j', (dialect, sql, text, inputs) => {
  const shape = shapeOf(dialect, sql);
  expect(shape.text).toBe(text);
  expect(inputsOf(shape, ['first', 'second', 'third'].map(hashOf))).toEqual(inputs.map(hashOf));
});

it.each<[Dialect, string]>([
  ['Postgres', "select 'a\\', ' hush \\', '"],
  ['Postgres', "select 'hush"],
  ['Postgres', 'select $a$ hush'],
  ['Postgres', 'select /* /* */ hush */ 1'],
  ['Postgres', "select 'O'Hush', 'O'Hush'"],
  ['Postgres', 'select "hush@example.com"'],
  ['Postgres', 'hush'],
  ['MySQL', "select /*! 'a */ hush /* ' */"],
  ['MySQL', "select 1--'\nhush -- '"],
  ['MySQL without escapes', "select 'a\\', ' hush \\', '"],
])('in %s, %j has no shape', (dialect, sql) => {
  expect(shapeOf(dialect, sql)).toMatchObject({ text: '', slots: [] });
});

it('an escaped text leaves nothing in the shape, and has the hash of its parameter', async () => {
  const texts = fc.string({ unit: fc.constantFrom("'", '"', '\\', '$$', '--', '/*', '*/', ';', '\n', '#', 'é', 'hush') });
  const law = fc.property(texts, (text) => {
    const doubled = text.replaceAll("'", "''");
    const shapes = [
      shapeOf('SQLite', `select '${doubled}'`),
      shapeOf('Postgres', `select E'${doubled.replaceAll('\\', '\\\\')}'`),
      shapeOf('MySQL', `select "${text.replaceAll(/["'\\]/g, '\\$&')}"`),
    ];
    for (const shape of shapes) expect([shape.text, inputsOf(shape, [])]).toEqual(['select $1', [hashOf(text)]]);
  });
  await fc.assert(law);
});

it('a repeated text is shaped once', () => {
  const shaper = new SqlShaper(hasher, 'Postgres');
  expect(shaper.ofBytes(Buffer.from('select 1'), 0, 8)).toBe(shaper.ofText('select 1'));
});

it('the forms of a value have one hash', () => {
  expect(new Set([7, '7', 7n, Buffer.from('7')].map(hashOf)).size).toBe(1);
  expect(new Set([true, 't', 'true', 'TRUE'].map(hashOf)).size).toBe(1);
  expect([null, {}, 'é'.repeat(5000)].map(hashOf)).toEqual([nullHash, unknownHash, unknownHash]);
});

it('different values have different hashes, which are odd only for dates', () => {
  const hashes = ['', '\0', '2020-02-0x', ...Array(20_000).keys()].map(hashOf);
  expect(new Set(hashes).size).toBe(hashes.length);
  expect(hashes.filter(isDateHash)).toEqual([]);
  expect(['2020-02-03', '2020-02-03T04:05', new Date(0)].map(hashOf).map(isDateHash)).toEqual([true, true, true]);
});

it('a hash depends on each digit of the secret', () => {
  const secrets = [...secret].map((digit, at) => secret.slice(0, at) + (digit === '0' ? '1' : '0') + secret.slice(at + 1));
  expect(new Set([secret, ...secrets].map((each) => new ValueHasher(each).ofValue(7))).size).toBe(33);
});

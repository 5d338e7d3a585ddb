// What the shapes of statements do to which rows.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { columnOf } from '../../../src/analysis/databases/rowAccesses.ts';
import { readMongo } from '../../../src/analysis/databases/statements/readMongo.ts';
import { readRedis } from '../../../src/analysis/databases/statements/readRedis.ts';
import { readSql } from '../../../src/analysis/databases/statements/readSql.ts';
import { SqlShaper } from '../../../src/tracer/features/services/content/sqlShaper.ts';
import { ValueHasher } from '../../../src/tracer/features/services/content/valueHasher.ts';

function describeTerm(term) {
  if (term.kind === 'either') return `(${term.branches.map((branch) => branch.map(describeTerm).join(' ')).join(' | ')})`;
  if (term.column === undefined) return `${term.kind}(${term.columns})`;
  const column = term.column.startsWith('{') ? 'expression' : term.column;
  return `${column}${term.kind === 'one of' ? '==' : '!='}${term.values}`;
}

function describeStatement({ verb, schema, table, condition, inserted, assigned, relative, lock, isAggregate, isConditional }) {
  const describeRow = (row) => [...row].map(([name, value]) => (relative.has(name) ? `${name}+=` : `${name}=${value}`));
  const changes = verb === 'insert' ? inserted.flatMap(describeRow) : describeRow(assigned);
  const terms = verb === 'update' && condition === null ? ['by an unknown key'] : (condition ?? []).map(describeTerm);
  const traits = [lock !== 'none' && lock, isAggregate && 'aggregate', isConditional && 'conditional'];
  return [verb, schema ? `${schema}.${table}` : table, ...terms, ...changes, ...traits].filter(Boolean).join(' ');
}

const summary = (reading) => (typeof reading === 'string' ? reading : reading.map(describeStatement).join('; '));

it.each([
  ['SELECT "public"."Item"."n" FROM "public"."Item" WHERE ("public"."Item"."id" = $1 AND $2=$3) LIMIT $4', 'read public.item id==1'],
  ['select `n` from `items` where `id` in ($1, $2) and `gone` is null limit $3, $4', 'read items id==1,2 gone==null'],
  [
    'SELECT a.n FROM items a JOIN shops b ON b.id = a.shop WHERE b.id = $1 FOR UPDATE OF a',
    'read items shop==1 exclusive; read shops join(id) id==1',
  ],
  [
    'SELECT * FROM users u JOIN likes l ON l.fan = u.id WHERE u.id = $1 AND l.at > $2',
    'read users id==1 join(); read likes fan==1 lower bound(at)',
  ],
  ['SELECT n FROM users WHERE (name = $1 OR lower(mail) = $2) AND state <> $3', 'read users (name==1 | expression==2) state!=3'],
  ['SELECT a.n FROM items a RIGHT JOIN shops b ON a.id = $1', 'read items id==1; read shops'],
  ['SELECT a.n FROM items a FULL OUTER JOIN shops b ON a.id = $1', 'read items; read shops'],
  ['SELECT n FROM users WHERE org = $1 AND id = ANY($2)', 'read users org==1 other(id)'],
  ['SELECT EXISTS (SELECT $1 FROM items WHERE id = $2)', 'read items id==2 aggregate'],
  ['UPDATE items SET n = n - $1, at = now() - interval $2 WHERE id = $3::int', 'update items id==3 n+= at=server'],
  ['UPDATE items SET n = $1 WHERE id = (SELECT id FROM items LIMIT $2)', 'update items subquery(id) n=1 conditional'],
  ['INSERT INTO items (n, id) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET n = EXCLUDED.n', 'update items id==2 n=1'],
  ['INSERT INTO items (id, n) VALUES ($1, $2) ON DUPLICATE KEY UPDATE n = VALUES(n)', 'update items by an unknown key n=2'],
  ['INSERT OR REPLACE INTO items (id, n) VALUES ($1, $2)', 'update items by an unknown key id=1 n=2'],
  ['INSERT OR IGNORE INTO items (id) VALUES ($1), ($2)', 'insert items id=1 id=2'],
  ['UPDATE items SET n = greatest(n, $1)', 'update items n+= conditional'],
  ['lock table items in exclusive mode', 'lock items'],
  ['SELECT pg_sleep($1)', 'no data'],
  ['BEGIN', 'no data'],
  ['WITH gone AS (DELETE FROM items RETURNING *) SELECT * FROM gone', 'not understood'],
  ['SELECT t.n FROM tasks t LEFT JOIN users u ON u.id = t.owner WHERE u.id = $1', 'read tasks owner==1; read users join(id) id==1'],
  ['SELECT ((', 'not understood'],
  ['SELECT n FROM users WHERE id = ANY(ARRAY[$1]::int[]) AND org <> ANY(ARRAY[$2, $3])', 'read users id==1 other(org)'],
  ['SELECT n FROM (SELECT * FROM users WHERE org = $1) u WHERE u.id = $2', 'read users org==1 subquery()'],
  [
    'SELECT count(*) FROM stays s JOIN rooms r ON r.id = s.room WHERE r.name = $1 AND s.day = $2',
    'read stays day==2 join() aggregate; read rooms join(id) name==1 aggregate',
  ],
  ['INSERT INTO items (id, n) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET n = excluded.n + $3', 'update items id==1 n=server'],
])('reads the SQL %s', (shape, expected) => expect(summary(readSql(shape, 'Postgres'))).toBe(expected));

it.each([
  'SELECT n FROM items WHERE id = $1 || id = $2',
  'SELECT n FROM items WHERE id = $1 XOR id = $2',
  'SELECT n INTO copy FROM items',
  'UPDATE items a JOIN shops b ON b.id = a.shop SET n = $1',
  'UPDATE items a, shops b SET a.n = $1, b.n = $2',
  'DELETE a, b FROM items a JOIN shops b ON b.id = a.shop',
  'DELETE FROM items; DELETE FROM shops',
  `WITH t0 AS (SELECT * FROM items)${Array.from({ length: 60 }, (_, at) => `, t${at + 1} AS (SELECT * FROM t${at} a, t${at} b)`).join('')} SELECT * FROM t60`,
])('does not guess the meaning of %s in MySQL', (shape) => expect(readSql(shape, 'MySQL')).toBe('not understood'));

it.each([
  ['SELECT b.* FROM users a JOIN users b ON b.id = a.boss', 'id', ['', 'id']],
  ['SELECT a.id, b.id FROM users a JOIN users b ON b.id = a.boss', 'id', ['id', '']],
  ['SELECT a.*, b.id FROM users a JOIN users b ON b.id = a.boss', 'id', ['id', '']],
  ['SELECT d.x AS y FROM (SELECT id AS x FROM users) d', 'y', ['id']],
  ['SELECT boss AS $1 FROM users', 'id', ['']],
])('in the result of %s, the first column %s is %j of its tables', (shape, name, expected) => {
  expect(readSql(shape, 'MySQL').map((statement) => columnOf(statement, name))).toEqual(expected);
});

const everydaySql = readFileSync(new URL('everydaySql.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n\n')
  .slice(1);

it.each(everydaySql.map((entry) => entry.split(/(?<=^\w+): |\n/)))('reads the shape that %s has for %s', (dialect, sql, expected) => {
  const shape = new SqlShaper(new ValueHasher('0'.repeat(32)), dialect).ofText(sql);
  expect(summary(readSql(shape.text, dialect))).toBe(expected);
});

it.each([
  ['SET $1 $2 PX $3 NX', 'update key==1 value=2 conditional'],
  ['SET $1 $2 IFEQ $3', 'update key==1 value=2 conditional'],
  ['SET $1 $2 IFDNE $3 EX $4', 'update key==1 value=2 conditional'],
  ['SET $1 $2 XX EX $3', 'update key==1 value=2'],
  ['SET $1 $2 IFEQ $3 GET', 'not understood'],
  ['SET $1 $2 $3 $4', 'not understood'],
  ['SET $1 $2 EX $3 $4', 'not understood'],
  ['DELEX $1 IFDEQ $2', 'delete key==1 conditional'],
  ['DELEX $1', 'delete key==1'],
  ['DELIFEQ $1 $2', 'delete key==1 conditional'],
  ['HINCRBY $1 $2 $3', 'update key==1 field==2 value+='],
  ['HSET $1 $2 $3 $4 $5', 'update key==1 field==2 value=3; update key==1 field==4 value=5'],
  ['DEL $1 $2', 'delete key==1; delete key==2'],
  ['EVALSHA $1 $2 $3', 'not understood'],
])('reads the command %s of Redis', (shape, expected) => expect(summary(readRedis(shape))).toBe(expected));

it.each([
  [{ find: 'items', filter: { _id: '$1', n: { $gt: '$2' } } }, 'read items _id==1 lower bound(n)'],
  [{ find: 'items', filter: { $and: [{ _id: { $in: ['$1', '$2'] } }] } }, 'read items _id==1,2'],
  [
    { update: 'items', updates: [{ q: { _id: '$1' }, u: { $inc: { n: '$2' }, $addToSet: { tags: '$3' } } }] },
    'update items _id==1 n+= tags+=',
  ],
  [{ find: 'items', filter: {}, autocommit: '$1' }, 'not understood'],
  [{ find: 'items', filter: { '?1': '$2' } }, 'not understood'],
  [{ findAndModify: 'items', query: { _id: '$1' }, remove: '$2' }, 'delete items _id==1'],
])('reads the command %j of MongoDB', (shape, expected) => expect(summary(readMongo(JSON.stringify(shape)))).toBe(expected));

// Whether two commands conflict, and what the other commands of a connection mean for one.

import { describe, expect, it } from 'vitest';
import { conflictOfCommands } from '../../../src/analysis/databases/conflicts.ts';
import { sessionsOf } from '../../../src/analysis/databases/sessions/sessions.ts';
import { drawnCommands } from '../../support/drawnCommands.ts';

/** Of the last two. */
function conflictOf(...drawn) {
  const trace = drawnCommands(drawn);
  const [a, b] = trace.commands.slice(-2);
  expect(conflictOfCommands(trace, b, a)).toBe(conflictOfCommands(trace, a, b));
  return conflictOfCommands(trace, a, b);
}

const byMail = { sql: "SELECT id, n FROM t WHERE mail = 'a'", rows: [{ id: 1, n: 5 }] };
const update = (where, table = 't') => `UPDATE ${table} SET n = 6 WHERE ${where}`;
const upsert = (values) => `INSERT INTO t (org, mail, n) VALUES (${values}) ON DUPLICATE KEY UPDATE n = VALUES(n)`;

it.each([
  ['a read and an update that names its row by another column', 'same row', byMail, update('id = 1')],
  ['a whole result and an update of a row that it lacks', 'none', byMail, update('id = 2')],
  ['a part of a result and such an update', 'perhaps', { ...byMail, count: 9 }, update('id = 2')],
  ['two plain reads', 'none', byMail, byMail],
  ['two reads that lock', 'same row', ...Array(2).fill({ ...byMail, sql: `${byMail.sql} FOR UPDATE` })],
  ['an empty read and the insert of its row', 'same row', "SELECT id FROM t WHERE mail = 'a'", "INSERT INTO t (mail) VALUES ('b'), ('a')"],
  ['an empty read and another insert', 'none', "SELECT id FROM t WHERE mail = 'a'", "INSERT INTO t (mail) VALUES ('b')"],
  [
    'one of two alternatives',
    'same row',
    "SELECT id FROM t WHERE mail = 'a' OR name = 'x'",
    "INSERT INTO t (mail, name) VALUES ('b', 'x')",
  ],
  ['a range and an insert', 'perhaps', 'SELECT id FROM t WHERE n > 3', 'INSERT INTO t (n) VALUES (4)'],
  ['an update that moves a row into a result', 'same row', 'SELECT id FROM t WHERE n = 6', update('id = 1')],
  ['a later key of a list', 'same row', 'SELECT sum(n) FROM t WHERE id IN (1, 2)', update('id = 2')],
  ['the same list, of which one row exists', 'same row', update('id IN (1, 9)'), update('id IN (1, 9)')],
  ['two lists, of which one row each exists', 'perhaps', update('id IN (1, 9)'), update('id IN (2, 9)')],
  ['keys with an unknown part', 'perhaps', update('org = 7 AND id = $1'), update('org = 7 AND id = $1')],
  ['keys with an unknown part and a different one', 'none', update('org = 7 AND id = $1'), update('org = 8 AND id = $1')],
  ['different lists as one value', 'perhaps', update("org = 7 AND id = ANY('{1}')"), update("org = 7 AND id = ANY('{2}')")],
  ['the same list as one value', 'same row', update("id = ANY('{1}')"), update("id = ANY('{1}')")],
  ['different values of an expression', 'none', update("org = 7 AND lower(mail) = 'a'"), update("org = 7 AND lower(mail) = 'b'")],
  ['the same subquery', 'perhaps', ...Array(2).fill(update('id = (SELECT min(id) FROM t)'))],
  ['two versions of one row', 'same row', update('id = 1 AND n = 5'), update('id = 1 AND n = 6')],
  ['upserts that agree in a part of their key', 'perhaps', upsert("7, 'a', 1"), upsert("7, 'b', 2")],
  ['upserts that agree in all that they keep', 'same row', upsert("7, 'a', 1"), upsert("7, 'a', 2")],
  ['tables of two schemas', 'none', update('id = 1', 'a.t'), update('id = 1', 'b.t')],
  ['the default schema with and without its name', 'same row', update('id = 1', 'public.t'), update('id = 1')],
  ['a table with a schema, and one of the default of its connection', 'perhaps', update('id = 1', 'a.t'), update('id = 1')],
  ['a statement that is not understood', 'perhaps', 'UPDATE t SET ((', update('id = 1')],
  ['such a statement and another table', 'none', 'UPDATE t SET ((', update('id = 1', 'other')],
])('finds for %s: %s', (_, expected, a, b) => expect(conflictOf(a, b)).toBe(expected));

it.each([
  ['SET search_path = a', 'SET search_path TO b', 'none'],
  ['SET search_path = a', 'SET SESSION search_path TO "a"', 'same row'],
  ['SET search_path = a, public', 'SET search_path = b, public', 'perhaps'],
  ["SELECT set_config('search_path', 'a', false)", "SELECT set_config('search_path', 'b', false)", 'perhaps'],
  ["SELECT set_config('app.user', 'a', true)", "SELECT set_config('app.user', 'b', true)", 'same row'],
  ["SELECT set_config('app.user', 'a', false)", "SELECT set_config('app.user', 'b', false)", 'perhaps'],
  ["SELECT set_config('app.user', 'a', false)", 'SET app.user TO a', 'same row'],
  ['SELECT set_config($1, $2, false)', 'SELECT set_config($1, $2, false)', 'perhaps'],
  ["SELECT set_config(k, v, false) FROM json_each_text('a')", "SELECT set_config(k, v, false) FROM json_each_text('b')", 'perhaps'],
  ["SELECT set_config('jit', 'off', false)", "SET lock_timeout = '1s'", 'same row'],
  ['SET app.tenant = a', 'SET app.tenant = b', 'perhaps'],
  ['SET app.a = 1; SET app.b = 2', 'SET app.b = 2; SET app.a = 1', 'same row'],
  ['SET ROLE a', 'SET SESSION ROLE "b"', 'perhaps'],
  ['SET ROLE a; RESET ALL', 'SELECT 1', 'perhaps'],
  ['SET ROLE a; RESET ROLE', 'SET SESSION AUTHORIZATION b; DISCARD ALL', 'same row'],
  ['CREATE TEMP TABLE t (id int)', 'CREATE TEMP TABLE t (id int)', 'none'],
  ['CREATE LOCAL TEMPORARY TABLE IF NOT EXISTS "t" (id int)', 'SELECT 1', 'none'],
  ['CREATE TABLE pg_temp.t (id int)', 'SELECT 1', 'none'],
  ['CREATE TABLE temp.t (id int)', 'CREATE TABLE my_temp.t (id int)', 'same row'],
  ['SELECT id INTO TEMP t FROM other', 'SELECT 1', 'none'],
  ['CREATE TEMP TABLE t (id int); DROP TABLE other, t', 'CREATE TEMP TABLE other (id int)', 'same row'],
  ['SET search_path = a; RESET search_path', "SET timezone = 'UTC'", 'same row'],
])('finds for one key after %s and %s: %s', (first, second, expected) => {
  const ofSecond = [second, update('id = 1')].map((sql) => ({ sql, connection: 2 }));
  expect(conflictOf(first, ofSecond[0], update('id = 1'), ofSecond[1])).toBe(expected);
});

it('forgets a setting that a rollback has undone', () =>
  expect(conflictOf('BEGIN', 'SET app.tenant = a', 'ROLLBACK', update('id = 1'), { sql: update('id = 1'), connection: 2 })).toBe(
    'same row',
  ));

it('does not know the session of a transaction that has run a block of code', () =>
  expect(conflictOf('BEGIN', 'DO', update('id = 1'), { sql: update('id = 1'), connection: 2 })).toBe('perhaps'));

describe('the writes that are committed', () => {
  const failing = { sql: 'DELETE FROM failing', error: '23505' };
  function committed(service, ...drawn) {
    const trace = drawnCommands(['BEGIN', 'DELETE FROM a', ...drawn, 'DELETE FROM z', 'COMMIT'], service);
    const writes = trace.commands.filter((each) => each.role === 'write' && sessionsOf(trace).get(each).commit !== null);
    return writes.map(({ content }) => content.shape.at(-1)).join('');
  }

  it('are those before the savepoint that a rollback names', () =>
    expect(committed('Postgres', 'SAVEPOINT s', 'DELETE FROM b', 'SAVEPOINT t', 'DELETE FROM c', 'ROLLBACK TO SAVEPOINT s')).toBe('az'));
  it('are none after an error in Postgres', () => expect(committed('Postgres', failing)).toBe(''));
  it('include those after an error that a savepoint has undone', () =>
    expect(committed('Postgres', 'SAVEPOINT s', failing, 'ROLLBACK TO s')).toBe('az'));
  it('are all others after an error in SQLite', () => expect(committed('SQLite', failing)).toBe('az'));
});

it.each([
  ['Postgres', ['BEGIN ISOLATION LEVEL SERIALIZABLE'], ['serializable', undefined]],
  [
    'Postgres',
    ['SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL REPEATABLE READ', 'BEGIN'],
    ['repeatable read', 'repeatable read'],
  ],
  ['MySQL', ['SET TRANSACTION ISOLATION LEVEL READ COMMITTED', 'BEGIN'], ['read committed', undefined]],
  ['MySQL', ['SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED', 'BEGIN'], ['read committed', 'read committed']],
])('knows the isolation levels of two transactions of %s after %j', (service, start, expected) => {
  const trace = drawnCommands([...start, 'SELECT n FROM t', 'COMMIT', 'BEGIN', 'SELECT n FROM t', 'COMMIT'], service);
  const reads = trace.commands.filter(({ role }) => role === 'read');
  expect(reads.map((each) => sessionsOf(trace).get(each).isolation)).toEqual(expected);
});

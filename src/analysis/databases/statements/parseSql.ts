// Parses the shape of one SQL statement that reads or writes rows, in the dialects of Postgres, MySQL and SQLite.
// Each token must have a known place, so an unknown clause is an error, and is never skipped.

import { SqlCursor, type SqlDialect } from './sqlCursor.ts';
import { SqlQueryParser } from './sqlQueryParser.ts';
import { type Assignment, type Change, type Insert, operandsOf, type Query, type Select, type Source, type Upsert } from './sqlTree.ts';

type Rows = Pick<Insert, 'columns' | 'rows' | 'hasCondition'>;

const options = ['low_priority', 'high_priority', 'ignore', 'or ignore', 'or abort', 'or fail', 'or rollback'];

/** @throws SyntaxError */
export function parseSql(shape: string, dialect: SqlDialect): Query | Change | Insert {
  const sql = new SqlCursor(shape, dialect);
  const queries = new SqlQueryParser(sql);
  queries.declareNamedQueries();
  const tree = parseByVerb(sql, queries);
  if (sql.take('returning')) queries.items();
  sql.skip(';');
  return sql.peek() === '' ? tree : sql.fail();
}

function parseByVerb(sql: SqlCursor, queries: SqlQueryParser): Query | Change | Insert {
  const verb = sql.take('insert or replace', 'replace', 'insert', 'update', 'delete');
  if (verb === undefined) return queries.parse();
  sql.skip(...options);
  if (verb === 'update') return parseUpdate(sql, queries);
  return verb === 'delete' ? parseDelete(sql, queries) : parseInsert(sql, queries, verb === 'insert' ? 'insert' : 'replace');
}

function parseUpdate(sql: SqlCursor, queries: SqlQueryParser): Change {
  const named = queries.sources();
  sql.expect('set');
  const sets = parseAssignments(sql, queries);
  const sources = sql.take('from') ? [...named, ...queries.sources()] : named;

  // In MySQL, the columns say which of the tables is changed. In Postgres, `a.b` is a field of the column `a`.
  const owners = new Set(sets.map(({ column }) => column.table || (named.length === 1 ? named[0].name : '')));
  const target = findTarget(sql, named, [...owners]);
  return { kind: 'update', target, sources, sets, where: queries.where(), hasLimit: queries.skipOrderAndLimit() };
}

function parseDelete(sql: SqlCursor, queries: SqlQueryParser): Change {
  const names = sql.peek() === 'from' ? undefined : sql.list(() => queries.tableName().table);
  sql.expect('from');
  const named = queries.sources();
  const used = sql.take('using') ? queries.sources() : [];

  // MySQL names the table again after USING.
  const sources = sql.dialect === 'MySQL' && used.length > 0 ? used : [...named, ...used];
  const target = findTarget(sql, sources, names ?? named.map(({ name }) => name));
  return { kind: 'delete', target, sources, sets: [], where: queries.where(), hasLimit: queries.skipOrderAndLimit() };
}

/** The count of a statement that changes several tables does not say what it did to each. */
function findTarget(sql: SqlCursor, sources: readonly Source[], names: readonly string[]): Source {
  const target = sources.find(({ name, table }) => name === names[0] && table !== undefined);
  return target !== undefined && names.length === 1 ? target : sql.fail();
}

function parseAssignments(sql: SqlCursor, { expressions }: SqlQueryParser): readonly Assignment[] {
  const parseOne = (): readonly Assignment[] => {
    const columns = sql.peek() === '(' ? sql.enclosedList(() => expressions.column()) : [expressions.column()];
    sql.expect('=');
    const value = expressions.parse();
    const values = columns.length === 1 ? [value] : operandsOf(value, 'list');
    return values.length === columns.length ? columns.map((column, at) => ({ column, value: values[at] })) : sql.fail();
  };
  return sql.list(parseOne).flat();
}

function parseInsert(sql: SqlCursor, queries: SqlQueryParser, kind: Insert['kind']): Insert {
  sql.take('into');
  const target = queries.tableName();
  if (sql.take('as')) sql.name();
  const rows = parseRows(sql, queries);
  const newRow = sql.take('as') ? sql.name() : 'excluded';
  return { kind, target, ...rows, upsert: parseUpsert(sql, queries, newRow) };
}

function parseRows(sql: SqlCursor, queries: SqlQueryParser): Rows {
  if (sql.take('default values')) return { columns: [], rows: [[]], hasCondition: false };
  if (sql.take('set')) {
    const sets = parseAssignments(sql, queries);
    return { columns: sets.map(({ column }) => column.name), rows: [sets.map(({ value }) => value)], hasCondition: false };
  }

  const hasColumns = sql.peek() === '(' && sql.peek(1) !== 'select';
  const columns = hasColumns ? sql.enclosedList(() => queries.expressions.column().name) : [];
  if (sql.take('values', 'value'))
    return { columns, rows: sql.list(() => sql.enclosedList(queries.expressions.parse)), hasCondition: false };

  const selects = selectsOf(queries.parse());
  const rows = selects.map(({ items }) => (items.length === columns.length ? items.map(({ value }) => value) : []));
  return { columns, rows, hasCondition: selects.some(({ where }) => where !== undefined) };
}

function selectsOf(query: Query): readonly Select[] {
  return query.kind === 'select' ? [query] : query.parts.flatMap(selectsOf);
}

function parseUpsert(sql: SqlCursor, queries: SqlQueryParser, newRow: string): Upsert | undefined {
  if (sql.take('on duplicate key update')) return { unique: [], sets: parseAssignments(sql, queries), hasCondition: false, newRow };
  if (!sql.take('on conflict')) return undefined;

  if (sql.take('on constraint')) sql.name();
  const unique = sql.peek() === '(' ? sql.enclosedList(queries.expressions.parse) : [];
  queries.where();
  if (sql.expect('do nothing', 'do update set') === 'do nothing') return undefined;
  return { unique, sets: parseAssignments(sql, queries), hasCondition: queries.where() !== undefined, newRow };
}

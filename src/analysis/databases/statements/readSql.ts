// Reads the shape of a SQL statement.

import type { FromTable, InsertStatement, QName, SelectFromStatement, SetStatement, Statement as Tree } from 'pgsql-ast-parser';
import { attempt } from '../../../model/attempt.ts';
import { readCondition } from './readSqlCondition.ts';
import { toParsedDialect } from './sqlDialects.ts';
import { parseSql } from './sqlParser.cjs';
import { columnsIn, nameOf, nodesIn, readValue } from './sqlTree.ts';
import { type Assignments, createStatement, type Operand, type Reading, type Statement, type Term } from './statement.ts';

const usesData = /(?:^|;)[\s(]*(?:SELECT|INSERT|UPDATE|DELETE|REPLACE|MERGE|WITH|CALL|DO|EXECUTE)\b/i;
const tableLock = /^LOCK (?:TABLES? )?(?:ONLY )?(?:"?(\w+)"?\.)?"?(\w+)/i;
const ofCatalog = /\bFROM "?(?:pg_|information_schema|sqlite_)/i;
const replaces = /^\s*(?:INSERT OR )?REPLACE\b/i;
const aggregates: ReadonlySet<string> = new Set(['count', 'sum', 'min', 'max', 'avg', 'total']);

export function readSql(shape: string): Reading {
  const sql = toParsedDialect(shape);
  const [, schema = '', locked] = tableLock.exec(sql) ?? [];
  if (locked !== undefined) return [createStatement({ verb: 'lock', ...tableOf({ schema, name: locked }) })];
  const isMigration = /^(?:CREATE|DROP|ALTER|TRUNCATE)\b/i.test(sql);
  if (isMigration || ofCatalog.test(sql) || !usesData.test(sql)) return 'no data';
  const trees = attempt(() => parseSql(sql));
  return trees?.length === 1 ? readTree(trees[0], replaces.test(shape)) : 'not understood';
}

function readTree(tree: Tree, isReplacing: boolean): Reading {
  switch (tree.type) {
    case 'select':
      return readSelect(tree);
    case 'insert':
      return readInsert(tree, isReplacing);
    case 'update': {
      const condition = readCondition(tree.where, tree.from ? (tree.table.alias ?? tree.table.name) : undefined);
      const isConditional = condition.isConditional || tree.sets.some(isChosenByServer);
      return [createStatement({ verb: 'update', ...tableOf(tree.table), ...condition, ...readSets(tree.sets), isConditional })];
    }
    case 'delete':
      return [createStatement({ verb: 'delete', ...tableOf(tree.from), ...readCondition(tree.where) })];
    default:
      return 'not understood';
  }
}

function tableOf(name: QName): Pick<Statement, 'schema' | 'table'> {
  return { schema: name.schema?.toLowerCase() ?? '', table: nameOf(name) };
}

function readSelect(select: SelectFromStatement): Reading {
  const { from, columns } = select;
  const isAggregate = nodesIn(columns).some((node) => node.type === 'call' && aggregates.has(nameOf(node.function)));
  if (from?.[0]?.type === 'table')
    return from.flatMap((source, at) => (source.type === 'table' ? { ...readTable(select, source), isAggregate, isJoined: at > 0 } : []));
  // As in `SELECT EXISTS (SELECT …)` and `SELECT count(*) FROM (SELECT …)`.
  const inner = nodesIn([from, columns]).find((node) => node.type === 'select');
  const read = inner === undefined ? 'no data' : readSelect(inner);
  return typeof read === 'string' ? read : read.map((each) => ({ ...each, isAggregate: isAggregate || !from?.length }));
}

function readTable({ columns, where: filter, for: locking }: SelectFromStatement, source: FromTable): Statement {
  const on = source.join?.on;
  const where: typeof filter = on && filter ? { type: 'binary', op: 'AND', left: on, right: filter } : (on ?? filter);
  const table = source.name.alias ?? source.name.name;
  const aliases = new Map<string, string>();
  for (const { alias, expr } of columns ?? []) {
    const references = nodesIn(expr).filter((node) => node.type === 'ref');
    const name = alias ?? (expr.type === 'call' ? expr.function : references[0]);
    const isOwn = references.length === 1 && (references[0].table?.name ?? table) === table;
    if (name !== undefined) aliases.set(nameOf(name), isOwn ? nameOf(references[0]) : '');
  }
  const lock = !locking ? 'none' : locking.type.includes('share') ? 'shared' : 'exclusive';
  return createStatement({ verb: 'read', ...tableOf(source.name), ...readCondition(where, table), aliases, lock });
}

function readInsert({ into, columns = [], insert, onConflict }: InsertStatement, isReplacing: boolean): Reading {
  const selected = insert.type === 'select' ? insert.columns?.map(({ expr }) => expr) : undefined;
  const lists = insert.type === 'values' ? insert.values : [selected ?? []];
  const inserted = lists.map((values): Assignments => new Map(columns?.map((column, at) => [nameOf(column), readValue(values[at])])));
  const sets = typeof onConflict?.do === 'object' ? onConflict.do.sets : undefined;
  if (sets === undefined && !isReplacing) {
    const isConditional = insert.type === 'select' && Boolean(insert.where);
    return [createStatement({ verb: 'insert', ...tableOf(into), condition: null, inserted, isConditional })];
  }

  // MySQL and SQLite need not name the unique columns.
  const unique = onConflict?.on?.type === 'on expr' ? columnsIn(onConflict.on) : undefined;
  const isConditional = Boolean(onConflict?.where || sets?.some(isChosenByServer));
  return inserted.map((row) => {
    const condition = unique?.map((column): Term => ({ kind: 'one of', column, values: [row.get(column) ?? 'server'] })) ?? null;
    const changes = sets === undefined ? { assigned: row } : readSets(sets, row);
    return createStatement({ verb: 'update', ...tableOf(into), condition, inserted: [row], ...changes, isConditional });
  });
}

/** As in `high = greatest(high, $1)`, which can keep the old value. */
function isChosenByServer({ column, value }: SetStatement): boolean {
  return (value.type === 'call' || value.type === 'case') && columnsIn(value).includes(nameOf(column));
}

/** `excluded`: the row that an upsert would have inserted. */
function readSets(sets: readonly SetStatement[], excluded?: Assignments): Pick<Statement, 'assigned' | 'relative'> {
  const assigned = new Map<string, Operand>();
  const relative = new Set<string>();
  for (const { column, value } of sets) {
    const isExcluded = value.type === 'ref' && value.table?.name === 'excluded';
    assigned.set(nameOf(column), isExcluded ? (excluded?.get(nameOf(value)) ?? 'server') : readValue(value));
    if (!isExcluded && columnsIn(value).includes(nameOf(column))) relative.add(nameOf(column));
  }
  return { assigned, relative };
}

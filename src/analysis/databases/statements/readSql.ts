// Reads the shape of a SQL statement.

import type { Expr, FromTable, InsertStatement, SelectFromStatement, SetStatement, Statement as Tree } from 'pgsql-ast-parser';
import { attempt } from '../../../model/attempt.ts';
import { toParsedDialect } from './sqlDialects.ts';
import { parseSql } from './sqlParser.cjs';
import { createStatement, type Operand, operandOf, type Reading, type Statement } from './statement.ts';

const usesData = /(?:^|;)[\s(]*(?:SELECT|INSERT|UPDATE|DELETE|REPLACE|MERGE|WITH|CALL|DO|EXECUTE)\b/i;
const tableLock = /^LOCK (?:TABLES? )?(?:ONLY )?(?:[\w"]+\.)?"?(\w+)/i;
const ofCatalog = /\bFROM "?(?:pg_|information_schema|sqlite_)/i;
const replaces = /^\s*(?:INSERT OR )?REPLACE\b/i;
const aggregates: ReadonlySet<string> = new Set(['count', 'sum', 'min', 'max', 'avg', 'total']);

export function readSql(shape: string): Reading {
  const sql = toParsedDialect(shape);
  const locked = tableLock.exec(sql)?.[1];
  if (locked !== undefined) return createStatement({ verb: 'lock', table: locked.toLowerCase() });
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
      const condition = readCondition(tree.where);
      const isConditional = condition.isConditional || tree.sets.some(isChosenByServer);
      return createStatement({ verb: 'update', table: nameOf(tree.table), ...condition, ...readSets(tree.sets), isConditional });
    }
    case 'delete':
      return createStatement({ verb: 'delete', table: nameOf(tree.from), ...readCondition(tree.where) });
    default:
      return 'not understood';
  }
}

function readSelect(select: SelectFromStatement): Reading {
  const { from, columns } = select;
  const isAggregate = nodesIn(columns).some((node) => node.type === 'call' && aggregates.has(nameOf(node.function)));
  if (from?.[0]?.type === 'table') {
    const [first, ...joined] = from.flatMap((source) => (source.type === 'table' ? readTable(select, source, isAggregate) : []));
    return { ...first, joined };
  }
  // As in `SELECT EXISTS (SELECT …)` and `SELECT count(*) FROM (SELECT …)`.
  const inner = nodesIn([from, columns]).find((node) => node.type === 'select');
  const read = inner === undefined ? 'no data' : readSelect(inner);
  return typeof read === 'string' ? read : { ...read, isAggregate: isAggregate || !from?.length };
}

function readTable({ columns, where: filter, for: locking }: SelectFromStatement, source: FromTable, isAggregate: boolean): Statement {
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
  return createStatement({ verb: 'read', table: nameOf(source.name), ...readCondition(where, table), aliases, isAggregate, lock });
}

function readInsert({ into, columns, insert, onConflict }: InsertStatement, isReplacing: boolean): Reading {
  const values = insert.type === 'values' ? insert.values[0] : insert.type === 'select' ? insert.columns?.map(({ expr }) => expr) : [];
  const assigned = new Map(columns?.map((column, at) => [nameOf(column), readValue(values?.[at])]));
  const table = nameOf(into);
  const sets = typeof onConflict?.do === 'object' ? onConflict.do.sets : undefined;
  const isConditional = insert.type === 'select' && Boolean(insert.where);
  if (sets === undefined && !isReplacing) return createStatement({ verb: 'insert', table, assigned, isConditional });
  // MySQL and SQLite need not name the unique column, which is then presumed to be the first.
  const unique = onConflict?.on?.type === 'on expr' ? columnsIn(onConflict.on) : [...assigned.keys()].slice(0, 1);
  const keys = new Map(unique.map((name) => [name, assigned.get(name) ?? 'server']));
  const changes = sets === undefined ? { assigned } : readSets(sets, assigned);
  return createStatement({
    verb: 'update',
    table,
    keys,
    ...changes,
    isConditional: Boolean(onConflict?.where || sets?.some(isChosenByServer)),
  });
}

/** As in `high = greatest(high, $1)`, which can keep the old value. */
function isChosenByServer({ column, value }: SetStatement): boolean {
  return (value.type === 'call' || value.type === 'case') && columnsIn(value).includes(nameOf(column));
}

/** `excluded`: the row that an upsert would have inserted. */
function readSets(sets: readonly SetStatement[], excluded?: Statement['assigned']): Pick<Statement, 'assigned' | 'relative'> {
  const assigned = new Map<string, Operand>();
  const relative = new Set<string>();
  for (const { column, value } of sets) {
    const isExcluded = value.type === 'ref' && value.table?.name === 'excluded';
    assigned.set(nameOf(column), isExcluded ? (excluded?.get(nameOf(value)) ?? 'server') : readValue(value));
    if (!isExcluded && columnsIn(value).includes(nameOf(column))) relative.add(nameOf(column));
  }
  return { assigned, relative };
}

/** `table`: its name within a statement that can join others. */
function readCondition(where: Expr | null | undefined, table?: string): Pick<Statement, 'keys' | 'tested' | 'isConditional'> {
  const keys = new Map<string, Operand>();
  const addKey = (column: Expr, value: Operand): void => {
    if (column.type === 'ref' && (table === undefined || (column.table?.name ?? table) === table)) keys.set(nameOf(column), value);
  };
  for (const term of where ? termsOf(where) : []) {
    if (term.type === 'binary' && (term.op === '=' || term.op === 'IN')) addKey(term.left, readValue(term.right));
    else if (term.type !== 'unary') addKey(term, 'server');
    else if (term.op !== 'IS NOT NULL') addKey(term.operand, term.op === 'IS NULL' ? 'null' : 'server');
  }
  return { keys, tested: new Set(columnsIn(where)), isConditional: nodesIn(where).some(({ type }) => type === 'select') };
}

function termsOf(condition: Expr): readonly Expr[] {
  return condition.type === 'binary' && condition.op === 'AND' ? [...termsOf(condition.left), ...termsOf(condition.right)] : [condition];
}

function readValue(value: Expr | undefined): Operand {
  if (value?.type === 'cast') return readValue(value.operand);
  if (value?.type === 'list') return readValue(value.expressions[0]);
  if (value?.type === 'null') return 'null';
  return value?.type === 'parameter' ? operandOf(value.name) : 'server';
}

function columnsIn(tree: unknown): readonly string[] {
  return nodesIn(tree).flatMap((node) => (node.type === 'ref' ? nameOf(node) : []));
}

function nodesIn(tree: unknown): readonly Expr[] {
  return typeof tree === 'object' && tree !== null ? [tree as Expr, ...Object.values(tree).flatMap(nodesIn)] : [];
}

function nameOf({ name }: { readonly name: string }): string {
  return name.toLowerCase();
}

// Reads the shape of a SQL statement.

import { attempt } from '../../../model/attempt.ts';
import { parseSql } from './parseSql.ts';
import { readCondition, someOfTheRows } from './readSqlCondition.ts';
import { readQuery } from './readSqlQuery.ts';
import type { SqlDialect } from './sqlCursor.ts';
import { type Assignment, type Change, type Column, canBeOf, columnsIn, type Insert, readValue } from './sqlTree.ts';
import { type Assignments, createStatement, type Operand, type Reading, type Statement, type Term } from './statement.ts';

const usesData = /(?:^|;)[\s(]*(?:SELECT|INSERT|UPDATE|DELETE|REPLACE|MERGE|WITH|CALL|DO|EXECUTE)\b/i;
const tableLock = /^lock (?:tables? )?(?:only )?(?:["`]?(\w+)["`]?\.)?["`]?(\w+)/;
const ofCatalog = /\bFROM ["`]?(?:pg_|information_schema|sqlite_)/i;

export function readSql(shape: string, dialect: SqlDialect): Reading {
  const [, schema = '', table] = tableLock.exec(shape.toLowerCase()) ?? [];
  if (table !== undefined) return [createStatement({ verb: 'lock', schema, table })];
  if (isMigration(shape) || ofCatalog.test(shape) || !usesData.test(shape)) return 'no data';
  const statements = attempt(() => readStatements(shape, dialect));
  return statements?.length === 0 ? 'no data' : (statements ?? 'not understood');
}

export function isMigration(shape: string): boolean {
  return /^(?:CREATE|DROP|ALTER|TRUNCATE)\b/i.test(shape);
}

function readStatements(shape: string, dialect: SqlDialect): readonly Statement[] {
  const tree = parseSql(shape, dialect);
  if ('rows' in tree) return readInsert(tree);
  return 'sets' in tree ? [readChange(tree)] : readQuery(tree);
}

function readChange(change: Change): Statement {
  const { kind, target, sources, sets, hasLimit } = change;
  const { condition, tested, isConditional } = readCondition(change, target);
  const changes = readSets(sets, (column) => canBeOf(column, target.name));
  const joinsQuery = sources.some(({ query }) => query !== undefined);
  return createStatement({
    verb: kind,
    ...target.table!,
    ...changes,
    condition: hasLimit ? [...condition, someOfTheRows] : condition,
    tested,
    isConditional: isConditional || joinsQuery || changes.isConditional,
  });
}

function readInsert({ kind, target, columns, rows, hasCondition, upsert }: Insert): readonly Statement[] {
  const inserted = rows.map((values): Assignments => new Map(columns.map((column, at) => [column, readValue(values[at])])));
  if (kind === 'replace')
    return inserted.map((row) => createStatement({ verb: 'update', ...target, condition: null, inserted: [row], assigned: row }));
  if (upsert === undefined) return [createStatement({ verb: 'insert', ...target, condition: null, inserted, isConditional: hasCondition })];

  const unique = upsert.unique.flatMap(columnsIn).map(({ name }) => name);
  const isOld = ({ table }: Column): boolean => table !== 'excluded' && table !== upsert.newRow;
  return inserted.map((row) => {
    const keys = unique.map((column): Term => ({ kind: 'one of', column, values: [row.get(column) ?? 'server'] }));
    const changes = readSets(upsert.sets, isOld, row);
    const isConditional = upsert.hasCondition || changes.isConditional;
    return createStatement({
      verb: 'update',
      ...target,
      condition: keys.length > 0 ? keys : null,
      inserted: [row],
      ...changes,
      isConditional,
    });
  });
}

/** `isOld`: whether a column is of the row that is changed. `newRow`: the row that an upsert would have inserted. */
function readSets(
  sets: readonly Assignment[],
  isOld: (column: Column) => boolean,
  newRow?: Assignments,
): Pick<Statement, 'assigned' | 'relative' | 'isConditional'> {
  const assigned = new Map<string, Operand>();
  const relative = new Set<string>();
  let isConditional = false;
  for (const { column, value } of sets) {
    const isOfNewRow = value.kind === 'column' && !isOld(value);
    assigned.set(column.name, isOfNewRow ? (newRow?.get(value.name) ?? 'server') : readValue(value));
    if (!columnsIn(value).some((each) => isOld(each) && each.name === column.name)) continue;

    relative.add(column.name);
    // As in `high = greatest(high, $1)`, which can keep the old value.
    isConditional ||= value.kind === 'operation' && (value.name === 'case' || value.name.endsWith('()'));
  }
  return { assigned, relative, isConditional };
}

// Reads a query of SQL as one statement for each of its tables, and says which columns of its result are of that table.
//
//     SELECT u.m AS x FROM (SELECT mail AS m FROM users WHERE id = $1) u      users: id is one of $1, and x is mail

import { readCondition, someOfTheRows } from './readSqlCondition.ts';
import { canBeOf, columnsIn, type Expression, type Item, nodesIn, type Query, type Select, type Source, subqueriesIn } from './sqlTree.ts';
import { createStatement, type Statement } from './statement.ts';

type Result = Pick<Statement, 'aliases' | 'isJoined'>;
type Budget = { sources: number };

const aggregate = /^(?:count|sum|min|max|avg|total|group_concat|bool_and|bool_or|json_group_\w+|\w+agg)\(\)$/;
/** Queries of `WITH` that each use the last one twice have exponentially many. */
const maxSources = 200;

/** @throws RangeError if it has too many sources */
export function readQuery(query: Query, budget: Budget = { sources: maxSources }): readonly Statement[] {
  const readSummarized = (queries: readonly Query[], isCount: boolean = false): readonly Statement[] =>
    queries.flatMap((each) => readQuery(each, budget)).map((each) => ({ ...each, isAggregate: true, isCount }));
  if (query.kind === 'compound') return readSummarized(query.parts);
  budget.sources -= query.sources.length;
  if (budget.sources < 0) throw new RangeError('Too many sources');

  const statements = query.sources.flatMap((source) => readSource(query, source, source.query ? readQuery(source.query, budget) : []));
  if (statements.length > 0) return statements;
  // As in `SELECT EXISTS (SELECT …)`.
  const values = query.items.map(({ value }) => value);
  return readSummarized([...values, ...(query.where ? [query.where] : [])].flatMap(subqueriesIn), !query.where && values.every(isCounting));
}

/** `inner`: the statements of a source that is a query. */
function readSource(select: Select, source: Source, inner: readonly Statement[]): readonly Statement[] {
  const nodes = select.items.flatMap(({ value }) => nodesIn(value));
  const isAggregate = nodes.some((node) => node.kind === 'operation' && aggregate.test(node.name));
  const isCount = select.items.every(({ value }) => isCounting(value));
  const selected = readCondition(select, source);
  const result = readResult(select, source);
  const lock = select.locks.get(source.name) ?? 'none';
  if (source.table) return [createStatement({ verb: 'read', ...source.table, ...selected, ...result, isAggregate, isCount, lock })];

  return inner.map((each) => ({
    ...each,
    ...(isAggregate ? {} : resultThrough(result, each)),
    condition: selected.condition.length > 0 ? [...each.condition!, someOfTheRows] : each.condition,
    isAggregate: isAggregate || each.isAggregate,
    isCount: isCount && !each.isAggregate,
    lock: lock === 'none' ? each.lock : lock,
  }));
}

function isCounting(value: Expression): boolean {
  if (value.kind !== 'operation') return false;
  return value.name.startsWith('cast ') ? isCounting(value.operands[0]) : value.name === 'count()' || value.name === 'exists()';
}

/** Of two columns with one name, only the first is known. */
function readResult({ items, sources }: Select, source: Source): Result {
  const aliases = new Map<string, string>();
  let firstStar: 'own' | 'other' | undefined;
  for (const item of items) {
    const { value, alias } = item;
    const columns = columnsIn(value);
    const isOwn = columns.length === 1 && canBeOf(columns[0], source.name);
    const name = nameOf(item);
    if (value.kind === 'column' && value.name === '*') firstStar ??= (value.table || sources[0].name) === source.name ? 'own' : 'other';

    // The star can have given a column of this name.
    const isHidden = firstStar !== undefined && alias === undefined && value.kind === 'column' && name !== '*';
    if (name === undefined || isHidden || (aliases.has(name) && name !== '*')) continue;
    if (isOwn || !aliases.has(name)) aliases.set(name, isOwn ? columns[0].name : '');
  }
  const hasHashedAlias = items.some(({ alias }) => alias?.startsWith('$'));
  return { aliases, isJoined: firstStar === undefined ? source !== sources[0] || hasHashedAlias : firstStar === 'other' };
}

function nameOf({ value, alias }: Item): string | undefined {
  const isCall = value.kind === 'operation' && value.name.includes('()');
  return alias ?? (isCall ? value.name.split('(')[0] : columnsIn(value)[0]?.name);
}

/** Follows the columns of the result through those of a query in `FROM`. */
function resultThrough(outer: Result, inner: Result): Result {
  const hasAll = outer.aliases.get('*') === '*' && !outer.isJoined;
  const aliases = new Map(hasAll ? inner.aliases : []);
  for (const [name, column] of outer.aliases) {
    const isPassedOn = !inner.isJoined && inner.aliases.get('*') === '*';
    aliases.set(name, inner.aliases.get(column) ?? (isPassedOn ? column : ''));
  }
  return { aliases, isJoined: outer.isJoined || inner.isJoined };
}

// Parses the queries of SQL, and the tables that a statement joins. A reference to a query of `WITH` becomes that query.

import type { SqlCursor } from './sqlCursor.ts';
import { SqlExpressionParser } from './sqlExpressionParser.ts';
import { type Expression, type Item, operation, type Query, type Select, type Source, type TableName } from './sqlTree.ts';

const innerJoins = ['join', 'inner join', 'cross join', 'straight_join', ','];
const leftJoins = ['left join', 'left outer join'];
const rightJoins = ['right join', 'right outer join'];
const joins = [...innerJoins, ...leftJoins, ...rightJoins, 'full join', 'full outer join'];
const selectOptions = ['all', 'distinct', 'high_priority', 'straight_join', 'sql_calc_found_rows', 'sql_no_cache'];
const sharedLocks = ['for share', 'for key share', 'lock in share mode'];
const exclusiveLocks = ['for update', 'for no key update'];

export class SqlQueryParser {
  readonly expressions: SqlExpressionParser;
  readonly #sql: SqlCursor;
  /** The queries of `WITH` that are in scope. One is undefined within itself. */
  #named: ReadonlyMap<string, Query | undefined> = new Map();

  constructor(sql: SqlCursor) {
    this.#sql = sql;
    this.expressions = new SqlExpressionParser(sql, this.parse);
  }

  readonly parse = (): Query => {
    const sql = this.#sql;
    const outerScope = this.#named;
    this.declareNamedQueries();
    const parts = [this.#part()];
    while (sql.take('union all', 'union distinct', 'union', 'intersect', 'except')) parts.push(this.#part());
    this.#named = outerScope;
    return parts.length === 1 ? parts[0] : { kind: 'compound', parts };
  };

  declareNamedQueries(): void {
    const sql = this.#sql;
    if (!sql.take('with')) return;
    const isRecursive = sql.take('recursive') !== undefined || sql.dialect === 'SQLite';
    sql.list(() => {
      const name = sql.name();
      const isRenamed = this.#skipColumnNames();
      sql.expect('as materialized', 'as not materialized', 'as');
      if (isRecursive) this.#named = new Map(this.#named).set(name, undefined);
      const query = sql.enclosed(this.parse);
      this.#named = new Map(this.#named).set(name, isRenamed ? { kind: 'compound', parts: [query] } : query);
    });
  }

  where(): Expression | undefined {
    return this.#sql.take('where') ? this.expressions.parse() : undefined;
  }

  /** @returns whether there is a limit */
  skipOrderAndLimit(): boolean {
    const sql = this.#sql;
    this.expressions.skipOrder();
    let hasLimit = false;
    while (sql.take('limit', 'offset', 'fetch first', 'fetch next')) {
      hasLimit = true;
      sql.list(this.expressions.parse);
      sql.skip('row', 'rows', 'only');
    }
    return hasLimit;
  }

  items(): readonly Item[] {
    return this.#sql.list(() => ({ value: this.expressions.parse(), alias: this.#alias() }));
  }

  tableName(): TableName {
    const path = this.#sql.isAtName ? this.#sql.path() : this.#sql.fail();
    return { schema: path.at(-2) ?? '', table: path.at(-1)! };
  }

  /** Joins in parentheses become part of the one list. */
  sources(): readonly Source[] {
    const sql = this.#sql;
    let sources = this.#source();
    for (let join = sql.take(...joins); join !== undefined; join = sql.take(...joins)) {
      const joined = this.#source();
      sources = joinSources(join, sources, joined, this.#joinCondition(sources, joined));
    }
    return sources;
  }

  #joinCondition(earlier: readonly Source[], joined: readonly Source[]): readonly Expression[] {
    const sql = this.#sql;
    if (sql.peek(1) !== 'conflict' && sql.peek(1) !== 'duplicate' && sql.take('on')) return [this.expressions.parse()];
    if (sql.peek(1) !== '(' || !sql.take('using')) return [];
    const columnOf = (side: readonly Source[], name: string): Expression => ({
      kind: 'column',
      table: side.length === 1 ? side[0].name : '',
      name,
    });
    return sql.enclosedList(() => sql.name()).map((name) => operation('=', columnOf(earlier, name), columnOf(joined, name)));
  }

  #source(): readonly Source[] {
    const sql = this.#sql;
    sql.take('lateral', 'only');
    if (sql.peek() === '(') {
      const isQuery = ['select', 'with'].includes(sql.peek(1));
      return isQuery ? [this.#withAlias('', { query: sql.enclosed(this.parse) })] : sql.enclosed(() => this.sources());
    }

    const table = this.tableName();
    const name = table.table;
    if (sql.peek() === '(') {
      sql.enclosedList(this.expressions.parse);
      return [this.#withAlias(name, {})];
    }
    if (table.schema === '' && this.#named.has(name)) return [this.#withAlias(name, { query: this.#named.get(name) })];
    return [this.#withAlias(name, name === 'dual' && sql.dialect === 'MySQL' ? {} : { table })];
  }

  #withAlias(name: string, origin: Pick<Source, 'table' | 'query'>): Source {
    const sql = this.#sql;
    const source = { name: this.#alias() ?? name, ...origin, on: [], isOuter: false };
    // Other names for the columns of a table or a query would hide which column is which.
    if (this.#skipColumnNames() && (origin.table ?? origin.query)) sql.fail();
    while (sql.take('use index', 'force index', 'ignore index')) sql.skipEnclosed();
    if (sql.take('indexed by')) sql.name();
    return source;
  }

  #skipColumnNames(): boolean {
    return this.#sql.peek() === '(' && this.#sql.enclosedList(() => this.#sql.name()).length > 0;
  }

  #alias(): string | undefined {
    const sql = this.#sql;
    if (sql.take('as')) return sql.isAtInput ? sql.next() : sql.name();
    return sql.isAtName ? sql.name() : undefined;
  }

  #part(): Query {
    const sql = this.#sql;
    if (sql.peek() !== '(') return this.#select();
    const query = sql.enclosed(this.parse);
    this.skipOrderAndLimit();
    return query;
  }

  #select(): Select {
    const sql = this.#sql;
    sql.expect('select');
    if (sql.take('distinct on')) sql.skipEnclosed();
    sql.skip(...selectOptions);
    const items = this.items();
    const sources = sql.take('from') ? this.sources() : [];
    const where = this.where();
    while (sql.take('group by', 'having')) sql.list(this.expressions.parse);
    this.skipOrderAndLimit();
    const locks = this.#locks(sources);
    this.skipOrderAndLimit();
    return { kind: 'select', items, sources, where, locks };
  }

  #locks(sources: readonly Source[]): Select['locks'] {
    const sql = this.#sql;
    const phrase = sql.take(...sharedLocks, ...exclusiveLocks);
    if (phrase === undefined) return new Map();
    const names = sql.take('of') ? sql.list(() => this.tableName().table) : sources.map(({ name }) => name);
    sql.take('nowait', 'skip locked');
    return new Map(names.map((name) => [name, sharedLocks.includes(phrase) ? 'shared' : 'exclusive']));
  }
}

/** The condition of an outer join selects rows only on the side that can be missing. That of a `FULL JOIN` selects none. */
function joinSources(join: string, left: readonly Source[], right: readonly Source[], on: readonly Expression[]): readonly Source[] {
  if (innerJoins.includes(join)) return [...left, ...right.map((each) => ({ ...each, on: [...each.on, ...on] }))];
  if (leftJoins.includes(join)) return [...left, ...asOuter(right, on)];
  if (rightJoins.includes(join)) return [...asOuter(left, [...innerConditionsOf(left), ...on]), ...right];
  return [left, right].flatMap((side) => asOuter(side, innerConditionsOf(side)));
}

/** The inner joins within a side still hold for each of its sources. */
function innerConditionsOf(side: readonly Source[]): readonly Expression[] {
  return side.flatMap((each) => (each.isOuter ? [] : each.on));
}

function asOuter(side: readonly Source[], on: readonly Expression[]): readonly Source[] {
  return side.map((each) => ({ ...each, on: [...new Set([...each.on, ...on])], isOuter: true }));
}

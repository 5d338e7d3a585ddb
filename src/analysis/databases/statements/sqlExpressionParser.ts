// Parses the expressions of SQL.
//
//     a = $1 OR b + c * $2 > d      or(=(a, $1), >(+ *(b, c, $2), d))
//
// Nothing computes a value, so the operators that bind tighter than a comparison stay in one flat operation.

import type { SqlCursor } from './sqlCursor.ts';
import { type Column, type Expression, operation, type Query } from './sqlTree.ts';

/** The first ones are other spellings. */
const comparisons: ReadonlyMap<string, string> = new Map([
  ...['==', '<=>', 'is not distinct from'].map((name) => [name, '='] as const),
  ...['<>', 'is distinct from', 'is not'].map((name) => [name, '!='] as const),
  ['is', '='],
  ...['=', '!=', '<', '<=', '>', '>='].map((name) => [name, name] as const),
  ...['like', 'ilike', 'glob', 'regexp', 'rlike', 'match', 'similar to', 'in', 'between']
    .flatMap((name) => [name, `not ${name}`])
    .map((name) => [name, name] as const),
]);
const comparisonPhrases = [...comparisons.keys()];
const tightOperators = [
  ...'+ - * / % ^ & | # << >> -> ->> #> #>> @> <@ @@ <-> ? ?| ?& ~ ~* !~ !~* ~~ ~~* div mod escape'.split(' '),
  'at time zone',
];
const constants = 'null default true false current_timestamp current_date current_time localtimestamp current_user'.split(' ');
const units = 'microsecond second minute hour day week month quarter year'.split(' ');
const restsOfTypes = ['varying', 'precision', 'integer', 'with time zone', 'without time zone', '[ ]'];

export class SqlExpressionParser {
  readonly #sql: SqlCursor;
  readonly #parseQuery: () => Query;

  constructor(sql: SqlCursor, parseQuery: () => Query) {
    this.#sql = sql;
    this.#parseQuery = parseQuery;
  }

  readonly parse = (): Expression => this.#joined(['or'], () => this.#conjunction());

  column(): Column {
    return columnAt(this.#sql.path());
  }

  skipOrder(): void {
    if (!this.#sql.take('order by')) return;
    this.#sql.list(() => {
      this.parse();
      this.#sql.skip('asc', 'desc', 'nulls first', 'nulls last');
    });
  }

  #conjunction(): Expression {
    return this.#joined(this.#sql.dialect === 'MySQL' ? ['and', '&&'] : ['and'], () => this.#negation());
  }

  #joined(spellings: readonly string[], parse: () => Expression): Expression {
    const operands = [parse()];
    while (this.#sql.take(...spellings)) operands.push(parse());
    return operands.length === 1 ? operands[0] : operation(spellings[0], ...operands);
  }

  #negation(): Expression {
    return this.#sql.take('not') ? operation('not', this.#negation()) : this.#comparison(this.#chain());
  }

  #comparison(left: Expression): Expression {
    const sql = this.#sql;
    const nullTest = sql.take('isnull', 'notnull');
    if (nullTest) return this.#comparison(operation(nullTest === 'isnull' ? '=' : '!=', left, operation('null')));
    const name = comparisons.get(sql.take(...comparisonPhrases) ?? '');
    if (name === undefined) return left;

    const operands = [left, this.#chain()];
    if (name.endsWith('between')) {
      sql.expect('and');
      operands.push(this.#chain());
    }
    return this.#comparison(operation(name, ...operands));
  }

  #chain(): Expression {
    const sql = this.#sql;
    // In MySQL, a setting of the server decides whether `||` means OR.
    const takeOperator = (): string | undefined =>
      sql.take(...tightOperators) ?? (sql.dialect === 'MySQL' ? undefined : sql.take('||', '&&'));
    const names: string[] = [];
    const operands = [this.#operand()];
    for (let name = takeOperator(); name !== undefined; name = takeOperator()) {
      names.push(name);
      operands.push(this.#operand());
    }
    return names.length === 0 ? operands[0] : operation(names.join(' '), ...operands);
  }

  #operand(): Expression {
    const sql = this.#sql;
    const prefix = sql.take('-', '+', '~') ?? (sql.dialect === 'MySQL' ? sql.take('binary', '!') : undefined);
    return prefix === undefined ? this.#withSuffixes(this.#primary()) : operation(prefix, this.#operand());
  }

  #withSuffixes(value: Expression): Expression {
    const sql = this.#sql;
    if (sql.take('::')) return this.#withSuffixes(this.#cast(value));
    if (sql.take('collate')) return this.#withSuffixes(operation(`collate ${sql.path()}`, value));
    return sql.peek() === '[' ? this.#withSuffixes(operation('[]', value, ...this.#bracketed())) : value;
  }

  #bracketed(): readonly Expression[] {
    this.#sql.expect('[');
    const items = this.#sql.peek() === ']' ? [] : this.#sql.list(this.parse);
    this.#sql.expect(']');
    return items;
  }

  #cast(value: Expression): Expression {
    const sql = this.#sql;
    const type = sql.path();
    sql.skip(...restsOfTypes);
    const sizes = sql.peek() === '(' ? sql.enclosedList(this.parse) : [];
    sql.skip(...restsOfTypes);
    return operation(`cast ${type}`, value, ...sizes);
  }

  #primary(): Expression {
    const sql = this.#sql;
    if (sql.isAtInput) return { kind: 'input', name: sql.next() };
    if (sql.take('*')) return columnAt(['*']);
    if (sql.take('case')) return this.#case();
    if (sql.peek() === '(') return sql.enclosed(() => this.#enclosed());
    if (sql.peek() === 'interval' && /^[$(]/.test(sql.peek(1))) return this.#interval();
    if (sql.peek(1) === '(') return this.#call(sql.name());
    if (sql.peek(1) === '[' && sql.take('array')) return operation('array', ...this.#bracketed());
    if (sql.peek(1).startsWith('$') && sql.take('date', 'time', 'timestamp')) return this.#primary();

    const constant = sql.take(...constants);
    if (constant !== undefined) return operation(constant);
    const path = sql.isAtName ? sql.path() : sql.fail();
    return sql.peek() === '(' ? this.#call(path.at(-1)!) : columnAt(path);
  }

  #enclosed(): Expression {
    if (['select', 'with'].includes(this.#sql.peek())) return { kind: 'subquery', query: this.#parseQuery() };
    const items = this.#sql.list(this.parse);
    return items.length === 1 ? items[0] : operation('list', ...items);
  }

  #interval(): Expression {
    this.#sql.expect('interval');
    const amount = this.#primary();
    return operation(`interval ${this.#sql.take(...units) ?? ''}`, amount);
  }

  #case(): Expression {
    const sql = this.#sql;
    const operands = sql.peek() === 'when' ? [] : [this.parse()];
    while (!sql.take('end')) operands.push(operation(sql.expect('when', 'then', 'else'), this.parse()));
    return operation('case', ...operands);
  }

  #call(name: string): Expression {
    const sql = this.#sql;
    if (name === 'values') return { ...sql.enclosed(() => this.column()), table: 'excluded' };
    if (name === 'cast') return sql.enclosed(() => this.#castArguments());
    const operands = sql.enclosed(() => (sql.peek() === ')' ? [] : this.#arguments(name)));
    if (sql.take('against')) operands.push(sql.enclosed(() => this.#searchedText()));
    if (sql.peek(1) === '(' && sql.take('filter')) operands.push(sql.enclosed(() => operation(sql.expect('where'), this.parse())));
    if (!sql.take('over')) return operation(`${name}()`, ...operands);

    sql.skipEnclosed();
    return operation(`${name}() over`, ...operands);
  }

  #castArguments(): Expression {
    const value = this.parse();
    this.#sql.expect('as');
    return this.#cast(value);
  }

  #searchedText(): Expression {
    const text = this.#primary();
    return operation(`against ${this.#sql.take('in boolean mode', 'in natural language mode') ?? ''}`, text);
  }

  #arguments(name: string): Expression[] {
    const sql = this.#sql;
    if (['select', 'with'].includes(sql.peek())) return [this.#enclosed()];
    sql.take('distinct', 'all');
    const operands = [name === 'extract' ? operation(sql.next()) : this.parse()];
    while (sql.take(',', 'from', 'for')) operands.push(this.parse());
    this.skipOrder();
    if (sql.take('separator')) operands.push(this.parse());
    if (sql.take('using')) operands.push(operation(sql.name()));
    return operands;
  }
}

function columnAt(path: readonly string[]): Column {
  return { kind: 'column', table: path.at(-2) ?? '', name: path.at(-1)! };
}

// The syntax tree of a SQL statement, and the names and values in it. All names are in lower case.

import { type Operand, operandOf, type Statement } from './statement.ts';

export interface Column {
  readonly kind: 'column';
  /** Empty if the statement does not say. */
  readonly table: string;
  /** Can be `*`. */
  readonly name: string;
}

/** An operator, a keyword such as `default`, a call such as `lower()`, or a `list` in parentheses. */
export interface Operation {
  readonly kind: 'operation';
  readonly name: string;
  readonly operands: readonly Expression[];
}

export type Expression =
  Column | Operation | { readonly kind: 'input'; readonly name: string } | { readonly kind: 'subquery'; readonly query: Query };

export type TableName = Pick<Statement, 'schema' | 'table'>;

/** What a statement takes rows from. It has neither a table nor a query if it is a function, or a query's reference to itself. */
export interface Source {
  /** As the statement calls it. */
  readonly name: string;
  readonly table?: TableName;
  readonly query?: Query | undefined;
  /** The conditions with which it is joined. */
  readonly on: readonly Expression[];
  /** Whether those leave the rows of the other sources in the result, as in a `LEFT JOIN`. */
  readonly isOuter: boolean;
}

export interface Selection {
  readonly sources: readonly Source[];
  readonly where: Expression | undefined;
}

export interface Item {
  readonly value: Expression;
  /** An input, such as `$1`, if it is written like a literal. */
  readonly alias: string | undefined;
}

export interface Select extends Selection {
  readonly kind: 'select';
  readonly items: readonly Item[];
  /** By the name of a source. */
  readonly locks: ReadonlyMap<string, Statement['lock']>;
}

/** `compound`: its rows can't be traced to one of its parts, as in a `UNION`. */
export type Query = Select | { readonly kind: 'compound'; readonly parts: readonly Query[] };

export interface Assignment {
  readonly column: Column;
  readonly value: Expression;
}

export interface Change extends Selection {
  readonly kind: 'update' | 'delete';
  readonly target: Source;
  readonly sets: readonly Assignment[];
  readonly hasLimit: boolean;
}

export interface Upsert {
  /** Empty if the statement does not name them. */
  readonly unique: readonly Expression[];
  readonly sets: readonly Assignment[];
  readonly hasCondition: boolean;
  /** The name of the row that would have been inserted. */
  readonly newRow: string;
}

export interface Insert {
  readonly kind: 'insert' | 'replace';
  readonly target: TableName;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Expression[])[];
  readonly hasCondition: boolean;
  readonly upsert: Upsert | undefined;
}

export function operation(name: string, ...operands: readonly Expression[]): Operation {
  return { kind: 'operation', name, operands };
}

/** Empty unless the expression is this operation. */
export function operandsOf(expression: Expression, name: string): readonly Expression[] {
  return expression.kind === 'operation' && expression.name === name ? expression.operands : [];
}

export function readValue(value: Expression | undefined): Operand {
  if (value?.kind === 'input') return operandOf(value.name);
  if (value?.kind !== 'operation') return 'server';
  // A cast with a size has further operands, and can round or cut the value.
  if (value.name.startsWith('cast ') && value.operands.length === 1) return readValue(value.operands[0]);
  return value.name === 'null' ? 'null' : 'server';
}

/** Without the insides of subqueries. */
export function nodesIn(expression: Expression): readonly Expression[] {
  return expression.kind === 'operation' ? [expression, ...expression.operands.flatMap(nodesIn)] : [expression];
}

export function columnsIn(expression: Expression): readonly Column[] {
  return nodesIn(expression).filter((node) => node.kind === 'column');
}

export function subqueriesIn(expression: Expression): readonly Query[] {
  return nodesIn(expression).flatMap((node) => (node.kind === 'subquery' ? node.query : []));
}

/** A column without a table can be of each source. Only one of them has it, so no statement about another one alone can name it. */
export function canBeOf(column: Column, source: string): boolean {
  return column.table === '' || column.table === source;
}

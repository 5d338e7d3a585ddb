// What a statement does to which rows, in the same terms for SQL, Redis and MongoDB.

/** The number of one of a command's inputs, from 1. `server`: the server computes the value. */
export type Operand = number | 'null' | 'server';

/** `id = $1`, `id IN ($1, $2)`, `gone IS NOT NULL`. The column can also be an expression of columns, such as `lower(mail)`. */
export interface ValueTerm<Value> {
  readonly kind: 'one of' | 'none of';
  readonly column: string;
  readonly values: readonly Value[];
}

/** A term that hashes can't decide. It still holds for the rows of another statement that has the same one. */
export interface OpaqueTerm<Value> {
  /** `lower bound`: as in `at > $1`. `join`: it has a column of another table. */
  readonly kind: 'lower bound' | 'join' | 'subquery' | 'other';
  /** Without the numbers of its inputs. */
  readonly text: string;
  readonly columns: readonly string[];
  readonly values: readonly Value[];
}

interface Alternatives<Value> {
  readonly kind: 'either';
  readonly branches: readonly (readonly Term<Value>[])[];
}

/** A condition is a list of terms, all of which must hold. */
export type Term<Value = Operand> = ValueTerm<Value> | OpaqueTerm<Value> | Alternatives<Value>;

export type Assignments = ReadonlyMap<string, Operand>;

export interface Statement {
  /** An upsert is an `update`. `lock` takes a whole table. */
  readonly verb: 'read' | 'insert' | 'update' | 'delete' | 'lock';
  /** Empty if the statement names none. */
  readonly schema: string;
  /** Empty for Redis, whose rows have the columns `key`, `field` and `value`. */
  readonly table: string;
  /** Null if it selects no rows by a condition: an insert, or an upsert that does not name its unique columns. */
  readonly condition: readonly Term[] | null;
  /** All columns in its condition. */
  readonly tested: ReadonlySet<string>;
  /** The rows that an insert or an upsert adds. Such a row has no entries if the statement does not name its columns. */
  readonly inserted: readonly Assignments[];
  /** What an update sets. A nested field of MongoDB has its path, such as `wallet.coins`. */
  readonly assigned: Assignments;
  /** Those of the assigned columns that the server computes from their own value, as in `stock = stock - 1`. */
  readonly relative: ReadonlySet<string>;
  /** Those of the relative columns for which a repetition changes nothing, as with `$addToSet`. */
  readonly idempotent: ReadonlySet<string>;
  /** By the name of a column of the result: the column of the table that it comes from, or an empty name if that is none. */
  readonly aliases: ReadonlyMap<string, string>;
  /** Whether the result has all columns, also those that a row lacks. */
  readonly returnsAll: boolean;
  /** Whether the result is computed from all matching rows, as `count(*)` is. */
  readonly isAggregate: boolean;
  /** Whether that result is only the number of those rows, or whether there are any. */
  readonly isCount: boolean;
  /** Whether it is a further table of a join. Only the columns with an alias are then known to be its own. */
  readonly isJoined: boolean;
  /** The lock that a read takes on its rows. */
  readonly lock: 'none' | 'shared' | 'exclusive';
  /** Whether the server decides by further data if it writes, as for `SET … NX`, or for a subquery in the condition. */
  readonly isConditional: boolean;
}

/**
 * A command has several statements if it joins tables, or sets several fields.
 * `no data`: such as `BEGIN`, `PING` or `CREATE TABLE`.
 */
export type Reading = readonly Statement[] | 'no data' | 'not understood';

export function createStatement(facts: Pick<Statement, 'verb' | 'table'> & Partial<Statement>): Statement {
  return {
    schema: '',
    condition: [],
    tested: new Set(facts.condition?.flatMap(columnsOfTerm)),
    inserted: [],
    assigned: new Map(),
    relative: new Set(),
    idempotent: new Set(),
    aliases: new Map(),
    returnsAll: false,
    isAggregate: false,
    isCount: false,
    isJoined: false,
    lock: 'none',
    isConditional: false,
    ...facts,
  };
}

export function isValueTerm<Value>(term: Term<Value>): term is ValueTerm<Value> {
  return term.kind === 'one of' || term.kind === 'none of';
}

function columnsOfTerm(term: Term): readonly string[] {
  if (term.kind === 'either') return term.branches.flat().flatMap(columnsOfTerm);
  return isValueTerm(term) ? [term.column] : term.columns;
}

/** Whether one is the other, or a field within it, as `wallet.coins` is within `wallet`. */
export function isSameColumn(a: string, b: string): boolean {
  if (a.length === b.length) return a === b;
  return a.length < b.length ? b.startsWith(`${a}.`) : a.startsWith(`${b}.`);
}

export function hasColumn(columns: Iterable<string>, column: string): boolean {
  for (const each of columns) if (isSameColumn(each, column)) return true;
  return false;
}

/** For `$3` in a shape. */
export function operandOf(text: unknown): Operand {
  return typeof text === 'string' && /^\$\d+$/.test(text) ? Number(text.slice(1)) : 'server';
}

/** For a part of a shape, or of its syntax tree as JSON. */
export function createOpaqueTerm(kind: OpaqueTerm<Operand>['kind'], source: string, columns: readonly string[]): OpaqueTerm<Operand> {
  const values = (source.match(/\$\d+/g) ?? []).map(operandOf);
  return { kind, text: source.replaceAll(/\$\d+/g, '?'), columns, values };
}

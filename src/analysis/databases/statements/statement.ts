// What a statement does to which rows, in the same terms for SQL, Redis and MongoDB.

/** The number of one of a command's inputs, from 1. `server`: the server computes the value. */
export type Operand = number | 'null' | 'server';

export interface Statement {
  /** An upsert is an `update`. `lock` takes a whole table. */
  readonly verb: 'read' | 'insert' | 'update' | 'delete' | 'lock';
  /** Empty for Redis, whose rows have the columns `key`, `field` and `value`. */
  readonly table: string;
  /** The columns that must have one value. Of a list of values, it has the first. */
  readonly keys: ReadonlyMap<string, Operand>;
  /** All columns in its conditions. */
  readonly tested: ReadonlySet<string>;
  /** Of an insert of several rows, it has the first. */
  readonly assigned: ReadonlyMap<string, Operand>;
  /** Those of the assigned columns that the server computes from their own value, as in `stock = stock - 1`. */
  readonly relative: ReadonlySet<string>;
  /** By the name of a column of the result: the column of the table that it comes from, or an empty name if that is none. */
  readonly aliases: ReadonlyMap<string, string>;
  /** Whether the result is computed from all matching rows, as `count(*)` is. */
  readonly isAggregate: boolean;
  /** The lock that a read takes on its rows. */
  readonly lock: 'none' | 'shared' | 'exclusive';
  /** Whether the server decides by further data if it writes, as for `SET … NX`, or for a subquery in the condition. */
  readonly isConditional: boolean;
  /** The same read for each further table of a join. */
  readonly joined?: readonly Statement[];
}

/** `no data`: such as `BEGIN`, `PING` or `CREATE TABLE`. */
export type Reading = Statement | 'no data' | 'not understood';

export function createStatement(facts: Pick<Statement, 'verb' | 'table'> & Partial<Statement>): Statement {
  return {
    keys: new Map(),
    tested: new Set(facts.keys?.keys()),
    assigned: new Map(),
    relative: new Set(),
    aliases: new Map(),
    isAggregate: false,
    lock: 'none',
    isConditional: false,
    ...facts,
  };
}

/** For `$3` in a shape. */
export function operandOf(text: unknown): Operand {
  return typeof text === 'string' && /^\$\d+$/.test(text) ? Number(text.slice(1)) : 'server';
}

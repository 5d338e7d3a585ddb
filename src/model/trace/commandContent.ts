// What a trace knows about the data of a command: the shape of its statement, and hashes in place of all values.
//
//     SELECT stock FROM items WHERE sku = 'lamp'      shape: SELECT stock FROM items WHERE sku = $1      inputs: [hash of lamp]
//     SET lock:7 a1 PX 100 NX                         shape: SET $1 $2 PX $3 NX
//     find in MongoDB                                 shape: {"find":"items","filter":{"sku":"$1"}}

/**
 * Equal values have equal hashes in all processes of a run, whether they are literals, parameters or cells of a result. The secret of the
 * hashes is new in each run, and is not in the trace. The hash of a date is odd, and that of any other value is even.
 */
export type ValueHash = number;
export const unknownHash: ValueHash = 0;
export const nullHash: ValueHash = 2;

export function isDateHash(hash: ValueHash): boolean {
  return hash % 2 === 1;
}

const settingsForRows: ReadonlySet<string> = new Set(['search_path', 'role', 'session_authorization', 'application_name']);

/**
 * Whether a setting of a session can choose the rows that it sees. The server's own settings have other meanings, apart from a few. One
 * that a program defines has a dot in Postgres, and starts with `@` in MySQL. `name`: in lower case.
 */
export function choosesRows(name: string): boolean {
  return name.includes('.') || name[0] === '@' || settingsForRows.has(name);
}

export interface CommandContent {
  /** `$1` stands for the first of the `inputs`. Empty if the statement was too long, or could not be read safely. */
  readonly shape: string;
  /** Of very many, only the first. */
  readonly inputs: readonly ValueHash[];
  /** Tells the databases of one server, or the files of SQLite, apart. */
  readonly database: ValueHash;
  /** The names of the result's columns. The reply of Redis is one row with the column `value`, or no row if it is nil or empty. */
  readonly columns: readonly string[];
  /** The first rows of the result. */
  readonly cells: readonly (readonly ValueHash[])[];
  /**
   * How many rows it has returned, or has matched for a change; −1 if unknown. For Redis, 0 if the reply is nil, empty or 0, and else 1.
   * For `PUBLISH`, the number of receivers.
   */
  readonly count: number;
}

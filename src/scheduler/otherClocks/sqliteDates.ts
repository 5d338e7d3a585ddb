// Gives the date functions of SQLite the virtual date. A second database computes their results, with that date in place of `now`.

import type { DatabaseSync, SQLInputValue, StatementSync } from 'node:sqlite';
import { entryOf } from '../../model/entryOf.ts';
import { intercept } from '../../tracer/base/patch.ts';
import { watchDatabases } from '../files/databases.ts';
import type { Internals } from '../internals.ts';

/** The positions of the times among the arguments of each function. */
const timesAt = { date: [0], time: [0], datetime: [0], julianday: [0], unixepoch: [0], strftime: [1], timediff: [0, 1] };
const keywords = { current_date: 'date', current_time: 'time', current_timestamp: 'datetime' } as const;
/** Only a deterministic function may be used in an index or a generated column, as the originals may. */
const options = { deterministic: true, varargs: true, useBigIntArguments: true };
const RealDate = Date;

type DateFunction = keyof typeof timesAt;

export function replaceSqliteDates(internals: Internals, now: () => number): void {
  const statements = new Map<string, StatementSync>();
  let calculator: DatabaseSync | undefined;
  const calculate = (name: DateFunction, given: readonly SQLInputValue[]): SQLInputValue => {
    const args = withDate(given, timesAt[name], () => new RealDate(now()).toISOString());
    const sql = `select ${name}(${args.map(() => '?').join()}) as result`;
    const statement = entryOf(statements, sql, () => calculator!.prepare(sql));
    statement.setReadBigInts(true);
    return statement.get(...args)!.result!;
  };
  const onOpen = (database: DatabaseSync, Database: typeof DatabaseSync): void => {
    calculator ??= new Database(':memory:');
    for (const name of Object.keys(timesAt) as DateFunction[]) database.function(name, options, (...args) => calculate(name, args));
    for (const [keyword, name] of Object.entries(keywords)) database.function(keyword, options, () => calculate(name, []));
  };
  const prototype = watchDatabases(internals, { onOpen });
  if (prototype !== undefined) keepSchemasTrusted(prototype);
}

/** A time means the present if it is `now`, if it is missing, or if the modifier `subsec` stands in its place. */
function withDate(given: readonly SQLInputValue[], positions: readonly number[], date: () => string): readonly SQLInputValue[] {
  const args = [...given];
  for (const at of positions) {
    if (at === args.length || /^now$/i.test(String(args[at]))) args[at] = date();
    else if (/^subsec(ond)?$/i.test(String(args[at]))) args.splice(at, 0, date());
  }
  return args;
}

/** After `PRAGMA trusted_schema = OFF`, SQLite would refuse the replaced functions in defaults and triggers. */
function keepSchemasTrusted(prototype: object): void {
  const pragma = /((?:^|;)\s*pragma\s+trusted_schema\s*[=(]\s*['"]?)\w+/gim;
  for (const name of ['exec', 'prepare'])
    intercept(prototype, name, (run, database, [sql, ...rest]) =>
      run.call(database, typeof sql === 'string' ? sql.replace(pragma, '$1on') : sql, ...rest),
    );
}

// Turns the commands of a run into accesses of rows: each statement with the hashes of its values, and with the end of its transaction.

import { entryOf } from '../../model/entryOf.ts';
import { type CommandContent, nullHash, unknownHash, type ValueHash } from '../../model/trace/commandContent.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { commandsOf, connectionsOf, endedAt, hasFailed, sentAt } from '../attribution/commandFacts.ts';
import { isWithinLimit } from '../cutSearches.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { readMongo } from './statements/readMongo.ts';
import { readRedis } from './statements/readRedis.ts';
import { readSql } from './statements/readSql.ts';
import type { Reading, Statement } from './statements/statement.ts';

/** By column. It has only the values that are known. */
export type Row = ReadonlyMap<string, ValueHash>;

export interface RowAccess {
  readonly command: Command;
  readonly content: CommandContent;
  readonly statement: Statement;
  /** Identifies the table with its server and its database. */
  readonly table: string;
  readonly keys: Row;
  readonly assigned: Row;
  readonly sentNs: Nanoseconds;
  readonly endedNs: Nanoseconds;
  /** The command that has committed it, which outside of a transaction is its own. Null if it has failed, was undone, or is still open. */
  readonly commit: Command | null;
}

/** Of all shapes that are parsed. The parser reads about 100,000 characters a second. */
const maxParsedLength = 500_000;

const parsedOf = oncePerTrace(() => ({ readings: new Map<string, Reading>(), length: 0 }));

export function readingOf(trace: Trace, { service, content }: Command): Reading {
  if (content === undefined) return 'no data';
  const { shape } = content;
  const parsed = parsedOf(trace);
  return entryOf(parsed.readings, shape, () => {
    parsed.length += shape.length;
    if (shape === '' || !isWithinLimit(trace, parsed.length, maxParsedLength, 'different statements')) return 'not understood';
    if (service === 'Redis') return readRedis(shape);
    return service === 'MongoDB' ? readMongo(shape) : readSql(shape);
  });
}

/** In the order in which they were sent. O(commands), and each shape is parsed once. */
export const rowAccessesOf: (trace: Trace) => readonly RowAccess[] = oncePerTrace((trace) => {
  const commits = commitsOf(trace);
  return commandsOf(trace).flatMap((command) => {
    const statement = readingOf(trace, command);
    if (typeof statement === 'string') return [];
    const content = command.content!;
    const accessOf = (each: Statement): RowAccess => ({
      command,
      content,
      statement: each,
      table: `${command.service} ${command.peer} ${content.database} ${each.table}`,
      keys: withInputs(each.keys, content),
      assigned: withInputs(each.assigned, content),
      sentNs: sentAt(trace, command),
      endedNs: endedAt(trace, command),
      commit: commits.get(command) ?? null,
    });
    const access = accessOf(statement);
    const hasFoundNoRow = statement.verb === 'update' && access.content.count === 0 && command.service !== 'Redis';
    return [hasFoundNoRow ? asEmptyRead(access) : access, ...(statement.joined ?? []).map(accessOf)];
  });
});

/** All that such an update does is to tell that the row is missing. */
function asEmptyRead(update: RowAccess): RowAccess {
  const { statement, content, keys } = update;
  // It may still have waited for the row.
  const read = { ...statement, verb: 'read', lock: 'exclusive' } as const;
  return { ...update, statement: read, assigned: emptyRow, content: { ...content, inputs: [...keys.values()] } };
}

const emptyRow: Row = new Map();

function withInputs(operands: Statement['keys'], { inputs }: CommandContent): Row {
  if (operands.size === 0) return emptyRow;
  const row = new Map<string, ValueHash>();
  for (const [column, operand] of operands) {
    const hash = operand === 'null' ? nullHash : operand === 'server' ? unknownHash : inputs[operand - 1];
    if (hash) row.set(column, hash);
  }
  return row;
}

/** After an error or a rollback, also to a savepoint, nothing before it in that transaction counts as committed. */
function commitsOf(trace: Trace): ReadonlyMap<Command, Command> {
  const commits = new Map<Command, Command>();
  for (const commands of connectionsOf(trace)) {
    let open: Command[] = [];
    for (const command of commands) {
      const isUndone = !command.isAnswered || hasFailed(trace, command) || command.role === 'rollback';
      if (isUndone) open = [];
      else open.push(command);
      if (command.isInTransaction) continue;
      for (const each of open.splice(0)) commits.set(each, command);
    }
  }
  return commits;
}

/** The first rows that a read has returned, with its keys. Only these if it has found none. */
export function resultOf({ content, statement, keys }: RowAccess): readonly Row[] {
  if (content.cells.length === 0 || statement.isAggregate) return [keys];
  return content.cells.map((cells) => {
    const known = cells.flatMap((hash, at) =>
      hash === unknownHash ? [] : [[columnOf(statement, content.columns[at] ?? ''), hash] as const],
    );
    // Of two columns with one name, the first is that of the first table.
    return new Map([...keys, ...known.reverse()]);
  });
}

/** The column of the table for one of the result. */
export function columnOf({ aliases }: Statement, name: string): string {
  return aliases.get(name.toLowerCase()) ?? name.toLowerCase();
}

/** Whether no column has different values in the two. */
export function agree(a: Row, b: Row): boolean {
  for (const [column, hash] of a) if ((b.get(column) ?? hash) !== hash) return false;
  return true;
}

/** Whether `row` has all values of `part`. */
export function contains(row: Row, part: Row): boolean {
  for (const [column, hash] of part) if (row.get(column) !== hash) return false;
  return true;
}

/** Whether a write was committed, and has found a row. */
export function hasChanged({ statement, commit, content, command }: RowAccess): boolean {
  if (commit === null || statement.verb === 'read' || statement.verb === 'lock') return false;
  // The reply to such a command is a new value, or the number of new fields.
  const isAlwaysApplied =
    command.service === 'Redis' && statement.verb === 'update' && !statement.isConditional && !content.shape.includes(' XX');
  return isAlwaysApplied || content.count > 0;
}

// Turns the commands of a run into accesses of rows: each statement with the hashes of its values, and with its session.

import { type CommandContent, unknownHash, type ValueHash } from '../../model/trace/commandContent.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { commandsOf, endedAt, sentAt } from '../attribution/commandFacts.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Condition, hashOf, type Row, rowsNamedBy, withInputs } from './conditions.ts';
import { type Session, sessionsOf } from './sessions/sessions.ts';
import { readingOf } from './statements/readings.ts';
import type { Assignments, Statement } from './statements/statement.ts';

export interface RowAccess {
  readonly command: Command;
  readonly content: CommandContent;
  readonly statement: Statement;
  readonly session: Session;
  /** Identifies the name of the table, with its server and its database, but without its schema. */
  readonly table: string;
  /** See `Settings`. That of a temporary table is `temporary` and its connection. */
  readonly schema: string;
  readonly condition: Condition | null;
  /** What the condition tells about the rows that it selects. */
  readonly named: readonly Row[];
  readonly assigned: Row;
  readonly sentNs: Nanoseconds;
  readonly endedNs: Nanoseconds;
}

const emptyRow: Row = new Map();

/** The commands are in the order in which they were sent. O(commands), and each shape is parsed once. */
export const accessesByCommand: (trace: Trace) => ReadonlyMap<Command, readonly RowAccess[]> = oncePerTrace((trace) => {
  const accesses = new Map<Command, readonly RowAccess[]>();
  for (const command of commandsOf(trace)) {
    const reading = readingOf(trace, command);
    if (typeof reading === 'string') continue;
    const own = reading.map((statement) => accessOf(trace, command, statement));
    accesses.set(command, own);
  }
  return accesses;
});

/** In the order in which they were sent. */
export const rowAccessesOf: (trace: Trace) => readonly RowAccess[] = oncePerTrace((trace) => [...accessesByCommand(trace).values()].flat());

function accessOf(trace: Trace, command: Command, statement: Statement): RowAccess {
  const content = command.content!;
  const session = sessionsOf(trace).get(command)!;
  const condition = statement.condition && withInputs(statement.condition, content.inputs);
  return {
    command,
    content,
    statement,
    session,
    table: identifyTable(trace, command, statement.table),
    schema: schemaOf(command, statement, session),
    condition,
    named: condition === null ? [] : rowsNamedBy(condition),
    assigned: rowOf(statement.assigned, content.inputs),
    sentNs: sentAt(trace, command),
    endedNs: endedAt(trace, command),
  };
}

function identifyTable(trace: Trace, command: Command, name: string): string {
  const database = sessionsOf(trace).get(command)!.database ?? command.content!.database;
  return `${command.service} ${command.peer} ${database} ${name}`;
}

/** A temporary table hides any other one of its name, unless the statement names that one's schema. */
function schemaOf({ service }: Command, { schema, table }: Statement, session: Session): string {
  const isTemporary = session.temporaryTables.has(table) && (schema === '' || schema === (service === 'SQLite' ? 'temp' : 'pg_temp'));
  return isTemporary ? `temporary ${session.connection}` : schema || session.schema;
}

function rowOf(assignments: Assignments, inputs: readonly ValueHash[]): Row {
  if (assignments.size === 0) return emptyRow;
  const row = new Map<string, ValueHash>();
  for (const [column, operand] of assignments) {
    const hash = hashOf(operand, inputs);
    if (hash !== unknownHash) row.set(column, hash);
  }
  return row;
}

/** Remembers a fact of each access. Most accesses are never compared with another one, and need none. */
function oncePerAccess<Fact extends object>(compute: (access: RowAccess) => Fact): (access: RowAccess) => Fact {
  return oncePerTrace<Fact, RowAccess>(compute);
}

/** The first rows that it has returned, with the values that its condition gives them. An aggregate returns no rows of its table. */
export const resultOf: (access: RowAccess) => readonly Row[] = oncePerAccess(({ content, statement, named }) => {
  if (statement.isAggregate) return [];
  const keys = named.length === 1 ? named[0] : emptyRow;
  const columns = content.columns.map((name) => columnOf(statement, name));
  return content.cells.map((cells) => {
    const row = new Map(keys);
    // Of two columns with one name, the first is that of the first table.
    for (let at = cells.length - 1; at >= 0; at--) if (cells[at] !== unknownHash && columns[at]) row.set(columns[at], cells[at]);
    return row;
  });
});

/** The reply of Redis is no list of rows. */
export function hasWholeResult({ statement, content, command }: RowAccess): boolean {
  return !statement.isAggregate && command.service !== 'Redis' && content.cells.length === content.count;
}

/** The rows as an insert or an update has left them. */
export const writtenRowsOf: (access: RowAccess) => readonly Row[] = oncePerAccess((access) => {
  const { statement, content, named, assigned, command } = access;
  if (statement.verb !== 'insert' && statement.verb !== 'update') return [];
  const rows = statement.condition === null ? statement.inserted.map((row) => rowOf(row, content.inputs)) : named;
  // The reply of Redis is no row, and MongoDB can return the old one.
  const isSql = command.service !== 'Redis' && command.service !== 'MongoDB';
  const returned = isSql && rows.length === content.cells.length ? resultOf(access) : [];
  return rows.map((row, at) => {
    const kept = [...row].filter(([column]) => !statement.assigned.has(column));
    return new Map([...(returned[at] ?? []), ...kept, ...assigned]);
  });
});

/** The column of the table for one of the result; empty if it is none of this table. */
export function columnOf({ aliases, isJoined }: Statement, name: string): string {
  return aliases.get(name.toLowerCase()) ?? (isJoined ? '' : name.toLowerCase());
}

export function isWrite({ statement }: Pick<RowAccess, 'statement'>): boolean {
  return statement.verb !== 'read' && statement.verb !== 'lock';
}

/** Whether it adds its row if that is missing: an insert, or an upsert. */
export function canInsert({ statement }: RowAccess): boolean {
  return statement.inserted.length > 0;
}

/** Whether a write has found or added a row, be it committed or not. */
export function hasWritten(access: RowAccess): boolean {
  const { statement, content, command } = access;
  // The reply to such a command is a new value, or the number of new fields.
  const isAlwaysApplied =
    command.service === 'Redis' && statement.verb === 'update' && !statement.isConditional && !content.shape.includes(' XX');
  return isWrite(access) && (isAlwaysApplied || content.count > 0);
}

/** Whether a write was committed, and has found a row. */
export function hasChanged(access: RowAccess): boolean {
  return access.session.commit !== null && hasWritten(access);
}

// Tells what the other commands of its connection mean for a command: its settings, which writes it sees, and whether it was committed.

import type { ValueHash } from '../../../model/trace/commandContent.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { connectionsOf, hasFailed } from '../../attribution/commandFacts.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { readingOf } from '../statements/readings.ts';
import { findCommits } from './commits.ts';
import { ConnectionSettings, type Settings } from './settings.ts';

/** The commands from a `BEGIN` to its end. */
interface Block {
  /** The first command that has read or written. In MySQL, the first plain read. A snapshot shows the database as this one saw it. */
  opening: Command | undefined;
  /** Whether it was rolled back after an error. A program repeats such a transaction, or gives it up. */
  isAborted: boolean;
}

export interface Session extends Settings {
  /** Identifies the connection within the trace. */
  readonly connection: number;
  /** As the start of the connection names it; undefined if that is not recorded. */
  readonly database: ValueHash | undefined;
  /** Undefined outside of a transaction. */
  readonly block: Block | undefined;
  /** Outside of a transaction, that is the command itself. Null if it has failed, was undone, or is still open. */
  readonly commit: Command | null;
}

/** O(commands). */
export const sessionsOf: (trace: Trace) => ReadonlyMap<Command, Session> = oncePerTrace((trace) => {
  const sessions = new Map<Command, Session>();
  for (const [connection, commands] of connectionsOf(trace).entries()) followConnection(trace, connection, commands, sessions);
  return sessions;
});

function followConnection(trace: Trace, connection: number, commands: readonly Command[], sessions: Map<Command, Session>): void {
  const commits = findCommits(trace, commands);
  const settings = new ConnectionSettings(commands[0].service);
  const database = commands[0].role === 'connect' && commands[0].service === 'Postgres' ? commands[0].content?.database : undefined;
  let block: Block | undefined;
  let hasError = false;
  for (const command of commands) {
    const commit = commits.get(command) ?? null;
    if (hasFailed(trace, command)) hasError = true;
    else settings.apply(command, commit !== null);
    if (command.isInTransaction) block ??= { opening: undefined, isAborted: false };
    if (block !== undefined && block.opening === undefined && takesSnapshot(trace, command)) block.opening = command;
    sessions.set(command, { connection, database, ...settings.current, block, commit });
    if (command.isInTransaction) continue;

    if (block !== undefined) block.isAborted = hasError && commit === null;
    // MySQL takes the level of a transaction before its start.
    if (block !== undefined || usesData(command)) settings.endTransaction();
    block = undefined;
    hasError = false;
  }
}

function usesData({ role }: Command): boolean {
  return role === 'read' || role === 'write';
}

function takesSnapshot(trace: Trace, command: Command): boolean {
  const reading = readingOf(trace, command);
  const statement = typeof reading === 'string' ? undefined : reading[0];
  if (command.service !== 'MySQL') return usesData(command) && statement?.verb !== 'lock';
  if (command.role === 'begin') return /\bCONSISTENT SNAPSHOT\b/i.test(command.content?.shape ?? '');
  return command.role === 'read' && reading !== 'no data' && (statement?.lock ?? 'none') === 'none';
}

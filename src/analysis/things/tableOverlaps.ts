// Finds two calls that have each read a table and then written to it, while the other one was in between.

import { entryOf } from '../../model/entryOf.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callsOf } from '../attribution/commandCalls.ts';
import { commandsOf, endedAt, hasFailed, sentAt, serverOf, tableOf } from '../attribution/commandFacts.ts';

export interface TableUse {
  readonly read: Command;
  readonly write: Command;
}

/**
 * The first such pair. A transaction alone does not keep them apart, and a lock would have delayed the second read. Without keys,
 * the two may have used different rows. O(commands).
 */
export function findTableOverlap(trace: Trace): readonly [TableUse, TableUse] | null {
  const reads = new Map<string, Map<TaskIndex, Command>>();
  const lastUses = new Map<string, TableUse>();
  for (const command of commandsOf(trace)) {
    // The rule `read-await-write` judges a command that has keys.
    if (command.content?.shape) continue;
    const caller = callsOf(trace).byCommand.get(command)?.task ?? -1;
    if (tableOf(trace, command) === '' || caller < 0 || hasFailed(trace, command)) continue;
    const table = `${serverOf(trace, command)} ${tableOf(trace, command)}`;
    const byCaller = entryOf(reads, table, () => new Map<TaskIndex, Command>());
    if (command.role === 'read') byCaller.set(caller, command);
    const read = command.role === 'write' ? byCaller.get(caller) : undefined;
    if (read === undefined) continue;
    byCaller.delete(caller);
    const [other, own] = [lastUses.get(table), { read, write: command }];
    if (other !== undefined && endedAt(trace, read) <= sentAt(trace, other.write)) return [other, own];
    lastUses.set(table, own);
  }
  return null;
}

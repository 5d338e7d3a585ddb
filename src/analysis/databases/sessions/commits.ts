// Finds the command that has committed each command of a connection.
//
//     BEGIN
//     UPDATE a              committed by COMMIT
//     SAVEPOINT s
//     UPDATE b              undone
//     INSERT c              has failed. In Postgres, only a rollback to a savepoint lets the transaction go on
//     ROLLBACK TO s
//     COMMIT

import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { hasFailed } from '../../attribution/commandFacts.ts';

const savepoint = /(?:^|;\s*)SAVEPOINT\b\s*([^\s;]*)/i;
const rollbackToSavepoint = /^ROLLBACK\b[^;]*?\bTO\s+(?:SAVEPOINT\s+)?([^\s;]+)/i;

/** Has no entry for a command that has failed, was undone, or is still open. Outside of a transaction, a command commits itself. */
export function findCommits(trace: Trace, commands: readonly Command[]): ReadonlyMap<Command, Command> {
  const commits = new Map<Command, Command>();
  let open: Command[] = [];
  let isAborted = false;
  for (const command of commands) {
    const isRefused = !command.isAnswered || hasFailed(trace, command);
    if (isRefused) isAborted ||= !command.isAnswered || command.service === 'Postgres';
    else if (command.role === 'rollback') {
      open = keptAfter(command, open);
      isAborted = false;
    } else open.push(command);
    if (command.isInTransaction) continue;

    if (!isRefused && !isAborted) for (const each of open) commits.set(each, command);
    open = [];
    isAborted = false;
  }
  return commits;
}

/** The savepoints of earlier traces have no names. It is then the latest one. */
function keptAfter(rollback: Command, open: readonly Command[]): Command[] {
  const target = nameIn(rollback, rollbackToSavepoint);
  if (target === undefined) return [];
  const position = open.findLastIndex((each) => [target, ''].includes(nameIn(each, savepoint) ?? '?'));
  return open.slice(0, position + 1);
}

function nameIn({ content }: Command, pattern: RegExp): string | undefined {
  return pattern
    .exec(content?.shape ?? '')?.[1]
    .replaceAll(/["`]/g, '')
    .toLowerCase();
}

// What the two searches for repeated queries share: which commands count, who has waited for them, and how to combine them.

import type { AnyService } from '../../../model/kinds/serviceKinds.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { type Command, isSynchronous } from '../../../model/trace/commands.ts';
import type { WaitIndex } from '../../../model/trace/indexes.ts';
import { waitAt } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { callsOf } from '../../attribution/commandCalls.ts';
import { endedAt } from '../../attribution/commandFacts.ts';

const maxCallers = 6;
const limitClause = /\b(?:LIMIT|FETCH|BETWEEN)\b|[<>]/i;

const singleQuery = translatableText('Read all rows with one query, such as a join or a list of ids.');
const singleReads: Readonly<Record<AnyService, TranslatableText>> = {
  Postgres: singleQuery,
  MySQL: singleQuery,
  SQLite: singleQuery,
  MongoDB: translatableText('Read all documents with one command, such as a find with $in.'),
  Redis: translatableText('Read all keys with one command such as MGET, or in one pipeline.'),
};

/** A read or write that has cost a round trip. */
export function isCombinable(command: Command): boolean {
  return command.isAnswered && !isSynchronous(command) && (command.role === 'read' || command.role === 'write');
}

export function howToCombine({ role, service }: Command): TranslatableText {
  return role === 'read' ? singleReads[service] : translatableText('Write all items with one command, or in one batch.');
}

/** Pages have the same number of rows, and each depends on the one before. So have the results of a join, but those have no limit. */
export function readsPages(commands: readonly Command[]): boolean {
  const [first] = commands;
  const shape = first.content?.shape ?? '';
  const mayBeLimited = shape === '' || limitClause.test(shape);
  return mayBeLimited && commands.slice(1, -1).every(({ rows }) => rows > 1 && rows === first.rows);
}

/** The wait of the user's function for a command, and those of the callers that have awaited that function. */
export function waitsForCommand(trace: Trace, command: Command): readonly WaitIndex[] {
  const { tasks, waits } = trace;
  const found: WaitIndex[] = [];
  let wait = callsOf(trace).byCommand.get(command)?.wait ?? -1;
  while (wait >= 0 && found.push(wait) < maxCallers) {
    const task = waits.task[wait];
    const outer = tasks.parent[task] < 0 ? -1 : waitAt(trace, tasks.parent[task], endedAt(trace, command));
    wait = outer >= 0 && waits.awaited[outer] === task ? outer : -1;
  }
  return found;
}

// Words what a command did to what is shared: the rows that it changed, its receivers, and how long its lock or setting lasted.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { endedAt, hasFailed, sentAt } from '../attribution/commandFacts.ts';
import { transactionsByCommand } from '../databases/describeCommands.ts';
import { accessesByCommand, isWrite, type RowAccess } from '../databases/rowAccesses.ts';
import { channelVerbOf } from './commandResources.ts';
import { settingChangeOf } from './settingChanges.ts';

/** Continues a sentence about the command. Null if it has failed, or the trace does not show its outcome. */
export function outcomeOf(trace: Trace, command: Command): TranslatableText | null {
  if (command.content === undefined || !command.isAnswered || hasFailed(trace, command)) return null;
  const { count } = command.content;
  const change = settingChangeOf(trace, command);
  if (change?.value === '') return translatableText('reset {0}', change.name);
  if (change?.endedBy !== undefined)
    return translatableText('set {0} for {1}', change.name, { ns: sentAt(trace, change.endedBy) - sentAt(trace, command) });
  if (change !== undefined) return translatableText('set {0} for the rest of its connection', change.name);
  if (count < 0) return null;
  if (channelVerbOf(command) === 'publish') return translatableText('receivers: {0}', { count });

  const access = accessesByCommand(trace).get(command)?.[0];
  // The reply of Redis is no number of rows.
  if (access === undefined || command.service === 'Redis') return null;
  if (isWrite(access)) return outcomeOfWrite(access);
  return access.statement.lock === 'none' || count === 0
    ? translatableText('rows returned: {0}', { count })
    : outcomeOfLock(trace, command);
}

/** MySQL and MongoDB can count a row that already had the new values, so the text does not say "changed". */
function outcomeOfWrite({ content: { count }, session }: RowAccess): TranslatableText {
  return session.block?.isAborted === true
    ? translatableText('rows affected: {0}, then rolled back', { count })
    : translatableText('rows affected: {0}', { count });
}

function outcomeOfLock(trace: Trace, command: Command): TranslatableText | null {
  if (!command.isInTransaction) return translatableText('its lock ended with the statement, because no transaction was open');
  const transaction = transactionsByCommand(trace).get(command);
  if (transaction === undefined || transaction.ending === 'unknown') return null;
  return transaction.ending === 'open'
    ? translatableText('its lock was not released')
    : translatableText('held its lock for {0}', { ns: transaction.endNs - endedAt(trace, command) });
}

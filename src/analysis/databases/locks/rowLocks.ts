// Finds the transaction that has held the row or the table for which a statement has waited.
//
//     pay        BEGIN  UPDATE orders #7 ───────────────────── COMMIT       holds the row from its answer to its end
//     annotate                    UPDATE orders #7 ─────────────────┤       had no answer meanwhile

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { endedAt, hasFailed, sentAt, serverOf, tableOf } from '../../attribution/commandFacts.ts';
import type { Found } from '../../findings/rule.ts';
import { runningCommand, type Transaction, transactionsAt } from '../../services/transactions.ts';
import { type Conflict, conflictOf, conflictOfCommands } from '../conflicts.ts';
import {
  accessOfCommand,
  activityOfCommand,
  lineOfCommand,
  senderOf,
  statementName,
  transactionLimitsOf,
  transactionsByCommand,
} from '../describeCommands.ts';
import { accessesByCommand, type RowAccess, rowAccessesOf } from '../rowAccesses.ts';

export interface Blocker {
  /** The statement that has taken the lock. */
  readonly held: RowAccess;
  /** For how much of the wait. */
  readonly ns: Nanoseconds;
}

/** The longest first. A lock of an index, a foreign key or another program is unknown. O(commands). */
export function blockersOf(trace: Trace, command: Command): readonly Blocker[] {
  if (command.service !== 'Postgres' && command.service !== 'MySQL') return [];
  const transactions = transactionsByCommand(trace);
  const wanted = accessesByCommand(trace).get(command)?.[0];
  if (wanted === undefined) return [];
  const blockers = rowAccessesOf(trace).flatMap((held) => {
    const transaction = transactions.get(held.command);
    if (transaction === undefined || transaction === transactions.get(command) || held.table !== wanted.table) return [];
    const ns = Math.min(transaction.endNs, wanted.endedNs, trace.header.durationNs) - Math.max(held.endedNs, wanted.sentNs);
    return ns > 0 && !hasFailed(trace, held.command) && exclusionOf(held, wanted) === 'same row' ? { held, ns } : [];
  });
  return blockers.sort((a, b) => b.ns - a.ns);
}

/** The idle transactions that have a lock which a command wants. Without any that has its row, those that perhaps have it. */
export function lockHolders(trace: Trace, command: Command, atNs: Nanoseconds): readonly Transaction[] {
  const idle = transactionsAt(trace, atNs).filter(
    (each) => serverOf(trace, each.begin) === serverOf(trace, command) && !runningCommand(trace, each, atNs),
  );
  const holdersWith = (conflict: Conflict): readonly Transaction[] =>
    idle.filter(({ commands }) =>
      commands.some((held) => sentAt(trace, held) < sentAt(trace, command) && exclusionOfCommands(trace, held, command) === conflict),
    );
  const certain = holdersWith('same row');
  return certain.length > 0 ? certain : holdersWith('perhaps');
}

function exclusionOfCommands(trace: Trace, held: Command, wanted: Command): Conflict {
  const [ofHeld, ofWanted] = [held, wanted].map((each) => accessesByCommand(trace).get(each)?.[0]);
  if (ofHeld !== undefined && ofWanted !== undefined) return exclusionOf(ofHeld, ofWanted);
  // A change of the schema, such as `ALTER TABLE`, waits for any use of its table.
  const table = tableOf(trace, wanted);
  if (table === '') return 'none';
  const changesSchema = held.role === 'other' || wanted.role === 'other';
  return changesSchema && tableOf(trace, held) === table ? 'perhaps' : conflictOfCommands(trace, held, wanted);
}

/** A conflict makes a statement wait only if both take locks, and the first has found a row. */
function exclusionOf(held: RowAccess, wanted: RowAccess): Conflict {
  const isPlainRead = ({ statement }: RowAccess): boolean => statement.verb === 'read' && statement.lock === 'none';
  const conflict = conflictOf(held, wanted);
  const locksTable = held.statement.verb === 'lock' || wanted.statement.verb === 'lock';
  // Whether a lock of the table keeps readers out depends on its mode.
  if (isPlainRead(held) || isPlainRead(wanted)) return locksTable && conflict !== 'none' ? 'perhaps' : 'none';
  if (locksTable) return conflict;
  // Only MySQL locks the gaps between rows, and waits for a row that is not committed yet.
  const isAboutGap = held.content.count === 0 || (held.statement.verb === 'insert') !== (wanted.statement.verb === 'insert');
  if (isAboutGap && conflict === 'same row') return 'perhaps';
  return conflict;
}

/** Adds the holder to the finding about a slow command, if that has held its lock for most of the time. */
export function withLockHolder(trace: Trace, found: Found, command: Command): Found {
  const [blocker] = blockersOf(trace, command);
  const waitNs = Math.min(endedAt(trace, command), trace.header.durationNs) - sentAt(trace, command);
  if (blocker === undefined || 2 * blocker.ns < waitNs) return found;
  const held = blocker.held.command;
  const holder = activityOfCommand(trace, held) ?? senderOf(trace, held);
  const location = lineOfCommand(trace, held);
  const taken: TranslatableText = translatableText('{0} took the lock here', statementName(trace, held));
  return {
    ...found,
    message: translatableText('{0} A transaction of {1} held a lock on its row for most of that time.', found.message, holder),
    suggestion: translatableText('End that transaction sooner: do slow work before it begins, or after it has ended.'),
    related: [...(location === null ? [] : [{ location, message: taken }]), ...found.related],
    accesses: [held, command, ...transactionLimitsOf(trace, [held, command])].map((each) => accessOfCommand(trace, each)),
  };
}

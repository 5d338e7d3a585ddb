// Finds the transaction that has held the row or the table for which a statement has waited.
//
//     pay        BEGIN  UPDATE orders #7 ───────────────────── COMMIT       holds the row from its answer to its end
//     annotate                    UPDATE orders #7 ─────────────────┤       had no answer meanwhile

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { endedAt, hasFailed, sentAt } from '../../attribution/commandFacts.ts';
import type { Found } from '../../findings/rule.ts';
import {
  accessOfCommand,
  activityOfCommand,
  lineOfCommand,
  senderOf,
  statementName,
  transactionLimitsOf,
  transactionsByCommand,
} from '../describeCommands.ts';
import { contains, type RowAccess, resultOf, rowAccessesOf } from '../rowAccesses.ts';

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
  const wanted = rowAccessesOf(trace).find((each) => each.command === command);
  if (wanted === undefined) return [];
  const blockers = rowAccessesOf(trace).flatMap((held) => {
    const transaction = transactions.get(held.command);
    if (transaction === undefined || transaction === transactions.get(command) || held.table !== wanted.table) return [];
    const ns = Math.min(transaction.endNs, wanted.endedNs, trace.header.durationNs) - Math.max(held.endedNs, wanted.sentNs);
    return ns > 0 && !hasFailed(trace, held.command) && excludes(held, wanted) ? { held, ns } : [];
  });
  return blockers.sort((a, b) => b.ns - a.ns);
}

function excludes(held: RowAccess, wanted: RowAccess): boolean {
  const modes = [held, wanted].map(({ statement }) => (statement.verb === 'read' ? statement.lock : 'exclusive'));
  if (modes.includes('none') || !modes.includes('exclusive')) return false;
  if (held.statement.verb === 'lock' || wanted.statement.verb === 'lock') return true;
  if (held.content.count === 0 || held.statement.verb === 'insert' || wanted.statement.verb === 'insert') return false;
  const hasAllRows = [held, wanted].some(({ statement }) => statement.tested.size === 0 && statement.verb !== 'read');
  const isSameRow = resultOf(held).some(
    (row) => row.size > 0 && wanted.keys.size > 0 && (contains(row, wanted.keys) || contains(wanted.keys, row)),
  );
  return hasAllRows || isSameRow;
}

/** Adds the holder to the finding about a slow command, if that has held its lock for most of the time. */
export function withLockHolder(trace: Trace, found: Found, command: Command): Found {
  const [blocker] = blockersOf(trace, command);
  const waitNs = Math.min(endedAt(trace, command), trace.header.durationNs) - sentAt(trace, command);
  if (blocker === undefined || 2 * blocker.ns < waitNs) return found;
  const held = blocker.held.command;
  const holder = activityOfCommand(trace, held) ?? senderOf(trace, held);
  const location = lineOfCommand(trace, held);
  const taken: TranslatableText = translatableText('{0} has taken the lock here', statementName(trace, held));
  return {
    ...found,
    message: translatableText('{0} A transaction of {1} held a lock on its row for most of that time.', found.message, holder),
    suggestion: translatableText('End that transaction sooner: do slow work before it begins, or after it has ended.'),
    related: [...(location === null ? [] : [{ location, message: taken }]), ...found.related],
    accesses: [held, command, ...transactionLimitsOf(trace, [held, command])].map((each) => accessOfCommand(trace, each)),
  };
}

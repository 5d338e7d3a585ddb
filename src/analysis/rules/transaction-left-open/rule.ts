// The rule `transaction-left-open`: a function has ended, but its transaction has not.

import { outcomeCode } from '../../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { TaskIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { lastWaitEndedBy } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { callsOf, sourceOfCommand } from '../../attribution/commandCalls.ts';
import { hasFailed, sentAt, threadOf } from '../../attribution/commandFacts.ts';
import { lockHolders } from '../../databases/locks/rowLocks.ts';
import { relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, type Rule } from '../../findings/rule.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { blockedCommands } from '../../services/blockedCommands.ts';
import { describeVictims, explainedBy } from '../../services/describeVictims.ts';
import { findStarvations, isAtServiceSite } from '../../services/starvedCalls.ts';
import { callerOf, findInheritor, settledAt, type Transaction, transactionsOf } from '../../services/transactions.ts';
import { reachesEnd } from '../../traceEnd.ts';
import { foundAt, mergeAlike, nameOfTask, placeOf } from '../../waitGraph/describeWaits.ts';
import { isOverdue, longWaitNs } from '../../waitGraph/overdue.ts';

export const transactionLeftOpen: Rule = {
  name: 'transaction-left-open',
  question: 'Which transactions were never committed or rolled back?',
  help: [
    'A function began a transaction, and then returned or threw an error without ending it. The transaction keeps its locks, and its changes are lost when the connection closes. If the connection stays checked out, the pool runs dry. If it goes back to the pool, the next caller works inside the old transaction.',
    'End the transaction on every path: commit in a `try` block, roll back in its `catch`, and release the connection in `finally`. Or use the function of your library that takes a callback, which does all that.',
    'The rule reads the state of each connection from the replies of Postgres, MySQL and Redis, [with any client](docs/guides/slow.md#databases-and-http-calls). It is silent if another function ends the transaction, if the program closes the connection after an error, and if nothing was written and no other call was affected. It is also silent if no function awaits the start of the transaction, because its owner is then unknown. It does not see the transactions of MongoDB.',
  ].join('\n\n'),
  severity: 'error',
  needs: 'all records',
  causes: 'hang',
  suggestion: translatableText('End the transaction on every path: commit it, or roll it back in a catch block.'),
  find(trace) {
    const open = transactionsOf(trace).filter((each) => isLeftOpen(trace, each));
    const victims = open.length === 0 ? undefined : victimsOf(trace, new Set(open));
    const found = open.flatMap((each) => describe(trace, each, victims!.get(each) ?? []));
    return mergeAlike(found.sort((a, b) => Number(b.severity === 'error') - Number(a.severity === 'error')));
  },
};

function isLeftOpen(trace: Trace, transaction: Transaction): boolean {
  const { begin, commands, ending, endNs, opener, holder } = transaction;
  if (holder < 0 || transaction.isManaged || begin.role !== 'begin' || sourceOfCommand(trace, begin) === 0) return false;
  if (findInheritor(trace, transaction) !== undefined) return true;
  const thread = threadOf(trace, begin);
  const users = [opener, ...commands.map((command) => callerOf(trace, command))].filter((task) => task >= 0);
  if (ending === 'closed') {
    // Closing the connection is a way to roll back.
    const hasThrown = trace.tasks.outcome[holder] === outcomeCode.rejected || commands.some((command) => hasFailed(trace, command));
    const isUsedLater = commands.some((command) => callerOf(trace, command) >= 0 && sentAt(trace, command) > settledAt(trace, holder));
    return hasThrown ? isUsedLater || endNs - settledAt(trace, holder) > longWaitNs : settledAt(trace, holder) < Infinity;
  }
  if (ending !== 'open' || !reachesEnd(trace, thread)) return false;
  const isRepeated = commands.length === 0 && hasTwin(trace, transaction);
  const endedNs = settledAt(trace, isRepeated ? opener : holder);
  const isQuiet = isRepeated || users.every((task) => settledAt(trace, task) < Infinity || trace.tasks.createdNs.at(task) > endedNs);
  const hasExited = trace.threads[thread].exitCode !== null && users.every((task) => settledAt(trace, task) < Infinity);
  return (
    endedNs < Infinity && isQuiet && (isOverdue(trace, thread, endedNs) || (hasExited && commands.some(({ role }) => role === 'write')))
  );
}

/** A function that only begins a transaction for its caller is not called again while that is open. */
function hasTwin(trace: Trace, transaction: Transaction): boolean {
  return transaction.opener !== transaction.holder && (openByHolder(trace).get(transaction.holder)?.length ?? 0) > 1;
}

const openByHolder = oncePerTrace((trace) =>
  Map.groupBy(
    transactionsOf(trace).filter(({ ending }) => ending === 'open'),
    ({ holder }) => holder,
  ),
);

/** The calls that got no connection, or whose command the server has kept waiting. */
function victimsOf(trace: Trace, open: ReadonlySet<Transaction>): ReadonlyMap<Transaction, readonly WaitIndex[]> {
  const victims = new Map<Transaction, readonly WaitIndex[]>();
  const add = (holders: readonly Transaction[], waits: readonly WaitIndex[]): void => {
    const first = holders.find((each) => open.has(each));
    if (first !== undefined) victims.set(first, [...new Set([...(victims.get(first) ?? []), ...waits])]);
  };
  for (const { transactions, waits, failed } of findStarvations(trace))
    add(
      transactions,
      waits.filter((wait) => wait === failed || isAtServiceSite(trace, wait)),
    );
  for (const { command, atNs } of blockedCommands(trace)) {
    const wait = callsOf(trace).byCommand.get(command)?.wait ?? -1;
    if (wait >= 0) add(lockHolders(trace, command, atNs), [wait]);
  }
  return victims;
}

function describe(trace: Trace, transaction: Transaction, victims: readonly WaitIndex[]): readonly Found[] {
  const { begin, commands, opener, holder } = transaction;
  const inheritor = findInheritor(trace, transaction);
  const isNested = inheritor !== undefined && sentAt(trace, inheritor) < settledAt(trace, holder);
  const task = isNested || (settledAt(trace, holder) < Infinity && commands.length > 0) ? holder : opener;
  const later = commands.find((command) => callerOf(trace, command) >= 0 && sentAt(trace, command) > settledAt(trace, task));
  const next = inheritor ?? later;
  const effect = effectOf(trace, transaction, victims, next);
  if (effect === null) return [];
  const source = sourceOfCommand(trace, begin);
  const found = foundAt(trace, 'transactionLeftOpen', opener, source);
  const values = [capitalizedFunctionName(nameOfTask(trace, task)), begin.service, placeOf(trace, source), effect];
  const last = lastWaitBefore(trace, task, next);
  const message = isNested
    ? translatableText('{0} began a second {1} transaction without ending the one from {2}, so {3}.', ...values)
    : trace.tasks.outcome[task] === outcomeCode.rejected
      ? translatableText('{0} threw an error without ending the {1} transaction from {2}, so {3}.', ...values)
      : translatableText('{0} returned without ending the {1} transaction from {2}, so {3}.', ...values);
  return [
    {
      ...found,
      severity: victims.length > 0 || next !== undefined ? 'error' : 'warning',
      count: 1,
      message,
      evidence: [{ kind: 'span', index: begin.span }],
      explains: explainedBy(trace, victims),
      related: [
        ...(isNested || last === source ? [] : relatedAt(trace, last, translatableText('This was the last await of that call'))),
        ...(next === undefined ? [] : relatedAt(trace, sourceOfCommand(trace, next), translatableText('This command ran inside of it'))),
        ...describeVictims(trace, victims),
      ],
    },
  ];
}

function lastWaitBefore(trace: Trace, task: TaskIndex, next: Command | undefined): number {
  return trace.waits.source[lastWaitEndedBy(trace, task, next === undefined ? Infinity : sentAt(trace, next))] ?? 0;
}

/** Null if it has done no harm. */
function effectOf(
  trace: Trace,
  { commands, ending, begin }: Transaction,
  victims: readonly WaitIndex[],
  next: Command | undefined,
): TranslatableText | null {
  if (victims.length > 0) return translatableText('later calls are blocked');
  if (next?.role === 'begin' && hasFailed(trace, next)) return translatableText('the server refused to begin the next one');
  if (next !== undefined) return translatableText('later commands on its connection ran inside of it');
  if (commands.some(({ role }) => role === 'write')) return translatableText('its changes were never committed');
  return ending === 'open' && !trace.threads[threadOf(trace, begin)].isFinished
    ? translatableText('it keeps its connection and its locks')
    : null;
}

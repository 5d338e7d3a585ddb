// The rule `shared-transaction`: concurrent calls use one connection during a transaction, or one transaction is spread over a pool.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { testAt } from '../../activities/taskActivities.ts';
import { sourceOfCommand } from '../../attribution/commandCalls.ts';
import { commandsOf, nameOf, sentAt, serverOf, threadOf } from '../../attribution/commandFacts.ts';
import { relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, functionName, type Rule } from '../../findings/rule.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import {
  callerOf,
  callsUpTo,
  findInheritor,
  settledAt,
  sourceOfTransaction,
  type Transaction,
  transactionsOf,
} from '../../services/transactions.ts';
import { foundAt, mergeAlike, nameOfTask, placeOf } from '../../waitGraph/describeWaits.ts';

export const sharedTransaction: Rule = {
  name: 'shared-transaction',
  question: 'Which calls get into each other’s transactions?',
  help: [
    'A transaction belongs to a connection, not to a function. If concurrent calls use one client, their statements become one transaction: the first `COMMIT` commits the work of all, and the first `ROLLBACK` undoes it. If a function sends `BEGIN` to a pool, its other statements can get other connections, and are not part of the transaction.',
    'Check out a connection for each transaction, and send all of its statements there.',
    'The rule reports a `BEGIN` inside the transaction of a function that still runs, a write of another call that was rolled back with it, and a `COMMIT` or `ROLLBACK` that reached another connection. It reads them from the bytes of Postgres, MySQL and Redis, [with any client](docs/guides/slow.md#databases-and-http-calls). It is silent for savepoints, for a shared client without transactions, and for a test that rolls back what it has caused.',
  ].join('\n\n'),
  severity: 'error',
  recursWith: 'overlap',
  needs: 'all records',
  suggestion: translatableText('Check out a connection for each transaction, and send all of its statements there.'),
  find: (trace) =>
    mergeAlike(
      transactionsOf(trace).flatMap((each) => (each.holder < 0 || each.begin.role !== 'begin' ? [] : (describe(trace, each) ?? []))),
    ),
};

function describe(trace: Trace, transaction: Transaction): Found | undefined {
  const { begin, commands, holder } = transaction;
  const isConcurrent = (command: Command): boolean => callerOf(trace, command) >= 0 && sentAt(trace, command) < settledAt(trace, holder);
  const values = (command: Command) => [
    capitalizedFunctionName(nameOfTask(trace, callerOf(trace, command))),
    nameOf(trace, command),
    functionName(nameOfTask(trace, holder)),
    placeOf(trace, sourceOfTransaction(trace, transaction)),
  ];
  const second = findInheritor(trace, transaction) ? undefined : commands.find((each) => each.role === 'begin' && isConcurrent(each));
  if (second !== undefined) {
    return findingOf(
      trace,
      transaction,
      second,
      translatableText(
        '{0} sent {1} on a connection that was in the transaction of another call of {2} ({3}), so neither is atomic.',
        ...values(second),
      ),
    );
  }
  const astray = findAstrayEnd(trace, transaction);
  if (astray !== undefined) {
    return findingOf(
      trace,
      transaction,
      begin,
      translatableText('{0} sent {1} on another connection than the one with its transaction from {3}.', ...values(astray)),
      astray,
    );
  }
  const isForeign = (each: Command): boolean =>
    each.role === 'write' && isConcurrent(each) && !areRelated(trace, callerOf(trace, each), holder);
  const isUndone = transaction.ending === 'command' && commands.at(-1)!.role === 'rollback';
  const undone = isUndone && testAt(trace, threadOf(trace, begin), sentAt(trace, begin)) < 0 ? commands.find(isForeign) : undefined;
  if (undone === undefined) return undefined;
  return findingOf(
    trace,
    transaction,
    undone,
    translatableText(
      '{0} sent {1} on a connection that was in the transaction of {2} ({3}), which then rolled it back.',
      ...values(undone),
    ),
  );
}

/** A caller can also get the connection from the function that has begun the transaction. */
function areRelated(trace: Trace, task: number, holder: number): boolean {
  return callsUpTo(trace, task, holder).length > 0 || callsUpTo(trace, holder, task).length > 0;
}

/** By the function that has sent them: the commits and rollbacks that were in no transaction. */
const idleEnds = oncePerTrace((trace) => {
  const inTransactions = new Set(transactionsOf(trace).flatMap(({ commands }) => commands));
  const ends = commandsOf(trace).filter(
    (each) => (each.role === 'commit' || each.role === 'rollback') && each.isAnswered && !inTransactions.has(each),
  );
  return Map.groupBy(ends, (command) => callerOf(trace, command));
});

function findAstrayEnd(trace: Trace, { begin, holder, endNs }: Transaction): Command | undefined {
  const isDuring = (end: Command): boolean => sentAt(trace, end) > sentAt(trace, begin) && sentAt(trace, end) < endNs;
  return idleEnds(trace)
    .get(holder)
    ?.find((end) => isDuring(end) && serverOf(trace, end) === serverOf(trace, begin));
}

function findingOf(trace: Trace, transaction: Transaction, command: Command, message: TranslatableText, astray?: Command): Found {
  const { begin, commands, ending } = transaction;
  const end = astray ?? (ending === 'command' ? commands.at(-1) : undefined);
  const source = sourceOfCommand(trace, command);
  const at = (other: Command | undefined, text: (other: Command) => TranslatableText) =>
    other === undefined || sourceOfCommand(trace, other) === source ? [] : relatedAt(trace, sourceOfCommand(trace, other), text(other));
  return {
    ...foundAt(trace, 'sharedTransaction', callerOf(trace, command), source),
    severity: 'error',
    count: 1,
    message,
    evidence: [{ kind: 'span', index: command.span }],
    explains: [{ kind: 'span', index: begin.span }],
    related: [
      ...at(begin, () => translatableText('The transaction began here')),
      ...at(end, (other) =>
        astray
          ? translatableText('This command got another connection')
          : translatableText('{0} ended the shared transaction here', nameOf(trace, other)),
      ),
    ],
  };
}

// The cells of the table that only commands have: their connection and transaction.

import { commandOfSpan, commandsOf, sentAt, threadOf } from '../../analysis/attribution/commandFacts.ts';
import { threadHas } from '../../analysis/coverage.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { connectionKey } from '../../analysis/services/openings.ts';
import { type Transaction, transactionsOf } from '../../analysis/services/transactions.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Phrase } from '../../protocol/selection.ts';
import { t } from '../../text/translate.ts';

/** Transactions are numbered from 1, in the order of their starts. */
const transactionsByCommand: (trace: Trace) => ReadonlyMap<Command, { readonly transaction: Transaction; readonly number: number }> =
  oncePerTrace((trace) => {
    const inOrder = transactionsOf(trace).toSorted((a, b) => sentAt(trace, a.begin) - sentAt(trace, b.begin));
    return new Map(
      inOrder.flatMap((transaction, at) =>
        [transaction.begin, ...transaction.commands].map((each) => [each, { transaction, number: at + 1 }]),
      ),
    );
  });

/** In their order, including the command itself. Empty for any span that is in no transaction. */
export function commandsOfTransaction(trace: Trace, span: SpanIndex): readonly SpanIndex[] {
  const command = commandOfSpan(trace).get(span);
  const transaction = command && transactionsByCommand(trace).get(command)?.transaction;
  return transaction ? [transaction.begin, ...transaction.commands].map((each) => each.span) : [];
}

/** The recorded numbers are unique only within a thread. These are unique in the trace, and in the order of first use. */
const connectionNumbers = oncePerTrace((trace) => {
  const numbers = new Map<string, number>();
  for (const command of commandsOf(trace)) entryOf(numbers, connectionKey(trace, command), () => numbers.size + 1);
  return numbers;
});

export function connectionCell(trace: Trace, span: SpanIndex): Phrase {
  const command = commandOfSpan(trace).get(span);
  return { text: command === undefined ? '' : `C${connectionNumbers(trace).get(connectionKey(trace, command))}` };
}

export function transactionCell(trace: Trace, span: SpanIndex): Phrase {
  const command = commandOfSpan(trace).get(span);
  const found = command && transactionsByCommand(trace).get(command);
  if (found !== undefined) return { text: `T${found.number}` };
  // Transactions are found only on threads that have all their records.
  return { text: command !== undefined && !threadHas(trace, threadOf(trace, command), 'all records') ? t('unknown') : '' };
}

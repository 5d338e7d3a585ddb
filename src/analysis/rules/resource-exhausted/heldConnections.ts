// Says who holds the connections of a service in transactions, while other calls can't get one.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { waitAt } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { nameOf, serverOf } from '../../attribution/commandFacts.ts';
import { nestingsOf } from '../../databases/locks/nestedAcquisitions.ts';
import { relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, functionName } from '../../findings/rule.ts';
import { describeVictims, explainedBy } from '../../services/describeVictims.ts';
import { findStarvations, isAtServiceSite, type Starvation } from '../../services/starvedCalls.ts';
import { callerOf, runningCommand, settledAt, sourceOfTransaction, type Transaction } from '../../services/transactions.ts';
import { foundAt, nameOfTask, placeOf } from '../../waitGraph/describeWaits.ts';
import { thresholds } from './thresholds.ts';

/** Without the transactions that were left open, and those that wait for a connection themselves: other rules report them. */
export function findHeldConnections(trace: Trace): readonly Found[] {
  return findStarvations(trace).flatMap((starvation) => {
    const { waits, failed, atNs, transactions } = starvation;
    const victims = waits.filter((wait) => isAtServiceSite(trace, wait) || wait === failed);
    const [held] = [...Map.groupBy(transactions, ({ begin }) => serverOf(trace, begin)).values()].sort((a, b) => b.length - a.length);
    const live = held.filter(({ holder }) => holder >= 0 && settledAt(trace, holder) > atNs);
    // A transaction that is younger than the waits shows that the pool still serves calls.
    const isStalled = failed >= 0 || live.every(({ begin }) => atNs - trace.spans.startNs.at(begin.span) >= thresholds.minHeldNs.value);
    if (victims.length === 0 || 2 * live.length <= held.length || !isStalled || nestingsOf(trace, starvation, held).length > 0) return [];
    return [describe(trace, { ...starvation, waits: victims }, live, held.length)];
  });
}

function describe(trace: Trace, { waits, atNs, failed }: Starvation, live: readonly Transaction[], total: number): Found {
  const groups = [...Map.groupBy(live, (each) => sourceOfTransaction(trace, each))].sort(([, a], [, b]) => b.length - a.length);
  const [source, { 0: first, length: count }] = groups[0];
  const found = foundAt(trace, 'exhausted', first.opener, source);
  const running = runningCommand(trace, first, atNs);
  const waiting = running === undefined ? lastUser(trace, first, atNs) : callerOf(trace, running);
  const line = waiting < 0 ? source : trace.waits.source[waitAt(trace, waiting, atNs)] || source;
  const doing =
    running === undefined
      ? translatableText('while it waits at {0} for something else', placeOf(trace, line))
      : translatableText('while it waits at {0} for {1}', placeOf(trace, line), nameOf(trace, running));
  const others = groups.slice(1).flatMap(([place, own]) => {
    const name = capitalizedFunctionName(nameOfTask(trace, own[0].opener));
    return relatedAt(trace, place, translatableText('{0} has held {1} of them since this line', name, { count: own.length }));
  });
  return {
    ...found,
    severity: failed < 0 ? 'information' : 'warning',
    count,
    message: translatableText(
      'Calls get no connection to {0}: {1} holds {2} of the {3} that are in transactions, since {4}, {5}.',
      first.begin.service,
      functionName(found.name),
      { count },
      { count: total },
      placeOf(trace, source),
      doing,
    ),
    suggestion:
      running === undefined
        ? translatableText('Do the slow work before or after the transaction, so that it holds no connection meanwhile.')
        : translatableText('Make the command faster, start fewer transactions at once, or enlarge the pool.'),
    evidence: live.map(({ holder }) => ({ kind: 'task', index: holder })),
    explains: [...live.map(({ holder }) => ({ kind: 'task', index: holder }) as const), ...explainedBy(trace, waits)],
    related: [
      ...relatedAt(trace, line, translatableText('{0} was still waiting here', capitalizedFunctionName(nameOfTask(trace, waiting)))),
      ...others,
      ...describeVictims(trace, waits),
    ],
  };
}

/** The pending function that has last used the transaction: with a callback, that is not its holder. */
function lastUser(trace: Trace, { commands, holder }: Transaction, atNs: number): number {
  const earlier = commands.filter(({ span }) => trace.spans.startNs.at(span) <= atNs).map((command) => callerOf(trace, command));
  return earlier.findLast((task) => task >= 0 && settledAt(trace, task) > atNs) ?? holder;
}

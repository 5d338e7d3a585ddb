// Says which calls held the connections of a pool while a command was queued for one.

import { sumOf } from '../../model/sumOf.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { sourceOfCommand } from '../attribution/commandCalls.ts';
import { commandsOf, endedAt, nameOf, sentAt, serverOf } from '../attribution/commandFacts.ts';
import { ownerAt } from '../attribution/owners.ts';
import { type Finding, relatedAt } from '../findings/finding.ts';
import { functionName } from '../findings/rule.ts';
import { nameOfTask, placeOf } from '../waitGraph/describeWaits.ts';
import { isMostlyQueued, type ServiceWait } from './serviceWaits.ts';
import { callerOf, sourceOfTransaction, transactionsOf } from './transactions.ts';

/** A transaction, or a command outside of one. `ns` is the part of the queued time in which it had its connection. */
interface Hold {
  readonly first: Command;
  readonly isTransaction: boolean;
  readonly task: TaskIndex;
  readonly source: SourceIndex;
  readonly ns: Nanoseconds;
}

export interface PoolHolders {
  readonly message: TranslatableText;
  readonly related: Finding['related'];
}

const maxOtherLines = 3;

/**
 * Starts from the connection that the command finally got, because only that one is known to be of its pool.
 * Null unless the command was mostly queued, and another call used that connection meanwhile. O(commands).
 */
export function describePoolHolders(trace: Trace, service: ServiceWait): PoolHolders | null {
  if (!isMostlyQueued(service)) return null;
  const { command, queuedNs } = service;

  const byLine = [...Map.groupBy(holdsBefore(trace, service), ({ source }) => source).values()];
  const timeOnOwn = (holds: readonly Hold[]): Nanoseconds =>
    sumOf(holds, ({ first, ns }) => (first.connection === command.connection ? ns : 0));
  const [longest, ...others] = byLine.sort((a, b) => timeOnOwn(b) - timeOnOwn(a) || sumOf(b, ({ ns }) => ns) - sumOf(a, ({ ns }) => ns));
  if (longest === undefined || timeOnOwn(longest) === 0) return null;

  const related = [longest, ...others.slice(0, maxOtherLines)].flatMap((holds) =>
    relatedAt(trace, holds[0].source, translatableText('{0} used a connection here', holderOf(trace, holds))),
  );
  // A call that has taken a connection from the pool can also keep it between its commands, which no record shows.
  const message = timeOnOwn(longest) >= queuedNs / 2 ? describeHolds(trace, longest) : describeLastUse(trace, longest);
  return { message, related };
}

function holdsBefore(trace: Trace, { command, queuedNs, connectingNs }: ServiceWait): readonly Hold[] {
  const toNs = sentAt(trace, command) - connectingNs;
  const overlapOf = (first: Command, endNs: Nanoseconds): Nanoseconds =>
    Math.min(endNs, toNs) - Math.max(sentAt(trace, first), toNs - queuedNs);
  const isHeld = (first: Command, endNs: Nanoseconds): boolean =>
    overlapOf(first, endNs) > 0 && first.role !== 'connect' && serverOf(trace, first) === serverOf(trace, command);

  const transactions = transactionsOf(trace).filter(({ begin, endNs }) => isHeld(begin, endNs));
  const inTransactions = new Set(transactions.flatMap(({ begin, commands }) => [begin, ...commands]));
  // The command of a transaction has its connection already.
  if (inTransactions.has(command)) return [];
  const single = commandsOf(trace).filter((each) => !inTransactions.has(each) && isHeld(each, endedAt(trace, each)));
  return [
    ...transactions.map((each) => ({
      first: each.begin,
      isTransaction: true,
      task: each.holder >= 0 ? each.holder : each.opener,
      source: sourceOfTransaction(trace, each),
      ns: overlapOf(each.begin, each.endNs),
    })),
    ...single.map((first) => ({
      first,
      isTransaction: false,
      task: callerOf(trace, first),
      source: sourceOfCommand(trace, first),
      ns: overlapOf(first, endedAt(trace, first)),
    })),
  ].filter(({ task, source }) => task >= 0 && source !== 0);
}

/** The route if all holds are for requests of one route, or else the function. */
function holderOf(trace: Trace, holds: readonly Hold[]): TextValue {
  const owners = holds.map(({ task, first }) => ownerAt(trace, task, sentAt(trace, first)));
  const [route, ...others] = new Set(
    owners.map((owner) => (owner?.basis === 'recorded' ? trace.strings[trace.spans.name[owner.span]] : '')),
  );
  return route !== '' && others.length === 0 ? route : functionName(nameOfTask(trace, holds[0].task));
}

function describeHolds(trace: Trace, holds: readonly Hold[]): TranslatableText {
  const [{ first, isTransaction, source }] = holds;
  const count = new Set(holds.map((each) => each.first.connection)).size;
  const connections = count === 1 ? translatableText('a connection') : translatableText('{0} connections', { count });
  const parts = [holderOf(trace, holds), connections, placeOf(trace, source)] as const;
  if (isTransaction) return translatableText('Meanwhile, {0} held {1} for the transaction at {2}.', ...parts);
  return translatableText('Meanwhile, {0} held {1} for {3} at {2}.', ...parts, nameOf(trace, first));
}

function describeLastUse(trace: Trace, holds: readonly Hold[]): TranslatableText {
  return translatableText('It got its connection after {0} had used it at {1}.', holderOf(trace, holds), placeOf(trace, holds[0].source));
}

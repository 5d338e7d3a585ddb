// Finds transactions that wait for a second connection, or for a command on one that their own locks block.

import { taskCode } from '../../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { TaskIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { factsAt } from '../../../model/trace/sourceLocation.ts';
import { waitAt } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { callsOf } from '../../attribution/commandCalls.ts';
import { nameOf, sentAt, serverOf } from '../../attribution/commandFacts.ts';
import { type Evidence, relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, functionName } from '../../findings/rule.ts';
import { blockedCommands } from '../../services/blockedCommands.ts';
import { describeVictims, explainedBy } from '../../services/describeVictims.ts';
import { findStarvations, hasStarted, isAtServiceSite, type Starvation } from '../../services/starvedCalls.ts';
import {
  callbackIn,
  callerOf,
  callsUpTo,
  runningCommand,
  settledAt,
  sourceOfTransaction,
  type Transaction,
  transactionsOf,
} from '../../services/transactions.ts';
import { foundAt, nameOfTask, placeOf } from '../../waitGraph/describeWaits.ts';
import { lockHolders } from './rowLocks.ts';

/** A transaction, and the wait that keeps it from going on. */
interface Nesting {
  readonly transaction: Transaction;
  /** From the function that waits up to the holder. */
  readonly calls: readonly TaskIndex[];
  readonly wait: WaitIndex;
  readonly atNs: Nanoseconds;
}

const suggestion: TranslatableText = translatableText(
  'Run the inner query on the connection of the transaction: pass its client on, or run the query before the transaction begins.',
);

export function findNestedAcquisitions(trace: Trace): readonly Found[] {
  const starved = findStarvations(trace).flatMap((starvation) =>
    [...Map.groupBy(starvation.transactions, ({ begin }) => serverOf(trace, begin)).values()].flatMap((held) => {
      const nestings = nestingsOf(trace, starvation, held);
      return nestings.length === 0 ? [] : [describeStarved(trace, starvation, nestings)];
    }),
  );
  return starved.concat(findSelfBlocked(trace));
}

/** Empty unless each transaction whose function still runs is stuck: any other one would free its connection. */
export function nestingsOf(trace: Trace, { waits, atNs, failed }: Starvation, held: readonly Transaction[]): readonly Nesting[] {
  const free = new Set(waits);
  const live = held.filter(({ holder }) => holder < 0 || settledAt(trace, holder) > atNs);
  const nestings = live.flatMap((transaction): Nesting[] => {
    if (runningCommand(trace, transaction, atNs) !== undefined) return [];
    const own = [...free].map((wait) => nestingOf(trace, transaction, wait, atNs)).find((each) => each !== null);
    if (own !== undefined) free.delete(own.wait);
    return own === undefined ? [] : [own];
  });
  if (nestings.length === 0 || nestings.length < live.length) return [];
  // A single call with a timer can be a pause of a library.
  const [{ wait }] = nestings;
  const isLikely = nestings.length > 1 || failed >= 0 || isAtServiceSite(trace, wait) || !hasStarted(trace, wait, taskCode.timer);
  return isLikely ? nestings : [];
}

/** Null unless the holder of the transaction waits for the function that waits. */
function nestingOf(trace: Trace, transaction: Transaction, wait: WaitIndex, atNs: Nanoseconds): Nesting | null {
  const calls = callsUpTo(trace, trace.waits.task[wait], transaction.holder);
  const isAwaited = calls.length > 0 && calls.every((task) => settledAt(trace, task) > atNs);
  if (!isAwaited || trace.waits.startNs.at(wait) < sentAt(trace, transaction.begin)) return null;
  // What the holder has started before the transaction is no part of it.
  return calls.length === 1 || trace.tasks.createdNs.at(calls.at(-2)!) >= sentAt(trace, transaction.begin)
    ? { transaction, calls, wait, atNs }
    : null;
}

/** The last function that had the connection of the transaction at hand: it has used it, or is the callback that gets it. */
function guiltyCall(trace: Trace, { transaction, calls, atNs }: Nesting): TaskIndex {
  const users = new Set(
    transaction.commands.filter((command) => sentAt(trace, command) <= atNs).map((command) => callerOf(trace, command)),
  );
  const callback = callbackIn(trace, transaction);
  const isCallback = (task: TaskIndex): boolean => task === callback || factsAt(trace, trace.tasks.source[task]).passedTo !== undefined;
  return calls.find((task) => users.has(task) || isCallback(task) || task === transaction.holder)!;
}

function describeNesting(trace: Trace, nestings: readonly Nesting[]) {
  const [first] = nestings;
  const { transaction, calls, wait, atNs } = first;
  const task = guiltyCall(trace, first);
  const sourceIn = (call: TaskIndex): number => trace.waits.source[waitAt(trace, call, atNs)] || trace.tasks.source[call];
  const found = foundAt(trace, 'deadlock', task, sourceIn(task));
  const nameOfCall = (call: TaskIndex) => capitalizedFunctionName(nameOfTask(trace, call));
  const related = [
    ...[...Map.groupBy(nestings, (each) => sourceOfTransaction(trace, each.transaction))].flatMap(([source, [{ transaction: own }]]) =>
      relatedAt(
        trace,
        source,
        source === trace.tasks.source[own.opener]
          ? translatableText('{0} began the transaction', nameOfCall(own.opener))
          : translatableText('{0} has held its connection since this line', nameOfCall(own.isManaged ? own.holder : own.opener)),
      ),
    ),
    ...(task === calls[0]
      ? []
      : relatedAt(trace, trace.waits.source[wait], translatableText('{0} asks for another one here', nameOfCall(calls[0])))),
  ];
  return {
    found: {
      ...found,
      severity: 'error',
      count: nestings.length,
      suggestion,
      related,
      evidence: nestings.map(({ wait }): Evidence => ({ kind: 'wait', index: wait })),
    },
    values: [functionName(nameOfTask(trace, transaction.holder)), placeOf(trace, sourceIn(task)), transaction.begin.service],
  } as const;
}

function describeStarved(trace: Trace, { waits }: Starvation, nestings: readonly Nesting[]): Found {
  const { found, values } = describeNesting(trace, nestings);
  const count = nestings.length;
  const isSure = nestings.some(({ wait }) => isAtServiceSite(trace, wait));
  const what = isSure ? translatableText('another one') : translatableText('a call that has sent nothing, and probably needs another one');
  const others = waits.filter((wait) => isAtServiceSite(trace, wait) && !nestings.some((each) => each.wait === wait));
  return {
    ...found,
    message:
      count === 1
        ? translatableText('Deadlock: {0} holds a connection to {2} in a transaction, and waits at {1} for {3}.', ...values, what)
        : translatableText(
            'Deadlock: {4} calls of {0} each hold a connection to {2} in a transaction, and wait at {1} for {3}.',
            ...values,
            what,
            { count },
          ),
    related: found.related.concat(describeVictims(trace, others)),
    explains: explainedBy(trace, nestings.map(({ wait }) => wait).concat(others)),
  };
}

/** The wire does not show locks. But the transaction has written to the same row, or perhaps has, and can't end before the command does. */
function findSelfBlocked(trace: Trace): readonly Found[] {
  if (transactionsOf(trace).length === 0) return [];
  return blockedCommands(trace).flatMap(({ command, atNs }) => {
    const wait = callsOf(trace).byCommand.get(command)?.wait ?? -1;
    const nesting = lockHolders(trace, command, atNs)
      .map((transaction) => (wait < 0 ? null : nestingOf(trace, transaction, wait, atNs)))
      .find((each) => each !== null);
    if (nesting === undefined) return [];
    const { found, values } = describeNesting(trace, [nesting]);
    const message = translatableText(
      'Deadlock: {0} waits at {1} for {3} on a second connection, which probably waits for a lock of its own transaction.',
      ...values,
      nameOf(trace, command),
    );
    return [{ ...found, message, explains: explainedBy(trace, [wait]) }];
  });
}

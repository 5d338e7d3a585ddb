// Finds the transactions on the connections of services, and the function that holds each of them.

import { functionCodes, outcomeCode } from '../../model/codes.ts';
import { type Command, isSynchronous } from '../../model/trace/commands.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { aggregateOfWait, resourceOf, waitAt } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { ancestorsUpTo } from '../ancestors.ts';
import { callsOf, sourceOfCommand } from '../attribution/commandCalls.ts';
import { connectionsOf, endedAt, sentAt, threadOf } from '../attribution/commandFacts.ts';
import { endOfWait } from '../attribution/libraryWaits.ts';
import { threadHas } from '../coverage.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { callbackOf } from './transactionCallbacks.ts';

export interface Transaction {
  /** After its answer, the connection was in the transaction. */
  readonly begin: Command;
  /** The later commands, including the one that has ended it. */
  readonly commands: readonly Command[];
  /** Infinite if it is open. */
  readonly endNs: Nanoseconds;
  /** `closed`: with its connection. `unknown`: the connection was no longer understood. */
  readonly ending: 'command' | 'closed' | 'unknown' | 'open';
  /** The function that has sent `begin`; −1 if unknown. */
  readonly opener: TaskIndex;
  /** The opener, or its caller if the opener has done nothing else; −1 if unknown. See also `isManaged`. */
  readonly holder: TaskIndex;
  /** No function waits for this transaction alone. Its holder is the callback that a library runs in it, and the library ends it. */
  readonly isManaged: boolean;
}

const maxWrappers = 4;
const maxSetupCommands = 3;

/** Only of threads with all records. O(commands). */
export const transactionsOf: (trace: Trace) => readonly Transaction[] = oncePerTrace((trace) => {
  if (trace.commands === undefined) return [];
  const ends = new Map(observationsOf(trace, 'serviceEnded').map((end) => [`${trace.tasks.thread[end.task]} ${end.connection}`, end]));
  const found = connectionsOf(trace).flatMap((commands) => {
    const thread = threadOf(trace, commands[0]);
    if (!threadHas(trace, thread, 'all records')) return [];
    const end = ends.get(`${thread} ${commands[0].connection}`);
    return splitTransactions(commands).map(({ begin, commands, isEnded }) => ({
      begin,
      commands,
      endNs: isEnded ? endedAt(trace, commands.at(-1)!) : (end?.timeNs ?? Number.POSITIVE_INFINITY),
      ending: isEnded
        ? ('command' as const)
        : end === undefined
          ? ('open' as const)
          : end.isClosed
            ? ('closed' as const)
            : ('unknown' as const),
      opener: callerOf(trace, begin),
    }));
  });
  // A function that goes on after `BEGIN` in some calls is no wrapper in the others.
  const goOn = new Set(
    found.filter((each) => each.opener >= 0 && !endsWith(trace, each.opener, each.begin)).map(({ opener }) => trace.tasks.lane[opener]),
  );
  return found.map((each) => {
    const { begin, opener } = each;
    // A synchronous function has no task, so the trace does not show when the one that has begun the transaction ends.
    if (isSynchronous(begin)) return { ...each, holder: -1, isManaged: false };
    const wait = callsOf(trace).byCommand.get(begin)?.wait ?? -1;
    const callback = opener >= 0 && (wait < 0 || aggregateOfWait(trace, wait) >= 0) ? callbackOf(trace, begin, opener) : -1;
    // That a function has ended says nothing about a transaction that it has not waited for.
    if (callback >= 0 || wait < 0) return { ...each, holder: callback, isManaged: callback >= 0 };
    return { ...each, holder: goOn.has(trace.tasks.lane[opener]) ? opener : holderOf(trace, begin), isManaged: false };
  });
});

function splitTransactions(commands: readonly Command[]) {
  const all: { readonly begin: Command; readonly commands: Command[]; isEnded: boolean }[] = [];
  for (const command of commands) {
    const last = all.at(-1);
    if (last !== undefined && !last.isEnded) {
      last.commands.push(command);
      last.isEnded = command.isAnswered && !command.isInTransaction;
    } else if (command.isInTransaction) all.push({ begin: command, commands: [], isEnded: false });
  }
  return all;
}

/** −1 if unknown. */
export function callerOf(trace: Trace, command: Command): TaskIndex {
  return callsOf(trace).byCommand.get(command)?.task ?? -1;
}

/** Whether the task has returned right after its wait for the command, without having run the transaction meanwhile. */
function endsWith(trace: Trace, task: TaskIndex, begin: Command): boolean {
  const { wait } = callsOf(trace).byCommand.get(begin)!;
  const isLast = wait >= 0 && trace.tasks.lastWait[task] === wait && callsOf(trace).byWait.get(wait)?.at(-1) === begin;
  return isLast && trace.tasks.outcome[task] === outcomeCode.fulfilled;
}

/** The function on whose behalf a command has begun a transaction; −1 if unknown. */
function holderOf(trace: Trace, begin: Command): TaskIndex {
  const { tasks, waits } = trace;
  let task = callerOf(trace, begin);
  if (task < 0 || !endsWith(trace, task, begin)) return task;
  for (let step = 0; step < maxWrappers && functionCodes.has(tasks.kind[tasks.parent[task]]); step++) {
    const [parent, wait] = [tasks.parent[task], waitAt(trace, tasks.parent[task], endedAt(trace, begin))];
    if (wait < 0 || waits.awaited[wait] !== task) break;
    task = parent;
    if (tasks.lastWait[task] !== wait || tasks.outcome[task] !== outcomeCode.fulfilled) break;
  }
  return task;
}

/** The functions from a task up to one of its ancestors, both included. Empty if that is no ancestor. */
export function callsUpTo(trace: Trace, task: TaskIndex, ancestor: TaskIndex): readonly TaskIndex[] {
  if (ancestor < 0) return [];
  // The requests of a server are no part of the function that has started it.
  const path = ancestorsUpTo(trace, task, (at) => at <= ancestor || ['http request', 'server'].includes(resourceOf(trace, at)));
  return path.at(-1) === ancestor ? path.filter((at) => functionCodes.has(trace.tasks.kind[at]) || at === ancestor) : [];
}

/** Infinite while the task is pending. */
export function settledAt({ tasks }: Trace, task: TaskIndex): Nanoseconds {
  return Number.isNaN(tasks.settledNs.at(task)) ? Number.POSITIVE_INFINITY : tasks.settledNs.at(task);
}

/** Those that have begun and not ended. */
export function transactionsAt(trace: Trace, atNs: Nanoseconds): readonly Transaction[] {
  return transactionsOf(trace).filter(({ begin, endNs }) => endedAt(trace, begin) <= atNs && atNs < endNs);
}

/** The command that the server is working on; undefined if the transaction is idle. */
export function runningCommand(trace: Trace, { commands }: Transaction, atNs: Nanoseconds): Command | undefined {
  return commands.find((command) => sentAt(trace, command) <= atNs && atNs < endedAt(trace, command));
}

/** A further `BEGIN` in the transaction, after the function that had begun it has ended, or from its own line again. */
export function findInheritor(trace: Trace, { begin, commands, opener, holder }: Transaction): Command | undefined {
  const next = begin.role === 'begin' && holder >= 0 ? commands.find(({ role }) => role === 'begin') : undefined;
  if (next === undefined) return undefined;
  const { task = -1, wait = -1 } = callsOf(trace).byCommand.get(next) ?? {};
  const calledNs = wait < 0 ? sentAt(trace, next) : trace.waits.startNs.at(wait);
  const isOpenCall = endOfWait(trace, callsOf(trace).byCommand.get(begin)!.wait) > calledNs;
  const isAgain = holderOf(trace, next) === holder && (settledAt(trace, opener) <= calledNs || (task === opener && !isOpenCall));
  return settledAt(trace, holder) <= sentAt(trace, next) || isAgain ? next : undefined;
}

/** The function that a library runs in it, after commands of its own such as `SET TRANSACTION`; −1 if there is none. */
export function callbackIn(trace: Trace, { begin, commands, opener }: Transaction): TaskIndex {
  const setup = commands.slice(0, maxSetupCommands).filter((command) => callerOf(trace, command) === opener);
  return [begin, ...setup].map((command) => callbackOf(trace, command, opener)).find((task) => task >= 0) ?? -1;
}

/** The user's line at which it has begun, or else the definition of its opener; 0 if unknown. */
export function sourceOfTransaction(trace: Trace, transaction: Transaction): SourceIndex {
  const { begin, holder, isManaged } = transaction;
  if (isManaged) return trace.tasks.source[holder];
  // `return db.transaction(…)` has no line of its own, but the callback is written there.
  const wait = callsOf(trace).byCommand.get(begin)?.wait ?? -1;
  const callback = wait >= 0 && trace.waits.source[wait] === 0 ? callbackIn(trace, transaction) : -1;
  const isPassed = callback >= 0 && factsAt(trace, trace.tasks.source[callback]).passedTo !== undefined;
  return isPassed ? trace.tasks.source[callback] : sourceOfCommand(trace, begin);
}

// Decides which call of the user has caused each command. Async context can't tell: pools and queues send in that of another call.

import { functionCodes, outcomeCode, servedCodes } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Basis } from '../../model/trace/attribution.ts';
import { type Command, isSynchronous, type UserCall } from '../../model/trace/commands.ts';
import type { SourceIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { aggregateOfWait, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findAncestor } from '../ancestors.ts';
import { isWithinLimit, limited } from '../cutSearches.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { answerThatEnded } from './answerCauses.ts';
import { commandsOf, endedAt, nameOf, sentAt, threadOf } from './commandFacts.ts';
import { endingTimer, endOfWait, isForCalls, isLibraryWait, isSleep, longLibraryWaits } from './libraryWaits.ts';
import { ownerOf, recordedOwnerAt } from './owners.ts';

type Call = UserCall & { readonly basis: Basis };

interface Calls {
  /** Its wait is −1 unless the task has waited for the command. */
  readonly byCommand: Map<Command, Call>;
  /** In the order in which they were sent. Without synchronous commands, whose time is no waiting. */
  readonly byWait: Map<WaitIndex, Command[]>;
}

type Add = (command: Command, call: Call) => void;

/** Of commands and waits that are compared by their times. */
const maxComparisons = 2e6;

/** O(commands × hops of a wait + waits). */
export const callsOf: (trace: Trace) => Calls = oncePerTrace((trace) => {
  const calls: Calls = { byCommand: new Map(), byWait: new Map() };
  const add: Add = (command, call) => {
    calls.byCommand.set(command, call);
    if (call.wait >= 0) entryOf(calls.byWait, call.wait, () => []).push(command);
  };
  const forService = new Map<WaitIndex, boolean>();
  const unanswered: Command[] = [];
  for (const command of commandsOf(trace)) {
    if (isSynchronous(command)) {
      if (command.writer !== null) calls.byCommand.set(command, runningCall(trace, command, command.writer));
      continue;
    }
    if (isOutsideOfJob(trace, command)) continue;
    const answered = command.answered && withBasis(trace, command, command.answered);
    if (answered === null) {
      if (command.isFollowed && !command.isAnswered) unanswered.push(command);
      continue;
    }
    const { wait } = answered;
    const covers = wait >= 0 && endOfWait(trace, wait) >= sentAt(trace, command);
    const isForIt = covers && entryOf(forService, wait, () => isForService(trace, wait, command.settle >= 0));
    // Without a promise, the wait is all that connects the function to the command.
    if (isForIt || command.settle >= 0) add(command, isForIt ? answered : { ...answered, wait: -1 });
  }
  if (unanswered.length > 0) addUnanswered(trace, unanswered, calls, add);
  for (const own of calls.byWait.values()) own.sort((a, b) => sentAt(trace, a) - sentAt(trace, b));
  return calls;
});

/** The code that has started a worker is above all its jobs, but has not sent their commands. */
function isOutsideOfJob(trace: Trace, { asker, answered }: Command): boolean {
  if (asker === null || answered === null || asker.task === answered.task) return false;
  const job = recordedOwnerAt(trace, asker.task, asker.atNs);
  if (!servedCodes.has(trace.spans.kind[job]) || trace.tasks.createdNs.at(answered.task) >= trace.spans.startNs.at(job)) return false;
  return recordedOwnerAt(trace, answered.task, asker.atNs) !== job;
}

/** The call has a wait only if a library has run the command during that wait. */
function runningCall(trace: Trace, command: Command, writer: UserCall): Call {
  const { wait } = writer;
  const atNs = sentAt(trace, command);
  const isDuring = isLibraryWait(trace, wait) && trace.waits.startNs.at(wait) <= atNs && atNs < endOfWait(trace, wait);
  return { ...writer, wait: isDuring && !isSleep(trace, wait) ? wait : -1, basis: 'recorded' };
}

/**
 * An answer also resumes a call that has sent nothing, and has only waited for the connection. So the link is recorded only if the command
 * was written by that call or, at level `watch`, for its request. A pool writes a queued command in the context of another call.
 */
function withBasis(trace: Trace, { writer, writtenFor }: Command, call: Call): Call {
  const isWriter = writer?.task === call.task || writtenFor === ownerOf(trace, call.task)?.span;
  return isWriter ? call : { ...call, basis: 'presumed' };
}

/** A function can also send a command without waiting for it, and then wait for something else. */
function isForService(trace: Trace, wait: WaitIndex, hasPromise: boolean): boolean {
  if (!isLibraryWait(trace, wait) || isForCalls(trace, wait) || isSleep(trace, wait)) return false;
  if (!hasPromise || Number.isNaN(trace.waits.endNs.at(wait)) || aggregateOfWait(trace, wait) >= 0) return true;
  return answerThatEnded(trace, wait) !== undefined || endingTimer(trace, wait) >= 0;
}

export interface CommandLink {
  readonly command: Command;
  readonly basis: Basis;
  /** Whether the promise of its answer is among the causes of the wait's end. */
  readonly hasEndedWait: boolean;
}

/** Wrappers such as `query`, each of which ends right after the call that it awaits. */
const maxCallees = 64;

/**
 * The command whose answer has ended a wait, or else the last one of its call. Null if unknown. At level `watch`, only the innermost wait
 * is connected to the answer, so the search goes down the calls that have ended the outer ones.
 */
export function commandOfWait(trace: Trace, wait: WaitIndex): CommandLink | null {
  const { byWait, byCommand } = callsOf(trace);
  const { waits, tasks } = trace;
  const last = answerThatEnded(trace, wait)?.command;
  if (last !== undefined) return { command: last, basis: byCommand.get(last)?.basis ?? 'presumed', hasEndedWait: true };
  let basis: Basis | undefined;
  for (let inner = wait, depth = 0; inner >= 0 && isWithinLimit(trace, depth, maxCallees, 'nested calls'); depth++) {
    const command = byWait.get(inner)?.at(-1);
    if (command !== undefined)
      return inner === wait || command.settle < 0 ? { command, basis: basis ?? byCommand.get(command)!.basis, hasEndedWait: false } : null;
    const ended = trace.attribution?.endedCalls.get(inner);
    const callee = ended ?? waits.awaited[inner];
    if (ended !== undefined) basis = 'presumed';
    inner = callee >= 0 && !Number.isNaN(waits.endNs.at(inner)) ? tasks.lastWait[callee] : -1;
  }
  return null;
}

/** No answer shows their calls, so all of these links are presumed. Each wait gets at most one of them. */
function addUnanswered(trace: Trace, commands: readonly Command[], calls: Calls, add: Add): void {
  const { waits, tasks } = trace;
  const long = longLibraryWaits(trace).filter((wait) => !isForCalls(trace, wait));
  const namesAt = new Set([...calls.byWait].flatMap(([wait, own]) => own.map((each) => `${waits.source[wait]} ${nameOf(trace, each)}`)));
  const taken = new Set<WaitIndex>();
  for (const command of limited(trace, commands, Math.ceil(maxComparisons / long.length), 'commands without an answer')) {
    const [thread, sentNs] = [threadOf(trace, command), sentAt(trace, command)];
    const isCandidate = (wait: WaitIndex): boolean =>
      !taken.has(wait) && tasks.thread[waits.task[wait]] === thread && endOfWait(trace, wait) > sentNs && hadBegun(trace, wait, command);
    const wait = chooseWait(trace, command, long.filter(isCandidate), namesAt);
    if (wait === undefined) continue;
    taken.add(wait);
    add(command, { task: waits.task[wait], wait, basis: 'presumed' });
  }
}

/** Whether a wait is early enough for a command. A library can write while the function still runs, before it begins to wait. */
function hadBegun(trace: Trace, wait: WaitIndex, command: Command): boolean {
  const { waits, tasks } = trace;
  const sentNs = sentAt(trace, command);
  if (command.writer !== null) return wait === command.writer.wait || waits.startNs.at(wait) <= sentNs;
  return (waits.previous[wait] < 0 ? tasks.createdNs.at(waits.task[wait]) : waits.endNs.at(waits.previous[wait])) <= sentNs;
}

/** A library serves its calls in their order, so of equal candidates it is the oldest. */
function chooseWait(trace: Trace, command: Command, waits: readonly WaitIndex[], namesAt: ReadonlySet<string>): WaitIndex | undefined {
  const sourceOf = (wait: WaitIndex): SourceIndex => trace.waits.source[wait];
  const name = nameOf(trace, command);
  // Whatever else has ended a wait, it was not for a command without an answer.
  const gaveUp = (wait: WaitIndex): boolean => endOfWait(trace, wait) >= endedAt(trace, command) || endingTimer(trace, wait) >= 0;
  const open = waits.filter(gaveUp);
  const verb = name.split(' ')[1]?.toLowerCase();
  const named = open.filter((wait) => factsAt(trace, sourceOf(wait)).awaitedName?.toLowerCase() === verb);
  const writer = open.find((wait) => wait === command.writer?.wait);
  if (named.length > 0) return named.find((wait) => wait === writer) ?? named[0];
  const known = open.filter((wait) => namesAt.has(`${sourceOf(wait)} ${name}`));
  if (known.length > 0) return known.find((wait) => wait === writer) ?? known[0];
  if (writer !== undefined || command.role === 'connect' || command.role === 'blocking') return writer;
  // The last resort: the only line that can have sent it, if that is a call of a library.
  return open.every((wait) => sourceOf(wait) === sourceOf(open[0])) && command.writer === null ? open.at(0) : undefined;
}

/** The lines at which a function has waited for a command. */
export const serviceSites: (trace: Trace) => ReadonlySet<SourceIndex> = oncePerTrace(
  (trace) => new Set(Array.from(callsOf(trace).byWait.keys(), (wait) => trace.waits.source[wait]).filter((source) => source !== 0)),
);

/** The user's line that has caused a command, or else the definition of its function; 0 if unknown. */
export function sourceOfCommand(trace: Trace, command: Command): SourceIndex {
  const task = callsOf(trace).byCommand.get(command)?.task ?? -1;
  return exactSourceOf(trace, command) || (trace.tasks.source[task] ?? 0);
}

/** Its `await`, the line on the stack during its write, or its `return`; 0 if none of these is known. */
export function exactSourceOf(trace: Trace, command: Command): SourceIndex {
  const call = callsOf(trace).byCommand.get(command);
  if (call === undefined) return command.source;
  const isOwnStack = call.task === command.writer?.task && !isLineOfCaller(trace, call, command);
  return trace.waits.source[call.wait] || (isOwnStack && command.source) || (call.returnedAt ?? 0);
}

/** A function that has returned a promise is not on the stack. The first line there is then the `await` of one of its callers. */
function isLineOfCaller(trace: Trace, { task }: UserCall, command: Command): boolean {
  const [source, atNs] = [command.source, sentAt(trace, command)];
  const { tasks, waits, sources } = trace;
  const isThere = (own: SourceIndex): boolean => sources.file[own] === sources.file[source] && sources.line[own] === sources.line[source];
  const waitsThere = (caller: TaskIndex): boolean => {
    const own = waitsOf(trace, caller);
    const wait = own[countBefore(own.length, (each) => waits.startNs.at(own[each]) <= atNs) - 1];
    return wait !== undefined && endOfWait(trace, wait) > atNs && isThere(waits.source[wait]);
  };
  // No caller waits for a function that has ended, such as the previous round of a poller.
  const hasEnded = (at: TaskIndex): boolean =>
    functionCodes.has(tasks.kind[at]) && tasks.outcome[at] !== outcomeCode.finished && tasks.settledNs.at(at) < atNs;
  const caller = source === 0 ? -1 : findAncestor(trace, tasks.parent[task], (at) => waitsThere(at) || hasEnded(at));
  return caller >= 0 && waitsThere(caller);
}

// Decides which call of the user has caused each command. Async context can't tell: pools and queues send in that of another call.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Command, UserCall } from '../../model/trace/commands.ts';
import type { EventIndex, SourceIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { aggregateOfWait, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { namesPause } from '../../model/words.ts';
import { findWaitCauses } from '../blocks/waitCauses.ts';
import { detailOf } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { commandsOf, endedAt, nameOf, sentAt, threadOf } from './commandFacts.ts';
import { endingTimer, endOfWait, isForCalls, isLibraryWait, isSleep, lastCalleesOf, longLibraryWaits } from './libraryWaits.ts';

interface Calls {
  /** Its wait is −1 unless the task has waited for the command. */
  readonly byCommand: Map<Command, UserCall>;
  /** In the order in which they were sent. */
  readonly byWait: Map<WaitIndex, Command[]>;
}

/** Of commands and waits that are compared by their times. */
const maxComparisons = 2e6;
/** At level `watch`: between an answer and the function that it resumes. After a long command, up to half its duration is no chance either. */
const maxResumeNs = 5e6;
const maxLateResumeNs = 100e6;

/** O(commands × hops of a wait + waits). */
export const callsOf: (trace: Trace) => Calls = oncePerTrace((trace) => {
  const calls: Calls = { byCommand: new Map(), byWait: new Map() };
  const add = (command: Command, call: UserCall): void => {
    calls.byCommand.set(command, call);
    if (call.wait >= 0) entryOf(calls.byWait, call.wait, () => []).push(command);
  };
  const forService = new Map<WaitIndex, boolean>();
  const rest: Command[] = [];
  for (const command of commandsOf(trace)) {
    const { answered } = command;
    if (answered === null) {
      if (command.isFollowed) rest.push(command);
    } else {
      const { task, wait } = answered;
      const covers = wait >= 0 && endOfWait(trace, wait) >= sentAt(trace, command);
      add(command, covers && entryOf(forService, wait, () => isForService(trace, wait)) ? answered : { task, wait: -1 });
    }
  }
  if (rest.length > 0) addByTime(trace, rest, calls, add);
  for (const own of calls.byWait.values()) own.sort((a, b) => sentAt(trace, a) - sentAt(trace, b));
  return calls;
});

/** A function can also send a command without waiting for it, and then wait for something else. */
function isForService(trace: Trace, wait: WaitIndex): boolean {
  if (!isLibraryWait(trace, wait) || isForCalls(trace, wait) || isSleep(trace, wait)) return false;
  if (Number.isNaN(trace.waits.endNs.at(wait)) || aggregateOfWait(trace, wait) >= 0) return true;
  return answerThatEnded(trace, wait) !== undefined || endingTimer(trace, wait) >= 0;
}

/** By the event of their answer. */
export const bySettle: (trace: Trace) => ReadonlyMap<EventIndex, Command> = oncePerTrace(
  (trace): ReadonlyMap<EventIndex, Command> => new Map(commandsOf(trace).flatMap((each) => (each.settle < 0 ? [] : [[each.settle, each]]))),
);

/** The command whose answer is in the chain of causes of a wait, possibly by way of other functions. */
export function answerThatEnded(trace: Trace, wait: WaitIndex): Command | undefined {
  if (trace.commands === undefined) return undefined;
  for (const hop of findWaitCauses(trace, wait)) {
    if (hop.kind === 'wait') continue;
    if (hop.otherThread || hop.timeNs < trace.waits.startNs.at(wait)) break;
    if (bySettle(trace).has(hop.event)) return bySettle(trace).get(hop.event);
  }
  return undefined;
}

/** For the commands without an answer, and those that have spent any time at level `watch`. Each wait gets at most one of them. */
function addByTime(trace: Trace, commands: readonly Command[], calls: Calls, add: (command: Command, call: UserCall) => void): void {
  const { waits, tasks } = trace;
  const long = longLibraryWaits(trace).filter((wait) => !isForCalls(trace, wait));
  const byEnd = long.filter((wait) => !Number.isNaN(waits.endNs.at(wait))).sort((a, b) => waits.endNs.at(a) - waits.endNs.at(b));
  const namesAt = new Set([...calls.byWait].flatMap(([wait, own]) => own.map((each) => `${waits.source[wait]} ${nameOf(trace, each)}`)));
  const taken = new Set<WaitIndex>();
  let comparisons = 0;
  const match = (command: Command, lateNs: number): void => {
    const [thread, sentNs, endNs] = [threadOf(trace, command), sentAt(trace, command), endedAt(trace, command)];
    const isCandidate = (wait: WaitIndex): boolean =>
      !taken.has(wait) && tasks.thread[waits.task[wait]] === thread && endOfWait(trace, wait) > sentNs && hadBegun(trace, wait, command);
    let wait: WaitIndex | undefined;
    if (command.isAnswered && detailOf(trace, thread, sentNs, endNs) !== 'full')
      wait = firstResumed(trace, byEnd, Math.min(lateNs, (endNs - sentNs) / 2), endNs, isCandidate);
    else if (!command.isAnswered && comparisons < maxComparisons) {
      comparisons += long.length;
      wait = chooseWait(trace, command, long.filter(isCandidate), namesAt);
    }
    if (wait === undefined) return;
    taken.add(wait);
    add(command, { task: waits.task[wait], wait });
  };
  // Waits that end right after an answer are given out first.
  for (const command of commands) if (command.isAnswered) match(command, 0);
  for (const command of commands) if (!calls.byCommand.has(command)) match(command, maxLateResumeNs);
}

/** Whether a wait is early enough for a command. A library can write before the function has begun to wait. */
function hadBegun(trace: Trace, wait: WaitIndex, command: Command): boolean {
  const { waits, tasks } = trace;
  const [startNs, sentNs] = [waits.startNs.at(wait), sentAt(trace, command)];
  if (command.writer !== null) return wait === command.writer.wait || startNs <= sentNs;
  const runningSinceNs = waits.previous[wait] < 0 ? tasks.createdNs.at(waits.task[wait]) : waits.endNs.at(waits.previous[wait]);
  // That the function was running is enough only if the time of the answer confirms it.
  return startNs <= sentNs + maxResumeNs || (command.isAnswered && runningSinceNs <= sentNs);
}

function firstResumed(
  trace: Trace,
  byEnd: readonly WaitIndex[],
  lateNs: number,
  answeredNs: number,
  isCandidate: (wait: WaitIndex) => boolean,
): WaitIndex | undefined {
  const untilNs = answeredNs + Math.max(maxResumeNs, lateNs);
  const { endNs } = trace.waits;
  for (let at = countBefore(byEnd.length, (each) => endNs.at(byEnd[each]) < answeredNs); at < byEnd.length; at++) {
    if (endNs.at(byEnd[at]) > untilNs) break;
    if (!isCandidate(byEnd[at])) continue;
    // A function that has ended since the answer may be what has resumed its caller, and whatever resumes later.
    const callee = lastCalleesOf(trace).get(byEnd[at]);
    if (callee !== undefined && trace.tasks.settledNs.at(callee) >= answeredNs) return undefined;
    const isLate = endNs.at(byEnd[at]) > answeredNs + maxResumeNs;
    return isLate && endsByItself(trace, byEnd[at]) ? undefined : byEnd[at];
  }
  return undefined;
}

/** If such a wait ends late, something else has probably ended it. Level `watch` records no causes, so this goes by the name. */
function endsByItself(trace: Trace, wait: WaitIndex): boolean {
  const { awaitedName = '' } = factsAt(trace, trace.waits.source[wait]);
  return ['', 'all', 'allSettled', 'then', 'fetch', 'setTimeout'].includes(awaitedName) || namesPause(awaitedName);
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
  const call = callsOf(trace).byCommand.get(command);
  const isOwnStack = call === undefined || (call.task === command.writer?.task && !isLineOfCaller(trace, call, command));
  return trace.waits.source[call?.wait ?? -1] || (isOwnStack && command.source) || (trace.tasks.source[call?.task ?? -1] ?? 0);
}

const maxCallers = 10;

/** A function that has returned a promise is not on the stack. The first line there is then the `await` of one of its callers. */
function isLineOfCaller(trace: Trace, { task }: UserCall, command: Command): boolean {
  const [source, atNs] = [command.source, sentAt(trace, command)];
  const { tasks, waits, sources } = trace;
  const isThere = (own: SourceIndex): boolean => sources.file[own] === sources.file[source] && sources.line[own] === sources.line[source];
  for (let at = tasks.parent[task], step = 0; at >= 0 && step < maxCallers; at = tasks.parent[at], step++) {
    const own = waitsOf(trace, at);
    const wait = own[countBefore(own.length, (each) => waits.startNs.at(own[each]) <= atNs) - 1];
    if (wait !== undefined && endOfWait(trace, wait) > atNs && isThere(waits.source[wait])) return true;
  }
  return false;
}

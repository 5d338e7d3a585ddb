// Finds the function that an unhandled error comes from, without blaming functions whose own errors were handled.

import { functionCodes, outcomeCode, taskCode } from '../../model/codes.ts';
import type { SourceIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { aggregateOfWait, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isDeepSource, isPlainCall, isUserSource } from '../../model/userCode.ts';
import { aggregateModes, codeOf, outcomes } from '../../model/vocabulary.ts';
import { callersOf } from './causalChain.ts';

export interface ErrorOrigin {
  /** Empty if unknown. */
  readonly name: string;
  readonly location: SourceLocation | null;
  /** The task that created the error, or in which it surfaced if that is unknown; −1 if both are. */
  readonly task: TaskIndex;
  /** Whether the task that ended with the error certainly got it from another function. */
  readonly isPassedOn: boolean;
}

const [fulfilled, rejected] = [codeOf(outcomes, 'fulfilled'), codeOf(outcomes, 'rejected')];

/**
 * @param task - the task that ended with the error; −1 if unknown
 * @param place - where the error was created, as an index into the source table; 0 if unknown
 */
export function findOrigin(trace: Trace, task: TaskIndex, place: number): ErrorOrigin {
  const location = sourceLocation(trace, place);
  if (task < 0) return { name: trace.strings[trace.sources.name[place]], location, task, isPassedOn: false };
  const isFromPackage = !isUserSource(trace, place) && isPlainCall(trace, task) && trace.tasks.lastWait[task] >= 0;
  return location === null || isFromPackage ? originByWaits(trace, task) : originByPlace(trace, task, place, location);
}

/** Of the tasks whose errors may have been passed on, only the one whose function contains the place has created this error. */
function originByPlace(trace: Trace, task: TaskIndex, place: number, location: SourceLocation): ErrorOrigin {
  const { strings, sources, tasks } = trace;
  const creator = strings[sources.name[place]];
  const chain = rejectedChain(trace, task);
  const found = creatorIn(trace, chain, creator, location);
  if (found >= 0) return { name: strings[tasks.name[found]], location, task: found, isPassedOn: found !== task };
  const ownName = strings[tasks.name[task]];
  // The creator is a function without a task, such as a callback.
  if (creator === '') return { name: chain.length === 1 ? ownName : '', location, task, isPassedOn: false };
  const isPassedOn = functionCodes.has(tasks.kind[task]) && simpleName(ownName) !== '';
  return { name: creator, location, task: findThrower(trace, task, place) ?? task, isPassedOn };
}

/** The task and those that it may have got its error from: each was rejected while the one before it waited for it last. */
function rejectedChain(trace: Trace, task: TaskIndex): readonly number[] {
  const chain = [task];
  for (let next = lastRejected(trace, task); next >= 0; next = lastRejected(trace, next)) chain.push(next);
  return chain;
}

function lastRejected(trace: Trace, task: TaskIndex): TaskIndex {
  const last = trace.tasks.lastWait[task];
  return last >= 0 && isRejectedBefore(trace, last) ? trace.waits.awaited[last] : -1;
}

/** Whether the wait was for a task that was rejected before the waiting task settled. */
function isRejectedBefore({ tasks, waits }: Trace, wait: WaitIndex): boolean {
  const awaited = waits.awaited[wait];
  return awaited >= 0 && tasks.outcome[awaited] === rejected && tasks.settleEvent[awaited] < tasks.settleEvent[waits.task[wait]];
}

/** Returns −1 if none or several of the tasks can have created the error. A callback has no name, and belongs to the function around it. */
function creatorIn(trace: Trace, chain: readonly number[], creator: string, location: SourceLocation): number {
  const { strings, tasks } = trace;
  if (creator === '' && chain.length > 1 && tasks.kind[chain[0]] === taskCode.root) return -1;
  let found = -1;
  let start: SourceLocation | null = null;
  for (const task of chain) {
    const definition = sourceLocation(trace, tasks.source[task]);
    if (definition === null || definition.file !== location.file || !isBefore(definition, location)) continue;
    if (creator !== '' && simpleName(strings[tasks.name[task]]) !== creator) continue;
    if (start === null || isBefore(start, definition)) [found, start] = [task, definition];
  }
  return found;
}

function isBefore(a: SourceLocation, b: SourceLocation): boolean {
  return a.line < b.line || (a.line === b.line && a.column < b.column);
}

/** An error without frames in user code comes out of an `await`: the last one that can have failed. */
function originByWaits(trace: Trace, task: TaskIndex): ErrorOrigin {
  const { strings, tasks, waits } = trace;
  let current = task;
  for (;;) {
    let wait = tasks.lastWait[current];
    while (wait >= 0 && waits.awaited[wait] >= 0 && tasks.outcome[waits.awaited[wait]] === fulfilled) wait = waits.previous[wait];
    const [failed] = wait < 0 ? [] : rejectedIn(trace, wait);
    const isPassed = failed === waits.awaited[wait] || aggregateModes[trace.aggregates.mode[aggregateOfWait(trace, wait)]] === 'all';
    if (failed !== undefined && isPassed && !isDeepSource(trace, tasks.source[failed])) {
      current = failed;
      continue;
    }
    const definition = sourceLocation(trace, tasks.source[current]);
    // Either that error was handled, or the later `await` is in a `finally` block.
    for (let earlier = wait; earlier >= 0; earlier = waits.previous[earlier])
      if (isRejectedBefore(trace, earlier) && !isDeepSource(trace, tasks.source[waits.awaited[earlier]]))
        return { name: '', location: definition, task: current, isPassedOn: false };
    const location = (wait < 0 ? null : sourceLocation(trace, waits.source[wait])) ?? definition;
    return { name: strings[tasks.name[current]], location, task: current, isPassedOn: current !== task };
  }
}

/** The cause of a failure is among the last waits of a task. */
const maxWaits = 20;
const maxTasks = 200;

/**
 * Finds the call in which an error was created, if it came through `Promise.all` or `finally`, or from a synchronous function.
 * Of `task` and the rejected tasks that it waited for, directly or not: the innermost on the stack of the error from `place`.
 */
function findThrower(trace: Trace, task: TaskIndex, place: SourceIndex): TaskIndex | undefined {
  const { tasks, sources, strings } = trace;
  const candidates = new Set([task]);
  for (const each of candidates)
    for (const wait of candidates.size < maxTasks ? Array.from(waitsOf(trace, each).slice(-maxWaits)).reverse() : [])
      for (const cause of rejectedIn(trace, wait)) candidates.add(cause);
  for (const frame of [place, ...(callersOf(trace).get(place) ?? [])]) {
    const name = strings[sources.name[frame]];
    const isInFrame = (each: TaskIndex): boolean =>
      sources.file[tasks.source[each]] === sources.file[frame] && simpleName(strings[tasks.name[each]]) === name;
    const found = name === '' ? undefined : [...candidates].find(isInFrame);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Of the tasks that a wait was for, the one that failed first comes first. */
function rejectedIn(trace: Trace, wait: WaitIndex): readonly TaskIndex[] {
  const { tasks, waits, aggregates } = trace;
  const hasFailed = (each: TaskIndex): boolean =>
    tasks.outcome[each] === outcomeCode.rejected && tasks.settleEvent[each] < tasks.settleEvent[waits.task[wait]];
  const row = aggregateOfWait(trace, wait);
  const length = row < 0 ? 0 : aggregates.firstMember[row + 1] - aggregates.firstMember[row];
  const members = Array.from({ length }, (_, at) => aggregates.memberTask[aggregates.firstMember[row] + at]);
  return [waits.awaited[wait], ...members].filter(hasFailed).sort((a, b) => tasks.settleEvent[a] - tasks.settleEvent[b]);
}

/** `run` for `Pool.run`; empty for functions that V8 knows no name of, such as `each(async …)`. */
function simpleName(name: string): string {
  return /^[^ (<]*$/.test(name) ? name.slice(name.lastIndexOf('.') + 1) : '';
}

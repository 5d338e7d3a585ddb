// Follows the tasks that work for a caller that has given up.
//
//     book ─┬─ await save() ── timer in a package ── retry      works for it
//           ├─ audit().catch(log)                               background: book does not wait for it
//           ├─ await (cache ??= fill())                         shared: another call waits for it too
//           └─ finally { await unlock() }                       cleanup

import { eventCode, functionCodes, taskCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { ResourceKind } from '../../model/kinds/resourceKinds.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { aggregateOfWait, lastWaitEndedBy, resourceOf } from '../../model/trace/taskHistory.ts';
import { adjacentEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { aggregateModes, taskCodesOf } from '../../model/vocabulary.ts';
import { descendsFrom } from '../ancestors.ts';
import { endOfWait, isLibraryWait } from '../attribution/libraryWaits.ts';
import { findWaitCauses } from '../blocks/waitCauses.ts';
import { isWithinLimit } from '../cutSearches.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { GiveUp } from './giveUp.ts';
import { childrenOf, isCall, isPendingAt, waitFrom } from './taskFacts.ts';

export interface Worker {
  readonly task: TaskIndex;
  /** The one that has created it; null for the outermost ones. */
  readonly creator: Worker | null;
  /** The nearest call above it; −1 if there is none. */
  readonly caller: TaskIndex;
  readonly isCleanup: boolean;
}

/** Each of these serves one operation. A socket or a server also serves other callers. */
const ownResources: readonly ResourceKind[] = ['file request', 'dns lookup', 'crypto request', 'zlib', 'scope', 'stream write'];
const callbackCodes = taskCodesOf('callback');
const maxEventsAfterEnd = 200;
const membersByWait = oncePerTrace(() => new Map<WaitIndex, ReadonlySet<TaskIndex>>());
/** For all moments of a trace together. */
const budgetOf = oncePerTrace(({ tasks }) => ({ used: 0, max: 1e5 + 8 * tasks.count }));

/** A creator precedes its tasks. O(result + their children). */
export function followWork(trace: Trace, { tasks: first, atNs }: GiveUp): readonly Worker[] {
  const { tasks } = trace;
  const budget = budgetOf(trace);
  const workers: Worker[] = first
    .filter((task) => !isShared(trace, task, first))
    .map((task) => ({ task, creator: null, caller: -1, isCleanup: isCleanupReaction(trace, task) }));
  const seen = new Set(first);
  // The loop also visits what it appends.
  for (const creator of workers) {
    const caller = isCall(trace, creator.task) ? creator.task : creator.caller;
    for (const task of childrenOf(trace, creator.task)) {
      if (!isWithinLimit(trace, budget.used++, budget.max, 'tasks of abandoned calls')) return workers;
      if (seen.has(task) || !worksFor(trace, task, caller, atNs) || isShared(trace, task, first)) continue;
      const createdNs = tasks.createdNs.at(task);
      const isInCleanup = caller === creator.task && createdNs > atNs && isCleanupWait(trace, waitFrom(trace, caller, createdNs), atNs);
      workers.push({ task, creator, caller, isCleanup: creator.isCleanup || isInCleanup || isCleanupReaction(trace, task) });
    }
  }
  return workers;
}

/** Whether it is in a `catch`, a `finally` or an early exit that its call has entered after the moment. */
export function isCleanupWait(trace: Trace, wait: WaitIndex, atNs: Nanoseconds): boolean {
  if (wait < 0) return false;
  const { source, task, startNs } = trace.waits;
  // The wait for a returned promise has no site.
  if (source[wait] === 0) return startNs.at(wait) > atNs && factsAt(trace, trace.tasks.source[task[wait]]).returnsFromExitBlock === true;
  const { exitBlock } = factsAt(trace, source[wait]);
  const interrupted = waitFrom(trace, task[wait], atNs);
  return exitBlock !== undefined && !(startNs.at(interrupted) <= atNs && factsAt(trace, source[interrupted]).exitBlock === exitBlock);
}

function isCleanupReaction(trace: Trace, task: TaskIndex): boolean {
  const { builtin } = factsAt(trace, trace.tasks.source[task]);
  return builtin === 'catch' || builtin === 'finally';
}

function worksFor(trace: Trace, task: TaskIndex, caller: TaskIndex, atNs: Nanoseconds): boolean {
  const { tasks } = trace;
  if (tasks.kind[task] === taskCode.io) return ownResources.includes(resourceOf(trace, task));
  if (!isCall(trace, task)) return caller < 0 || !isUserCall(trace, task) || isAwaitedBy(trace, task, caller);
  if (tasks.settledNs.at(task) <= atNs) return false;
  if (caller >= 0) return isAwaitedBy(trace, task, caller);
  return tasks.isObserved[task] === 1 || callbackCodes.has(tasks.kind[tasks.parent[task]]);
}

/** Directly, as one of several, or through reactions and packages. */
function isAwaitedBy(trace: Trace, task: TaskIndex, caller: TaskIndex): boolean {
  const { tasks, waits } = trace;
  const first = waitFrom(trace, caller, tasks.createdNs.at(task));
  const isPending = Number.isNaN(tasks.settledNs.at(task));
  const last = isPending ? tasks.lastWait[caller] : waitFrom(trace, caller, tasks.settledNs.at(task) - 1);
  if ([first, last].some((wait) => wait >= 0 && isWaitFor(trace, wait, task))) return true;
  if (last < 0) return false;
  if (isPending) return tasks.isObserved[task] === 1 && first === last && endOfWait(trace, last) === Infinity && isLibraryWait(trace, last);
  return waits.startNs.at(last) <= tasks.settledNs.at(task) && findWaitCauses(trace, last).some((hop) => hop.task === task);
}

export function isWaitFor(trace: Trace, wait: WaitIndex, task: TaskIndex): boolean {
  if (aggregateOfWait(trace, wait) < 0) return trace.waits.awaited[wait] === task;
  return entryOf(membersByWait(trace), wait, () => new Set(awaitedBy(trace, wait))).has(task);
}

/** The tasks whose promises a wait is for. */
export function awaitedBy(trace: Trace, wait: WaitIndex): readonly TaskIndex[] {
  const { firstMember, memberTask } = trace.aggregates;
  const row = aggregateOfWait(trace, wait);
  if (row < 0) return [trace.waits.awaited[wait]];
  return Array.from({ length: firstMember[row + 1] - firstMember[row] }, (_, at) => memberTask[firstMember[row] + at]);
}

/** Whether a call outside of the work has got its result. Those that have started the work are not such calls. */
function isShared(trace: Trace, task: TaskIndex, outermost: readonly TaskIndex[]): boolean {
  if (!isCall(trace, task)) return false;
  return waitsEndedBy(trace, task).some((wait) => {
    const waiter = trace.waits.task[wait];
    const ignoresResult = aggregateModes[trace.aggregates.mode[aggregateOfWait(trace, wait)]] === 'allSettled';
    const isRelated = descendsFrom(trace, task, waiter) || outermost.some((each) => descendsFrom(trace, waiter, each));
    return !ignoresResult && !isRelated && isCall(trace, waiter);
  });
}

/** The waits of functions that its end has ended before the next callback of the event loop. */
export function waitsEndedBy(trace: Trace, task: TaskIndex): readonly WaitIndex[] {
  const { tasks, events, waits } = trace;
  const end = tasks.settleEvent[task];
  const found: WaitIndex[] = [];
  for (let event = end, count = 0; event >= 0 && count < maxEventsAfterEnd; event = adjacentEvent(trace, event, 1), count++) {
    const woken = events.task[event];
    const isWake = events.kind[event] === eventCode.wake;
    if (isWake && callbackCodes.has(tasks.kind[woken])) break;
    // A call that has returned a promise ends without waking.
    const isEnd = event !== end && event === tasks.settleEvent[woken] && waits.source[tasks.lastWait[woken]] === 0;
    const wait = (isWake || isEnd) && functionCodes.has(tasks.kind[woken]) ? lastWaitEndedBy(trace, woken, events.timeNs.at(event)) : -1;
    if (wait < 0 || !isPendingAt(trace, task, Math.max(waits.startNs.at(wait), tasks.createdNs.at(task)))) continue;
    const cause = findWaitCauses(trace, wait).find((hop) => functionCodes.has(tasks.kind[hop.task]));
    if (cause?.task === task) found.push(wait);
  }
  return found;
}

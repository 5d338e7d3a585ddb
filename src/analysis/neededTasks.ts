// Decides which pending tasks the program still needed when it ended. The others are meant to wait, or the program went on without them.

import type { TaskIndex, WaitIndex } from '../model/indexes.ts';
import { waitsOf } from '../model/taskHistory.ts';
import type { Trace } from '../model/trace.ts';
import { codeOf, taskKinds } from '../model/vocabulary.ts';
import { lastProgress } from './lastProgress.ts';
import type { PendingTask } from './pendingTasks.ts';

const root = codeOf(taskKinds, 'root');
const reaction = codeOf(taskKinds, 'promise');

/**
 * Of the pending tasks that no other pending task waits for, returns those that the program needed. `origins`: by task, the last one
 * in its chain of waits. O(tasks + waits + members of aggregates).
 */
export function neededTasks(trace: Trace, pending: readonly PendingTask[], origins: Int32Array): readonly number[] {
  const { tasks, waits } = trace;
  const withTimers = new Set(pending.flatMap(({ task, hasTimer }) => (hasTimer ? [task] : [])));
  const awaited = new Set(pending.map(({ wait }) => (wait < 0 ? -1 : waits.awaited[wait])));
  const loops = new Set(pending.map(({ wait, isBackground }) => (isBackground && wait >= 0 ? waits.source[wait] : -1)));
  const dispensable = dispensableMembers(trace);
  const progress = lastProgress(trace);
  const passed = lastPassed(trace, pending);
  const isNeeded = ({ task, wait, isBackground }: PendingTask): boolean => {
    if (awaited.has(task) || dispensable.has(task)) return false;
    if (tasks.kind[task] === root) return true;
    // The program did not wait for the timer, because it was unreferenced.
    if (withTimers.has(origins[task])) return false;
    // It does not wait at an await: its code has ended, and returned a promise that nothing waits for.
    if (wait < 0 || waits.source[wait] === 0) return false;
    const wentOn = progress[tasks.thread[task]] > waits.startNs.at(wait);
    // A loop over a list that hangs in a function looks like a loop that takes jobs from a queue, but then the program does not go on.
    if (isBackground) return !wentOn && origins[task] !== task;
    // A later call got past this await, as after a newer search or a debounced call: the program went on without this one.
    if (passed.get(keyOf(trace, wait))! > waits.startNs.at(wait)) return false;
    // Another call waits here in a loop: both take jobs from the same queue.
    if (loops.has(waits.source[wait])) return false;
    return !(wentOn && (mayBeEvent(trace, wait) || isRepeated(trace, task, wait)));
  };
  return pending.filter(isNeeded).map(({ task }) => task);
}

/** By await and thread, for those where a task is pending: when the last wait began that has ended. */
function lastPassed(trace: Trace, pending: readonly PendingTask[]): ReadonlyMap<number, number> {
  const { sources, waits } = trace;
  const hasPending = new Uint8Array(sources.count);
  for (const { wait } of pending) if (wait >= 0) hasPending[waits.source[wait]] = 1;
  const passed = new Map<number, number>();
  for (let wait = 0; wait < waits.count; wait++) {
    if (hasPending[waits.source[wait]] === 0 || Number.isNaN(waits.endNs.at(wait))) continue;
    const key = keyOf(trace, wait);
    passed.set(key, Math.max(passed.get(key) ?? 0, waits.startNs.at(wait)));
  }
  return passed;
}

function keyOf({ sources, tasks, waits }: Trace, wait: WaitIndex): number {
  return tasks.thread[waits.task[wait]] * sources.count + waits.source[wait];
}

/** Whether the task has waited at the same await before, that is, in a loop. */
function isRepeated(trace: Trace, task: TaskIndex, wait: WaitIndex): boolean {
  const { source } = trace.waits;
  return waitsOf(trace, task).some((other) => other !== wait && source[other] === source[wait]);
}

/** The tasks that `Promise.race` or a similar function no longer needed, because its own promise had settled. */
function dispensableMembers({ aggregates, waits }: Trace): ReadonlySet<number> {
  const members = new Set<number>();
  for (let row = 0; row < aggregates.count; row++) {
    if (Number.isNaN(waits.endNs.at(aggregates.wait[row]))) continue;
    for (let at = aggregates.firstMember[row]; at < aggregates.firstMember[row + 1]; at++) members.add(aggregates.memberTask[at]);
  }
  return members;
}

/** Whether the wait may be for an event that need not happen: its promise comes from Node.js or a library, for example from `events.once`. */
function mayBeEvent({ header, tasks, waits }: Trace, wait: WaitIndex): boolean {
  const awaited = waits.awaited[wait];
  return header.level === 'light' || (awaited >= 0 && tasks.kind[awaited] === reaction && tasks.source[awaited] === 0);
}

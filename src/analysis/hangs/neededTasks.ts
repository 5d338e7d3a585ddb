// Decides which pending tasks the program still needed when it ended. The others are meant to wait, or the program went on without them.

import { isBackgroundTask, maxWaitsPerRound } from '../../model/backgroundTask.ts';
import type { TaskIndex, WaitIndex } from '../../model/indexes.ts';
import type { Trace } from '../../model/trace.ts';
import { codeOf, taskKinds } from '../../model/vocabulary.ts';
import { isLooping } from './describeWaits.ts';
import { lastProgress } from './lastProgress.ts';
import { NodeSet } from './nodeCollections.ts';
import { hungActivityOf } from './overdue.ts';
import { pendingTimersOf } from './pendingTimers.ts';
import { reachable, type WaitGraph, type WaitNode } from './waitNode.ts';

const root = codeOf(taskKinds, 'root');
const reaction = codeOf(taskKinds, 'promise');

/** Of the tasks that no other task waits for, returns those that the program needed. O(tasks + waits + graph). */
export function neededTasks(trace: Trace, graph: WaitGraph): readonly WaitNode[] {
  const { tasks, waits } = trace;
  const pending = graph.byTask.values();
  const awaited = new NodeSet(graph);
  reachable(
    pending.flatMap(({ needs }) => needs),
    ({ needs }) => needs,
    awaited,
  );
  const outermost = pending.filter((node) => !awaited.has(node) || tasks.kind[node.task] === root);
  const dispensable = dispensableTasks(trace, graph);
  const loops = new Set(outermost.filter((node) => isBackground(trace, node)).map(({ wait }) => waits.source[wait]));
  const progress = lastProgress(trace);
  const passed = lastPassed(trace, pending);
  return outermost.filter((node) => {
    const { task, wait } = node;
    if (tasks.kind[task] === root) return trace.threads[node.thread].threadId === 0 || (trace.threads[node.thread].exitCode ?? 0) > 0;
    if (hungActivityOf(trace, task) !== null) return true;
    // Without an await, its code has ended, and returned a promise that nothing waits for.
    if (dispensable.has(task) || wait < 0 || waits.source[wait] === 0) return false;
    const wentOn = progress[node.thread] > waits.startNs.at(wait);
    // A loop over a list that hangs in a function looks like a loop that takes jobs from a queue, but then the program does not go on.
    if (isBackground(trace, node)) return !wentOn && graph.byTask.has(waits.awaited[wait]);
    // A later call got past this await, as after a newer search or a debounced call: the program went on without this one.
    if (passed.get(keyOf(trace, wait))! > waits.startNs.at(wait)) return false;
    // Another call waits here in a loop: both take jobs from the same queue.
    if (loops.has(waits.source[wait])) return false;
    return !(wentOn && (mayBeEvent(trace, wait) || isLooping(trace, node)));
  });
}

function isBackground(trace: Trace, { task, wait }: WaitNode): boolean {
  const { tasks, waits } = trace;
  const earlier: number[] = [];
  for (let at = waits.previous[wait]; at >= 0 && earlier.length < maxWaitsPerRound; at = waits.previous[at]) earlier.push(waits.source[at]);
  const hasTimer = pendingTimersOf(trace).has(task);
  return isBackgroundTask({
    kind: tasks.kind[task],
    isAwaited: false,
    hasTimer,
    reason: waits.reason[wait],
    source: waits.source[wait],
    earlier,
  });
}

/** Tasks that wait for a timer, which the program did not, and those that `Promise.race` or a similar function no longer needed. */
function dispensableTasks(trace: Trace, { byTask, nodes }: WaitGraph): ReadonlySet<TaskIndex> {
  const { waits } = trace;
  const timers = pendingTimersOf(trace);
  const sleepers = byTask.values().filter((node) => timers.has(node.task) && !byTask.has(waits.awaited[node.wait]));
  const losers = nodes.filter(({ promise }) => promise?.hasLostRace);
  const found = reachable(sleepers, ({ neededBy }) => neededBy).concat(reachable(losers, ({ needs }) => needs));
  return new Set(found.map(({ task }) => task));
}

/** By await and thread, for those where a task is pending: when the last wait began that has ended. */
function lastPassed(trace: Trace, pending: readonly WaitNode[]): ReadonlyMap<number, number> {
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

/** Whether the wait may be for an event that need not happen: its promise comes from Node.js or a library, for example from `events.once`. */
function mayBeEvent({ header, tasks, waits }: Trace, wait: WaitIndex): boolean {
  const awaited = waits.awaited[wait];
  return header.level !== 'full' || (awaited >= 0 && tasks.kind[awaited] === reaction && tasks.source[awaited] === 0);
}

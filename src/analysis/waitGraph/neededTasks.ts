// Decides which pending tasks the program still needed when it ended. The others are meant to wait, or the program went on without them.

import { isBackgroundIn } from '../../model/backgroundTask.ts';
import { callbackCodes, functionCodes, outcomeCode, taskCode } from '../../model/codes.ts';
import { filterRows } from '../../model/columns/selectRows.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { pendingTimersOf } from '../blocks/pendingWaits.ts';
import { threadHas } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { isExpectedToEnd, isGenerator } from './addGenerators.ts';
import { isLooping } from './describeWaits.ts';
import { hungActivityOf } from './overdue.ts';
import { NodeSet, reachable } from './reachable.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';

/** Of the tasks that no other task waits for, returns those that the program needed. O(tasks + waits + graph). */
export function neededTasks(graph: WaitGraph): Uint32Array {
  const { trace } = graph;
  const { tasks, waits } = trace;
  const outermost = outermostTasks(graph);
  if (outermost.length === 0) return outermost;

  const isDispensable = findDispensable(graph);
  const loops = new Set(
    Array.from(
      filterRows(outermost, (node) => isBackground(graph, node)),
      (node) => waits.source[graph.waitOf(node)],
    ),
  );
  const progress = lastProgress(trace);
  const passed = lastPassed(graph);
  return filterRows(outermost, (node) => {
    const [task, wait, thread] = [graph.taskOf(node), graph.waitOf(node), graph.threadOf(node)];
    if (tasks.kind[task] === taskCode.root) return trace.threads[thread].threadId === 0 || (trace.threads[thread].exitCode ?? 0) > 0;
    if (hungActivityOf(trace, task) !== null) return true;
    // Without an await, its code has ended, and returned a promise that nothing waits for.
    if (isDispensable(node) || wait < 0 || waits.source[wait] === 0) return false;
    const wentOn = progress[thread] > waits.startNs.at(wait);
    // A loop over a list that hangs in a function looks like a loop that takes jobs from a queue, but then the program does not go on.
    if (isBackground(graph, node)) return !wentOn && graph.ofTask(waits.awaited[wait]) >= 0;
    // A later call got past this await, as after a newer search or a debounced call: the program went on without this one.
    if (passed.get(keyOf(trace, wait))! > waits.startNs.at(wait)) return false;
    // Another call waits here in a loop: both take jobs from the same queue.
    if (loops.has(waits.source[wait])) return false;
    return !(wentOn && (mayBeEvent(trace, wait) || isLooping(graph, node)));
  });
}

/** Top-level code, and the tasks that no other task waits for, except for generators that need not end. */
export function outermostTasks(graph: WaitGraph): Uint32Array {
  const { trace, tasks, needs } = graph;
  const awaited = new NodeSet(graph);
  for (const node of tasks) reachable(needs.of(node), (each) => (graph.isTask(each) ? [] : needs.of(each)), awaited);
  const counts = (node: WaitNode): boolean => !isGenerator(graph, node) || isExpectedToEnd(graph, node);
  return filterRows(tasks, (node) => (!awaited.has(node) && counts(node)) || trace.tasks.kind[graph.taskOf(node)] === taskCode.root);
}

/** Tasks that wait for a timer, which the program did not, and those that `Promise.race` or a similar function no longer needed. */
export function findDispensable(graph: WaitGraph): (node: WaitNode) => boolean {
  const { trace, needs, neededBy } = graph;
  const { waits, pendingPromises } = trace;
  const timers = pendingTimersOf(trace);
  const sleepers = filterRows(graph.tasks, (node) => timers.has(graph.taskOf(node)) && graph.ofTask(waits.awaited[graph.waitOf(node)]) < 0);
  const losers: WaitNode[] = [];
  for (let row = 0; row < pendingPromises.count; row++) if (pendingPromises.hasLostRace[row] === 1) losers.push(graph.ofPromise(row));
  const [sleeping, lost] = [new NodeSet(graph), new NodeSet(graph)];
  reachable(sleepers, (node) => neededBy.of(node), sleeping);
  reachable(losers, (node) => needs.of(node), lost);
  return (node) => sleeping.has(node) || lost.has(node);
}

/** By await and thread, for those where a task is pending: when the last wait began that has ended. */
function lastPassed(graph: WaitGraph): ReadonlyMap<number, number> {
  const { trace } = graph;
  const { sources, waits } = trace;
  const hasPending = new Uint8Array(sources.count);
  for (const node of graph.tasks) if (graph.waitOf(node) >= 0) hasPending[waits.source[graph.waitOf(node)]] = 1;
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
function mayBeEvent(trace: Trace, wait: WaitIndex): boolean {
  const { tasks, waits } = trace;
  const awaited = waits.awaited[wait];
  return (
    !threadHas(trace, tasks.thread[waits.task[wait]], 'level full') ||
    (awaited >= 0 && tasks.kind[awaited] === taskCode.promise && tasks.source[awaited] === 0)
  );
}

/**
 * Finds out until when a thread made progress, apart from the functions that were still pending at its end.
 * By thread: when a function or callback last ran after a wait, unless a pending function started it. Until then, the program was not
 * stuck. O(tasks).
 */
export const lastProgress: (trace: Trace) => readonly Nanoseconds[] = oncePerTrace(({ tasks, slices, threads }) => {
  const progress = threads.map(() => 0);
  /** By task: 1 if it is a pending function or was started by one, 2 if not, 0 if not determined yet. */
  const states = new Uint8Array(tasks.count);
  // From the end, so that most tasks ran too early to need their ancestors.
  for (let task = tasks.count - 1; task >= 0; task--) {
    const slice = tasks.lastSlice[task];
    const thread = tasks.thread[task];
    if (slice < 0 || slices.endNs.at(slice) <= progress[thread]) continue;
    const kind = tasks.kind[task];
    const isCounted = functionCodes.has(kind) || (callbackCodes.has(kind) && tasks.parent[task] >= 0);
    const hasWaited = tasks.lastWait[task] >= 0;
    if (isCounted && hasWaited && stateOf(tasks, task, states) !== 1) progress[thread] = slices.endNs.at(slice);
  }
  return progress;
});

/** Amortized O(1). */
function stateOf({ kind, outcome, parent }: Trace['tasks'], task: TaskIndex, states: Uint8Array): number {
  const path: number[] = [];
  let at = task;
  while (at >= 0 && states[at] === 0 && !(outcome[at] === outcomeCode.pending && functionCodes.has(kind[at]))) {
    states[at] = 2;
    path.push(at);
    at = parent[at];
  }
  const state = at < 0 ? 2 : states[at] || 1;
  for (const each of path) states[each] = state;
  return state;
}

function isBackground(graph: WaitGraph, node: WaitNode): boolean {
  const task = graph.taskOf(node);
  if (isGenerator(graph, node)) return isLooping(graph, node);
  return isBackgroundIn(graph.trace, task, graph.waitOf(node), false, pendingTimersOf(graph.trace).has(task));
}

// Adds the locks that are built on `Atomics` to the wait-for graph. Such a lock is a cell of shared memory, and a thread holds it.

import type { Observation } from '../../model/facts/observations.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { nameOfSource } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { descendsFrom, findAncestor } from '../ancestors.ts';
import { threadHas } from '../coverage.ts';
import { endingCallsOf } from '../endedByParents.ts';
import { observationsOf } from '../observations.ts';
import { seenUntil } from '../traceEnd.ts';
import { isAsleep, livingThreadsOf } from './addThreads.ts';
import type { Lock } from './lock.ts';
import { addUse } from './lockUses.ts';
import { isOverdue, longWaitNs } from './overdue.ts';
import { threadStatesOf } from './threadStates.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';

type CellStep = Observation<'cellTaken' | 'cellFreed' | 'cellAwaited'>;

export function addCellLocks(trace: Trace, graph: WaitGraph): void {
  const bufferOf = ({ task, buffer }: CellStep): number => trace.waitedBuffers?.[trace.tasks.thread[task]][buffer - 1] ?? 0;
  const steps = observationsOf(trace, 'cellTaken', 'cellFreed', 'cellAwaited').filter((step) => bufferOf(step) !== 0);
  for (const own of Map.groupBy(steps, (step) => `${bufferOf(step)} ${step.offset}`).values()) {
    const take = findOpenTake(trace, own);
    if (take === undefined) continue;
    const waits = own.filter((step) => step.kind === 'cellAwaited').filter((step) => step.wasRefused && waiterOf(graph, step) >= 0);
    // A thread that sleeps on a cell which it has taken itself expects another one to reset it.
    const isSignal = waits.some(({ task, promise }) => promise === 0 && trace.tasks.thread[task] === trace.tasks.thread[take.task]);
    if (waits.length > 0 && !isSignal && !mayBeMailbox(graph, own, take, waits)) addCellLock(graph, take, waits);
  }
}

/** Whether a thread may have filled the cell and exited on purpose: nothing shows that it is a lock, and another thread can still empty it. */
function mayBeMailbox({ trace }: WaitGraph, steps: readonly CellStep[], take: CellStep, waits: readonly CellStep[]): boolean {
  // The site of a take is named after the method of its lock, if there is one.
  if (steps.some(({ kind }) => kind === 'cellFreed') || nameOfSource(trace, take.source) !== 'Atomics') return false;
  const taker = trace.tasks.thread[take.task];
  const waiters = waits.map(({ task }) => trace.tasks.thread[task]);
  if (!hasExitedBefore(trace, taker, waiters[0])) return false;
  const others = livingThreadsOf(trace).filter((thread) => thread !== taker && !waiters.includes(thread));
  return others.some((thread) => trace.threads[thread].pid === trace.threads[taker].pid && threadStatesOf(trace)[thread].hasOwnWork);
}

/** Undefined if the cell is free, or is not always given back by the thread that took it. */
function findOpenTake(trace: Trace, steps: readonly CellStep[]): Observation<'cellTaken'> | undefined {
  const open = new Map<ThreadIndex, Observation<'cellTaken'>>();
  for (const step of steps) {
    const thread = trace.tasks.thread[step.task];
    if ((step.kind === 'cellFreed' && step.isSignal) || !threadHas(trace, thread, 'all records')) return undefined;
    if (step.kind === 'cellTaken') open.set(thread, step);
    if (step.kind === 'cellFreed') open.delete(thread);
  }
  const [take] = open.values();
  return open.size === 1 && !steps.some(({ kind, timeNs }) => kind === 'cellTaken' && timeNs > take.timeNs) ? take : undefined;
}

/** −1 if the wait has ended, or is still short. */
function waiterOf(graph: WaitGraph, { task, promise, timeNs }: Observation<'cellAwaited'>): WaitNode {
  const { tasks, slices } = graph.trace;
  if (!isOverdue(graph.trace, tasks.thread[task], timeNs)) return -1;
  if (promise !== 0) return graph.ofPromiseId(tasks.thread[task], promise);
  return slices.startNs.at(tasks.lastSlice[task]) <= timeNs ? graph.ofTask(task) : -1;
}

function addCellLock(graph: WaitGraph, take: Observation<'cellTaken'>, waits: readonly Observation<'cellAwaited'>[]): void {
  const { trace } = graph;
  const thread = trace.tasks.thread[take.task];
  const lock: Lock = { thread, uses: [], isMutex: true };
  const sleeper = graph.tasks.findLast((each) => graph.threadOf(each) === thread && isAsleep(graph, each));
  // An async method of the lock has returned to the call that holds it.
  const caller = take.isLate ? -1 : findAncestor(trace, take.task, (task) => graph.ofTask(task) >= 0);
  const holder = sleeper ?? (threadStatesOf(trace)[thread].hasOwnWork ? -1 : graph.ofTask(caller));
  const hold = addUse({ ...take, promise: 0 }, lock, 'cell');
  hold.holder = holder < 0 ? take.task : graph.taskOf(holder);
  hold.grantedNs = take.timeNs;
  const isOwnWait = ({ task }: CellStep): boolean => descendsFrom(trace, task, caller);
  const node = graph.add(thread);
  graph.holds.set(node, [hold]);
  if (waits.some(({ task }) => hasExitedBefore(trace, thread, trace.tasks.thread[task]))) graph.needsAny.add(node);
  else if (holder >= 0 && !waits.some(isOwnWait)) graph.needs.set(node, [holder]);
  for (const wait of waits) {
    graph.requests.set(waiterOf(graph, wait), addUse(wait, lock, 'cell'));
    graph.needs.set(waiterOf(graph, wait), [node]);
  }
}

/** False if both have only ended with their process. */
export function hasExitedBefore(trace: Trace, holder: ThreadIndex, waiter: ThreadIndex): boolean {
  const { exitCode, isFinished, endNs, threadId } = trace.threads[holder];
  if (threadId === 0 || (exitCode === null && !endingCallsOf(trace).has(holder))) return false;
  return seenUntil(trace, waiter) - endNs > (isFinished || trace.threads[waiter].isFinished ? 0 : longWaitNs);
}

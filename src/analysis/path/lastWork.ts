// Finds the code that matters among the last blocks of a thread.

import { functionCodes } from '../../model/codes.ts';
import type { SliceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { eventKinds, taskKinds } from '../../model/vocabulary.ts';
import { busyBefore } from '../account/readiness.ts';
import { arrivalsIn } from '../blocks/arrivals.ts';
import { blockOf, blocksOf, endOfBlock, nextInBlock, type Point, pointOfTask, threadOfSlice, waitBefore } from '../blocks/blocks.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { isPeriodic } from './periodicWork.ts';

/** A timer that ends later than this after other code has kept its thread alive, or has done real work. */
const maxSkippedNs = 10e6;
const maxSkippedBlocks = 64;
/** Calls without records, such as `kill`, take effect within this time. */
const maxEffectDelayNs = 100e6;
const maxSearchedEvents = 1000;

/** The end of a block. If it is a timer without user code that was due right after other code, the end of that code. */
export function lastWorkUpTo(trace: Trace, last: SliceIndex): Point | null {
  if (last < 0) return null;
  const { endNs } = trace.slices;
  for (let block = last, skipped = 0; block >= 0 && skipped < maxSkippedBlocks; block = blockOf(trace, block, -1), skipped++) {
    if (endNs.at(last) - endNs.at(block) > maxSkippedNs) break;
    if (!isInternalTimer(trace, block)) return endOfBlock(trace, block);
  }
  return endOfBlock(trace, last);
}

/**
 * The function or module that has produced the result of a run, if only the cleanup of Node.js has followed it at once, such as the closing of a
 * child's pipes. Otherwise `last`. A path from that cleanup would pass no `await`.
 */
export function resultBefore(trace: Trace, last: Point): Point {
  const { slices, tasks } = trace;
  let hasSkippedHandle = false;
  for (let block = last.block, skipped = 0; block >= 0 && skipped < maxSkippedBlocks; block = blockOf(trace, block, -1), skipped++) {
    const task = slices.task[block];
    if (last.atNs - slices.endNs.at(block) > maxSkippedNs || isPeriodic(trace, block)) break;
    const isAwaiting = waitBefore(trace, block) >= 0 && (functionCodes.has(tasks.kind[task]) || taskKinds[tasks.kind[task]] === 'root');
    if (isAwaiting) return hasSkippedHandle ? endOfBlock(trace, block)! : last;
    if (isUserCall(trace, task) || arrivalsIn(trace, block).length > 0 || nextInBlock(trace, block) >= 0) break;
    hasSkippedHandle ||= taskKinds[tasks.kind[task]] === 'io';
  }
  return last;
}

/**
 * The timers that ran at the end of a thread only because other code had kept it running until they were due. The thread has not waited for
 * them, so they say nothing about when it ended. O(threads).
 */
export const incidentalTimersOf: (trace: Trace) => ReadonlySet<SliceIndex> = oncePerTrace((trace) => {
  const { slices, tasks, threads } = trace;
  const found = new Set<SliceIndex>();
  for (const [thread, own] of blocksOf(trace).entries()) {
    if (threads[thread].exitCode === null) continue;
    for (let at = own.length - 1; at > Math.max(0, own.length - maxSkippedBlocks); at--) {
      const [block, previous, task] = [own[at], own[at - 1], slices.task[own[at]]];
      // Listeners of `exit` have such a task.
      if (taskKinds[tasks.kind[task]] === 'promise' && tasks.parent[task] < 0) continue;
      if (!isInternalTimer(trace, block) && !isPeriodic(trace, block)) break;
      if (busyBefore(trace, block, 0) <= slices.endNs.at(previous) || lastWorkUpTo(trace, block)?.block !== block) found.add(block);
    }
  }
  return found;
});

/** An overdue interval runs once more after the last work. Earlier ticks, and one that ends the thread, may be the work itself. */
export function isLastTickOfIdleThread(trace: Trace, block: SliceIndex): boolean {
  const { slices, tasks, threads } = trace;
  return tasks.lastSlice[slices.task[block]] === block && threads[threadOfSlice(trace, block)].isFinished;
}

/**
 * The last point up to `last` that may have caused a callback at `atNs`, and did not run by the clock alone. Code that has closed a handle
 * is preferred to later code that has not reached outside. Null if there is none nearby.
 */
export function lastPossibleCause(trace: Trace, last: Point | null, atNs: Nanoseconds): Point | null {
  let recent: Point | null = null;
  for (let point = last, skipped = 0; point !== null && point.block >= 0 && skipped < maxSkippedBlocks; skipped++) {
    if (!isPeriodic(trace, point.block) && !isInternalTimer(trace, point.block)) {
      if (closingBlocks(trace).has(point.block)) return point;
      if (reachesOutside(trace, point.block)) return recent ?? point;
      if (atNs - point.atNs < maxEffectDelayNs) recent ??= point;
    }
    point = endOfBlock(trace, blockOf(trace, point.block, -1));
  }
  return recent;
}

const closingBlocks = oncePerTrace(
  (trace) => new Set(observationsOf(trace, 'handleEnded').map(({ task, timeNs }) => pointOfTask(trace, task, timeNs)?.block)),
);

/** Whether a block has handled or started I/O, sent a message, or started a thread. True if it has too many events to search. */
function reachesOutside(trace: Trace, block: SliceIndex): boolean {
  const { slices, tasks, events } = trace;
  const isIo = (task: TaskIndex): boolean => taskKinds[tasks.kind[task]] === 'io';
  const thread = trace.threads[threadOfSlice(trace, block)];
  const first = countEventsBefore(trace, thread, slices.startNs.at(block));
  const end = countEventsBefore(trace, thread, slices.endNs.at(block) + 1);
  if (isIo(slices.task[block]) || end - first > maxSearchedEvents) return true;
  for (let at = first + 1; at <= end; at++) {
    const event = eventAt(thread, at);
    const kind = eventKinds[events.kind[event]];
    if (kind === 'send' || kind === 'spawn' || (kind === 'create' && isIo(events.task[event]))) return true;
  }
  return false;
}

/** For example the one with which Node.js clears the cached date of HTTP responses. */
function isInternalTimer({ tasks, slices }: Trace, block: SliceIndex): boolean {
  const task = slices.task[block];
  const kind = taskKinds[tasks.kind[task]];
  return (kind === 'timer' || kind === 'interval') && tasks.source[task] === 0 && !(slices.depth[block + 1] > 0);
}

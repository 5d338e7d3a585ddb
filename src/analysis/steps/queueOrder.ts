// Says which rule of Node's queues has put two blocks of a thread in their order, so that they can't swap in another run.
//
//     setImmediate(c); queueMicrotask(a); queueMicrotask(b); setTimeout(d);
//
// One queue runs a before b, and it is emptied before the event loop calls c or d. No rule orders c and d.
//
// A queue only passes on the order in which it is filled. If two calls read a file and then await the same promise, they resume in the order
// in which their reads have ended, and no rule fixes that.

import { timerCodes } from '../../model/codes.ts';
import type { SliceIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { blockOf, pointOfEvent, pointOfTask, threadOfSlice, waitBefore } from '../blocks/blocks.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { isJobQueue, macrotaskOf, queueOf } from './queues.ts';

/**
 * - `sameQueue`: both were queued in a fixed order by the same callback or its jobs, in a queue that keeps its order.
 * - `ticksFirst`, `microtasksFirst`: a tick and a microtask follow the same callback, and Node.js empties the queue that it is at.
 * - `callbackFirst`: the second is a tick or a microtask that follows the first.
 * - `sameDelay`: their timers have one delay, and were set in a fixed order. Node.js keeps such timers in one list.
 * - `jobsFirst`: the callback of the second was started by that of the first, whose ticks and microtasks all run before it.
 * - `immediateAfterIo`: an I/O callback has set an immediate and a timer.
 */
export type QueueRule = 'sameQueue' | 'ticksFirst' | 'microtasksFirst' | 'callbackFirst' | 'sameDelay' | 'jobsFirst' | 'immediateAfterIo';

/** `first` has run before `second`. Null if no rule is known to order them. */
export function findQueueRule(trace: Trace, first: SliceIndex, second: SliceIndex): QueueRule | null {
  if (threadOfSlice(trace, first) !== threadOfSlice(trace, second) || blockOf(trace, first) === blockOf(trace, second)) return null;
  const earlier = macrotaskOf(trace, first);
  const later = macrotaskOf(trace, second);
  if (earlier < 0 || queueOf(trace, earlier) === 'unknown') return null;
  if (earlier === later) return ruleWithinMacrotask(trace, first, second);
  if (descendsFrom(trace, later, earlier)) return 'jobsFirst';
  if (areTimersInOrder(trace, earlier, later)) return 'sameDelay';
  const creator = creatorOf(trace, earlier);
  if (creator < 0 || creator !== creatorOf(trace, later) || queueOf(trace, earlier) !== 'immediates') return null;
  if (queueOf(trace, later) === 'immediates') return wereSetInOrder(trace, earlier, later) ? 'sameQueue' : null;
  return queueOf(trace, later) === 'timers' && queueOf(trace, creator) === 'io' ? 'immediateAfterIo' : null;
}

function ruleWithinMacrotask(trace: Trace, first: SliceIndex, second: SliceIndex): QueueRule | null {
  if (areInOneJobQueue(trace, first, second))
    return isOrderFixed(trace, blockOf(trace, first), blockOf(trace, second)) ? 'sameQueue' : null;
  if (queueOf(trace, first) === queueOf(trace, second)) return 'sameQueue';
  if (queueOf(trace, first) === 'nextTick') return 'ticksFirst';
  if (queueOf(trace, first) !== 'microtasks') return 'callbackFirst';
  return queueOf(trace, second) === 'nextTick' ? 'microtasksFirst' : 'sameQueue';
}

function areTimersInOrder(trace: Trace, earlier: SliceIndex, later: SliceIndex): boolean {
  const { tasks, slices } = trace;
  const delayMs = delayOf(trace, earlier);
  if (delayMs === undefined || delayMs !== delayOf(trace, later)) return false;
  if (tasks.createEvent[slices.task[earlier]] > tasks.createEvent[slices.task[later]]) return false;
  return wereSetInOrder(trace, earlier, later);
}

function wereSetInOrder(trace: Trace, earlier: SliceIndex, later: SliceIndex): boolean {
  return isOrderFixed(trace, creatingBlockOf(trace, earlier), creatingBlockOf(trace, later));
}

function areInOneJobQueue(trace: Trace, one: SliceIndex, other: SliceIndex): boolean {
  const queue = queueOf(trace, one);
  return isJobQueue(queue) && queue === queueOf(trace, other) && macrotaskOf(trace, one) === macrotaskOf(trace, other);
}

/** Follows two jobs of one queue back, until one block has led to both, or another rule orders the blocks. False for an unknown block. */
function isOrderFixed(trace: Trace, one: SliceIndex, other: SliceIndex): boolean {
  let blocks = [one, other];
  while (true) {
    const first = Math.min(...blocks);
    const second = Math.max(...blocks);
    if (first < 0) return false;
    if (first === second) return true;
    if (!areInOneJobQueue(trace, first, second)) return findQueueRule(trace, first, second) !== null;

    const queuing = blocks.map((block) => queuingBlockOf(trace, block));
    if (queuing.includes(first)) return true;
    // One block queues the waiters of a promise in the order in which they have come.
    blocks = queuing[0] === queuing[1] ? blocks.map((block) => awaitingBlockOf(trace, block)) : queuing;
  }
}

/** The earlier block that has put a job into its queue: its waker, or its own `await` or `then` if the promise had settled before. */
function queuingBlockOf(trace: Trace, block: SliceIndex): SliceIndex {
  const waker = pointOfEvent(trace, trace.waits.wokenBy[waitBefore(trace, block)] ?? -1)?.block ?? -1;
  const isEarlierOnThread = waker >= 0 && waker < block && threadOfSlice(trace, waker) === threadOfSlice(trace, block);
  return Math.max(isEarlierOnThread ? waker : -1, awaitingBlockOf(trace, block));
}

/** The earlier block in which the task of a job has started to wait; −1 if unknown. */
function awaitingBlockOf(trace: Trace, block: SliceIndex): SliceIndex {
  const previous = trace.slices.previous[block];
  return previous < 0 ? creatingBlockOf(trace, block) : blockOf(trace, previous);
}

/** The earlier block in which the task of a block was created; −1 if unknown. */
function creatingBlockOf(trace: Trace, block: SliceIndex): SliceIndex {
  const { createEvent, parent, createdNs } = trace.tasks;
  const task = trace.slices.task[block];
  // A call of `then` has no event.
  const creating = (
    pointOfEvent(trace, createEvent[task]) ?? (parent[task] < 0 ? null : pointOfTask(trace, parent[task], createdNs.at(task)))
  )?.block;
  return creating === undefined || creating >= block ? -1 : creating;
}

/** Undefined unless the block is the first callback of a timer with a recorded delay. */
function delayOf(trace: Trace, block: SliceIndex): number | undefined {
  const { tasks, slices } = trace;
  const timer = slices.task[block];
  if (!timerCodes.has(tasks.kind[timer]) || slices.previous[block] >= 0) return undefined;
  const facts = delaysOf(trace).get(`${tasks.thread[timer]} ${tasks.createdNs.at(timer)}`);
  return facts?.every(({ ms }) => ms === facts[0].ms) ? facts[0].ms : undefined;
}

const delaysOf = oncePerTrace((trace) =>
  Map.groupBy(observationsOf(trace, 'timerDelay'), ({ task, timeNs }) => `${trace.tasks.thread[task]} ${timeNs}`),
);

/** The macrotask in which the callback of another one was created; −1 if unknown. */
function creatorOf(trace: Trace, macrotask: SliceIndex): SliceIndex {
  const block = creatingBlockOf(trace, macrotask);
  return block < 0 ? -1 : macrotaskOf(trace, block);
}

function descendsFrom(trace: Trace, macrotask: SliceIndex, ancestor: SliceIndex): boolean {
  let current = macrotask;
  while (current > ancestor) current = creatorOf(trace, current);
  return current === ancestor;
}

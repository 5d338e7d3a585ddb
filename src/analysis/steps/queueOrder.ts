// Says which rule of Node's queues has put two blocks of a thread in their order, so that they can't swap in another run.
//
//     setImmediate(c); queueMicrotask(a); queueMicrotask(b); setTimeout(d);
//
// One queue runs a before b, and it is emptied before the event loop calls c or d. No rule orders c and d.

import { timerCodes } from '../../model/codes.ts';
import type { SliceIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { blockOf, pointOfEvent, threadOfSlice } from '../blocks/blocks.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { macrotaskOf, queueOf } from './queues.ts';

/**
 * - `sameQueue`: both were queued by the same callback or its jobs, in a queue that keeps its order.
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
  if (queueOf(trace, later) === 'immediates') return 'sameQueue';
  return queueOf(trace, later) === 'timers' && queueOf(trace, creator) === 'io' ? 'immediateAfterIo' : null;
}

function ruleWithinMacrotask(trace: Trace, first: SliceIndex, second: SliceIndex): QueueRule {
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
  const firstCreator = creatorOf(trace, earlier);
  const secondCreator = creatorOf(trace, later);
  if (firstCreator < 0 || secondCreator < 0) return false;
  return firstCreator === secondCreator || findQueueRule(trace, firstCreator, secondCreator) !== null;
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
  const block = pointOfEvent(trace, trace.tasks.createEvent[trace.slices.task[macrotask]])?.block;
  return block === undefined || block >= macrotask ? -1 : macrotaskOf(trace, block);
}

function descendsFrom(trace: Trace, macrotask: SliceIndex, ancestor: SliceIndex): boolean {
  let current = macrotask;
  while (current > ancestor) current = creatorOf(trace, current);
  return current === ancestor;
}

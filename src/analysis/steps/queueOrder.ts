// Says which rule of Node's queues has put two blocks of a thread in their order, so that they can't swap in another run.
//
//     setImmediate(c); queueMicrotask(a); queueMicrotask(b); setTimeout(d);
//
// One queue runs a before b, and it is emptied before the event loop calls c or d. No rule orders c and d.

import type { SliceIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { blockOf, pointOfEvent, threadOfSlice } from '../blocks/blocks.ts';
import { macrotaskOf, queueOf } from './queues.ts';

/**
 * - `sameQueue`: both were queued by the same callback or its jobs, in a queue that keeps its order.
 * - `jobsInTurn`: the second is a tick or a microtask that follows the same callback.
 * - `jobsFirst`: the callback of the second was started by that of the first, whose ticks and microtasks all run before it.
 * - `immediateAfterIo`: an I/O callback has set an immediate and a timer.
 */
export type QueueRule = 'sameQueue' | 'jobsInTurn' | 'jobsFirst' | 'immediateAfterIo';

/** `first` has run before `second`. Null if no rule is known to order them. */
export function findQueueRule(trace: Trace, first: SliceIndex, second: SliceIndex): QueueRule | null {
  if (threadOfSlice(trace, first) !== threadOfSlice(trace, second) || blockOf(trace, first) === blockOf(trace, second)) return null;
  const earlier = macrotaskOf(trace, first);
  const later = macrotaskOf(trace, second);
  if (earlier < 0 || queueOf(trace, earlier) === 'unknown') return null;
  if (earlier === later) return queueOf(trace, first) === queueOf(trace, second) ? 'sameQueue' : 'jobsInTurn';
  if (descendsFrom(trace, later, earlier)) return 'jobsFirst';
  const creator = creatorOf(trace, earlier);
  if (creator < 0 || creator !== creatorOf(trace, later) || queueOf(trace, earlier) !== 'immediates') return null;
  if (queueOf(trace, later) === 'immediates') return 'sameQueue';
  return queueOf(trace, later) === 'timers' && queueOf(trace, creator) === 'io' ? 'immediateAfterIo' : null;
}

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

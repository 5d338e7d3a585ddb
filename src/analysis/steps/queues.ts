// The queue from which Node.js has run a block, by the recorded kind of its task.

import { functionCodes, reasonCode, taskCode } from '../../model/codes.ts';
import type { SliceIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type TaskKind, taskKinds } from '../../model/vocabulary.ts';
import { blockOf, blocksOf, waitBefore } from '../blocks/blocks.ts';
import { moduleBlocksOf } from '../blocks/writtenCalls.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export const queues = ['script', 'nextTick', 'microtasks', 'timers', 'io', 'immediates', 'unknown'] as const;
export type Queue = (typeof queues)[number];

/** For a function, this is the queue that resumes it. Only its driver resumes a synchronous generator. */
const queueOfKind: Readonly<Record<TaskKind, Queue>> = {
  root: 'microtasks',
  'async function': 'microtasks',
  'async generator': 'microtasks',
  generator: 'unknown',
  promise: 'microtasks',
  microtask: 'microtasks',
  tick: 'nextTick',
  timer: 'timers',
  interval: 'timers',
  immediate: 'immediates',
  io: 'io',
};

/** Node.js empties these two queues after each callback of the event loop. */
export function isJobQueue(queue: Queue): boolean {
  return queue === 'nextTick' || queue === 'microtasks';
}

/** Whether the thread stood still during this wait, with the task on its stack. */
export function holdsThread({ waits }: Trace, wait: WaitIndex): boolean {
  return waits.reason[wait] === reasonCode.debugger || waits.reason[wait] === reasonCode['Atomics.wait'];
}

/** The queue that runs the task of a wait once it is ready; null if other code resumes it directly. */
export function queueAfter(trace: Trace, wait: WaitIndex): Queue | null {
  const kind = taskKinds[trace.tasks.kind[trace.waits.task[wait]]];
  const isResumedDirectly = holdsThread(trace, wait) || kind === 'generator' || trace.waits.reason[wait] === reasonCode.yield;
  return isResumedDirectly ? null : queueOfKind[kind];
}

/** All slices of a block have its queue. */
export function queueOf(trace: Trace, slice: SliceIndex): Queue {
  return queues[dispatchesOf(trace).queue[blockOf(trace, slice)]];
}

/**
 * The block with which the thread has last entered JavaScript: the script, or a callback of the event loop. The ticks and microtasks that
 * follow it belong to it. It is −1 if the trace does not have it.
 */
export function macrotaskOf(trace: Trace, slice: SliceIndex): SliceIndex {
  return dispatchesOf(trace).macrotask[blockOf(trace, slice)];
}

/** By block. O(blocks). */
const dispatchesOf = oncePerTrace((trace) => {
  const queue = new Uint8Array(trace.slices.count);
  const macrotask = new Int32Array(trace.slices.count);
  for (const blocks of blocksOf(trace)) {
    let currentQueue: Queue = 'unknown';
    let currentMacrotask = -1;
    for (const block of blocks) {
      const wait = waitBefore(trace, block);
      if (!holdsThread(trace, wait)) {
        currentQueue = queueOfNewBlock(trace, block, wait);
        if (!isJobQueue(currentQueue)) currentMacrotask = block;
      }
      queue[block] = queues.indexOf(currentQueue);
      macrotask[block] = currentMacrotask;
    }
  }
  // The loader runs such a module in a microtask, so it starts no macrotask.
  for (const block of moduleBlocksOf(trace).keys()) queue[block] = queues.indexOf('script');
  return { queue, macrotask };
});

function queueOfNewBlock({ tasks, slices, header }: Trace, block: SliceIndex, wait: WaitIndex): Queue {
  if (header.imported !== undefined) return 'unknown';
  const kind = tasks.kind[slices.task[block]];
  // All modules share the task of top-level code, so the wait of one may have ended with that of another.
  const isResumed = wait >= 0 || slices.previous[block] >= 0;
  if (isResumed || !functionCodes.has(kind)) return queueOfKind[taskKinds[kind]];
  // A function at the bottom of the stack was called by code that has no record.
  return kind === taskCode.root ? 'script' : 'unknown';
}

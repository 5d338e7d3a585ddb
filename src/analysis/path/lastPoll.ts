// Finds the last time at which a thread has certainly polled its sockets. An answer that it read later may have waited since then.

import { callbackCodes, reasonCode, taskCode, timerCodes } from '../../model/codes.ts';
import type { SliceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { blockOf, pointOfThread, waitBefore } from './blocks.ts';
import { wasIdle } from './idleTime.ts';

/** A shorter time between two blocks may be work of Node.js, such as garbage collection or a write, which grows with the work before it. */
const minIdleAfter = (blockNs: Nanoseconds): Nanoseconds => Math.max(50e6, blockNs / 10);
/** Between a callback and the microtask that has scheduled the next one. */
const maxMicrotasks = 100;

/** `sinceNs` if no poll is known after that. O(blocks after the result). */
export function lastPoll(trace: Trace, thread: ThreadIndex, sinceNs: Nanoseconds, untilNs: Nanoseconds): Nanoseconds {
  const { slices, waits } = trace;
  let pollNs = sinceNs;
  let [nextNs, isAsleep] = [untilNs, false];
  for (let block = pointOfThread(trace, thread, untilNs)?.block ?? -1; nextNs > pollNs; block = blockOf(trace, block, -1)) {
    const endNs = Math.max(sinceNs, block < 0 ? 0 : slices.endNs.at(block));
    const minIdleNs = minIdleAfter(block < 0 ? 0 : endNs - Math.max(sinceNs, slices.startNs.at(block)));
    if (!isAsleep && nextNs - endNs >= minIdleNs && wasIdle(trace, thread, endNs, nextNs)) return nextNs;
    if (block < 0) break;
    pollNs = Math.max(pollNs, pollBefore(trace, thread, block));
    nextNs = slices.startNs.at(block);
    isAsleep = waits.reason[waitBefore(trace, block)] === reasonCode['Atomics.wait'];
  }
  return pollNs;
}

/** A callback that was scheduled in its own phase of the event loop runs in a later turn. Returns that time; otherwise 0. */
function pollBefore(trace: Trace, thread: ThreadIndex, block: SliceIndex): Nanoseconds {
  const { slices, tasks } = trace;
  const phase = phaseOf(trace, block);
  if (phase < 0) return 0;
  // An interval runs once in a turn. A port or a socket delivers all that has queued up.
  if (slices.previous[block] >= 0) return phase === taskCode.timer ? slices.startNs.at(slices.previous[block]) : 0;
  const createdNs = tasks.createdNs.at(slices.task[block]);
  let creator = pointOfThread(trace, thread, createdNs)?.block ?? -1;
  for (let steps = 0; creator >= 0 && phaseOf(trace, creator) < 0 && steps < maxMicrotasks; steps++) creator = blockOf(trace, creator, -1);
  const before = creator < 0 ? -1 : phaseOf(trace, creator);
  // The poll is between the timers and the immediates.
  return before === phase || (before === taskCode.timer && phase === taskCode.immediate) ? createdNs : 0;
}

/** The kind of the block's callback; −1 for a microtask, and for the rest of a callback that has slept. */
function phaseOf(trace: Trace, block: SliceIndex): number {
  const kind = trace.tasks.kind[trace.slices.task[block]];
  if (!callbackCodes.has(kind)) return -1;
  if (trace.waits.reason[waitBefore(trace, block)] === reasonCode['Atomics.wait']) return -1;
  return timerCodes.has(kind) ? taskCode.timer : kind;
}

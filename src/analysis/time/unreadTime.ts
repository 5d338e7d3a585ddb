// Measures for how long a thread may have left an answer unread, because its event loop did not turn.

import { callbackCodes, reasonCode, taskCode } from '../../model/codes.ts';
import type { SliceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { blockOf, pointOfThread, waitBefore } from '../path/blocks.ts';

/** A callback with its microtasks that takes at least this long has held up the event loop. */
const minStallNs = 50e6;
/** After this much time without a stall, the event loop has turned. */
const turnNs = 50e6;
const sleepCodes: readonly number[] = [reasonCode['Atomics.wait'], reasonCode.debugger];

/** The length of the stalls just before `readNs`, after `sinceNs`. O(blocks of these stalls and of one turn). */
export function unreadTime(trace: Trace, thread: ThreadIndex, sinceNs: Nanoseconds, readNs: Nanoseconds): Nanoseconds {
  const { startNs, endNs } = trace.slices;
  let stalledNs = 0;
  for (let block = pointOfThread(trace, thread, readNs)?.block ?? -1; block >= 0; block = blockOf(trace, block, -1)) {
    const toNs = Math.min(readNs, endNs.at(block));
    if (toNs <= sinceNs || readNs - toNs - stalledNs >= turnNs) break;
    while (startNs.at(block) > sinceNs && continuesTurn(trace, block)) block = blockOf(trace, block, -1);
    const lengthNs = toNs - Math.max(sinceNs, startNs.at(block));
    if (lengthNs >= minStallNs) stalledNs += lengthNs;
  }
  return stalledNs;
}

/** Whether the thread went from the block before to this one without its event loop. */
function continuesTurn(trace: Trace, block: SliceIndex): boolean {
  const { slices, tasks, waits } = trace;
  const before = blockOf(trace, block, -1);
  if (before < 0) return false;
  if (sleepCodes.includes(waits.reason[waitBefore(trace, block)])) return true;
  const kind = tasks.kind[slices.task[block]];
  const isMicrotask = !callbackCodes.has(kind) || kind === taskCode.tick || kind === taskCode.microtask || kind === taskCode.promise;
  return isMicrotask && slices.startNs.at(block) - slices.endNs.at(before) < turnNs;
}

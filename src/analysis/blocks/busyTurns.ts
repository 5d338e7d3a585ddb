// Says from when a thread was too busy to take up the result that a callback has got.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SliceIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { pointOfTask, threadOfSlice } from './blocks.ts';

const turnsByThread = oncePerTrace((trace) => byThread(trace, observationsOf(trace, 'busyTurn')));
const dueByBlock = oncePerTrace(
  (trace) =>
    new Map(observationsOf(trace, 'timerOverdue').map(({ task, timeNs, dueNs }) => [pointOfTask(trace, task, timeNs)?.block, dueNs])),
);

/**
 * The last poll of the event loop that did not have the result, the end of the last idle time, or when an overdue timer was due. A
 * faster operation would have gained nothing after it. Undefined if the turn of the block has no record: it was short, it has not
 * ended, or the trace is older. O(log turns).
 */
export function unpolledFrom(trace: Trace, block: SliceIndex): Nanoseconds | undefined {
  const turns = turnsByThread(trace).get(threadOfSlice(trace, block)) ?? [];
  const atNs = trace.slices.startNs.at(block);
  const turn = turns[countBefore(turns.length, (at) => turns[at].timeNs <= atNs)];
  const dueNs = dueTimeOf(trace, block);
  return turn !== undefined && turn.startNs <= atNs ? Math.min(turn.unpolledNs, dueNs ?? Infinity) : dueNs;
}

/** Only for a timer that was late. */
export function dueTimeOf(trace: Trace, block: SliceIndex): Nanoseconds | undefined {
  return dueByBlock(trace).get(block);
}

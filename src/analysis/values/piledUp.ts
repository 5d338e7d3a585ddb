// Finds what has piled up in the heap of a run with `--deep`: the function that has allocated it, and the collection that grew most.

import type { Observation } from '../../model/facts/observations.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import { observationsOf } from '../observations.ts';
import type { ValueLog } from './valueLog.ts';

/** Less may be a cache, or the work in progress. */
const minGrowthBytes = 16e6;
const minEntries = 100;

/** The largest reading of the function whose live bytes have grown most, over several readings. */
export function findPile(trace: Trace, thread?: ThreadIndex): Observation<'liveAllocation'> | undefined {
  const all = observationsOf(trace, 'liveAllocation').filter(({ task }) => thread === undefined || trace.tasks.thread[task] === thread);
  const byFunction = Map.groupBy(all, ({ task, file, line }) => `${trace.tasks.thread[task]} ${line} ${file}`);
  const grown = [...byFunction.values()].flatMap((readings) => readings.filter(({ bytes }) => bytes - readings[0].bytes >= minGrowthBytes));
  return grown.sort((a, b) => b.bytes - a.bytes)[0];
}

/** The receiver of the insertion into the largest array, map or set of a thread. O(values). */
export function findLargestCollection(log: ValueLog, thread: ThreadIndex): { readonly row: ValueIndex; readonly size: number } | undefined {
  let largest = { row: -1, size: minEntries };
  for (const change of log.rowsOfThread(thread)) {
    const { method, receiver } = log.spotOf(change);
    if (!log.hasValue(change) || !/^(?:push|unshift|add|set)$/.test(method)) continue;
    const row = log.operandAt(change, receiver);
    const size = row < 0 ? 0 : Number(/^(?:Array|Map|Set)\((\d+)\)/.exec(log.previewOf(row))?.[1]);
    if (size > largest.size) largest = { row, size };
  }
  return largest.row < 0 ? undefined : largest;
}

// Finds the statement of the user's code that is behind an event or a callback.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { EventIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { actorOf } from '../blocks/blocks.ts';
import type { ValueLog } from './valueLog.ts';

const maxDepth = 200;
/** A package passes a callback through a few tasks of its own. */
const maxTaskHops = 24;

/** The last row of the statement of the user's code during which an event has happened; −1 if none was running. */
export function rowDuring(log: ValueLog, event: EventIndex): ValueIndex {
  const { rows, frames, trace } = log;
  if (event < 0) return -1;
  let row = log.rowBefore(event);
  const hasLeft = (): boolean => log.spotOf(row).role === 'exit' || log.spotOf(row).use === 'awaited';
  for (let depth = 0; row >= 0 && depth < maxDepth && hasLeft(); depth++) {
    const caller = frames.calledAt[rows.frame[row]];
    row = caller >= 0 && (log.next[caller] < 0 || log.next[caller] > row) ? caller : -1;
  }
  const isRunning = row >= 0 && rows.slice[row] >= 0 && !(trace.slices.endNs.at(rows.slice[row]) < trace.events.timeNs.at(event));
  return isRunning && (rows.task[row] === actorOf(trace, event) || rows.nextEvent[log.next[row]] > event) ? row : -1;
}

/** As {@link rowDuring}, or else the statement that has started the one-time callbacks in which the event has happened. */
export function rowBehind(log: ValueLog, event: EventIndex): ValueIndex {
  const row = rowDuring(log, event);
  return row >= 0 || event < 0 ? row : rowThatScheduled(log, actorOf(log.trace, event));
}

/** The last row of a task up to a time; −1 if it has none nearby. */
export function rowOfTaskAt(log: ValueLog, task: TaskIndex, atNs: Nanoseconds): ValueIndex {
  const { rows, trace } = log;
  const own = log.rowsOfThread(trace.tasks.thread[task]);
  const end = countBefore(own.length, (each) => rows.timeNs.at(own[each]) <= atNs);
  return (
    own.subarray(Math.max(0, end - maxDepth), end).findLast((each) => rows.task[each] === task && log.shapeOf(each) !== 'missed') ?? -1
  );
}

/** The statement that has created a one-time callback, also through those of a package; −1 if there is none. */
export function rowThatScheduled(log: ValueLog, callback: TaskIndex): ValueIndex {
  const { tasks, slices } = log.trace;
  for (let task = callback, hops = 0; task >= 0 && hops < maxTaskHops; task = tasks.parent[task], hops++) {
    if (slices.previous[tasks.lastSlice[task]] >= 0) break;
    // A reaction has no event of its creation.
    const isReaction = tasks.createEvent[task] < 0 && tasks.parent[task] >= 0;
    const row = isReaction ? rowOfTaskAt(log, tasks.parent[task], tasks.createdNs.at(task)) : rowDuring(log, tasks.createEvent[task]);
    const running = row >= 0 && log.spotOf(row).role === 'exit' ? log.frames.calledAt[log.rows.frame[row]] : row;
    if (running >= 0) return running;
  }
  return -1;
}

// Finds the times in which a debugger held at least one thread, and no other thread ran on.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Standstill } from '../../model/trace/standstills.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';

/** By thread, in order of time. */
export type PausesByThread = readonly (readonly TimeRange[])[];

/**
 * Between two moments at which a thread stops or continues, the program stands still from the last time that an unpaused thread ran. The
 * idle time before that stays, because that thread has really waited for it. O((slices + pauses) log pauses).
 */
export function findStandstills(trace: Trace, pauses: PausesByThread): readonly Standstill[] {
  const changes = pauses.flat().flatMap(({ fromNs, toNs }) => [[fromNs, 1] as const, [toNs, -1] as const]);
  changes.sort(([a], [b]) => a - b);
  const edges = changes.map(([atNs]) => atNs);
  const ranUntilNs = lastWorkBefore(trace, pauses, edges);
  const found: Standstill[] = [];
  let [paused, removedNs] = [0, 0];
  for (let at = 1; at < edges.length; at++) {
    paused += changes[at - 1][1];
    const [fromNs, toNs] = [Math.max(edges[at - 1], ranUntilNs[at]), edges[at]];
    if (paused <= 0 || fromNs >= toNs) continue;
    const continued = found.at(-1)?.clockToNs === fromNs ? found.pop() : undefined;
    found.push({ atNs: fromNs - removedNs, clockFromNs: fromNs, ...continued, clockToNs: toNs });
    removedNs += toNs - fromNs;
  }
  return found;
}

/** For each edge: the latest end of the work that started before it. Code that the debugger evaluates is no work. */
function lastWorkBefore({ slices, tasks, threads }: Trace, pauses: PausesByThread, edges: readonly Nanoseconds[]): Float64Array {
  const untilNs = new Float64Array(edges.length + 1);
  const add = (thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): void => {
    const own = pauses[thread];
    const pause = own[countBefore(own.length, (at) => own[at].fromNs <= fromNs) - 1];
    if (pause !== undefined && toNs <= pause.toNs) return;
    const next = countBefore(edges.length, (at) => edges[at] <= fromNs);
    if (toNs > untilNs[next]) untilNs[next] = toNs;
  };
  for (let slice = 0; slice < slices.count; slice++)
    if (slices.depth[slice] === 0) add(tasks.thread[slices.task[slice]], slices.startNs.at(slice), slices.endNs.at(slice));
  // A thread may have run where it has no records.
  for (const [thread, { gaps, unrecordedWork, endNs }] of threads.entries())
    for (const { fromNs, toNs } of [...gaps, ...unrecordedWork]) if (threads.length > 1) add(thread, fromNs, endNs < toNs ? endNs : toNs);
  for (let at = 1; at < untilNs.length; at++) untilNs[at] = Math.max(untilNs[at], untilNs[at - 1]);
  return untilNs;
}

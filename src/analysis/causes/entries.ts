// Entries: the moments at which a thread starts or resumes own code, which is the user's code outside the files of `skipFiles`.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SliceIndex, SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource } from '../../model/userCode.ts';
import { blockOf, type Point, pointOfTask, threadOfSlice, waitBefore } from '../blocks/blocks.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface Entry extends Point {
  /** The function that starts, or the `await` or `yield` at which it resumes. */
  readonly source: SourceIndex;
  /** −1 for a synchronous handler, which has no task. */
  readonly task: TaskIndex;
}

export function isOwnSource(trace: Trace, source: SourceIndex): boolean {
  return isUserSource(trace, source) && !trace.sources.facts[source].isSkipped;
}

/** By thread, in order of time. An async call within own code is no entry. O(slices log slices). */
const entriesOf: (trace: Trace) => readonly (readonly Entry[])[] = oncePerTrace((trace) => {
  const { slices, tasks } = trace;
  const entries = trace.threads.map((): Entry[] => []);
  /** By thread: the depth of the entry that is running. */
  const ownDepths = trace.threads.map(() => Infinity);
  for (let slice = 0; slice < slices.count; slice++) {
    const thread = threadOfSlice(trace, slice);
    if (slices.depth[slice] > ownDepths[thread]) continue;
    const source = sourceAtStart(trace, slice);
    const isOwn = isOwnSource(trace, source);
    ownDepths[thread] = isOwn ? slices.depth[slice] : Infinity;
    if (isOwn) entries[thread].push({ block: blockOf(trace, slice), atNs: slices.startNs.at(slice), source, task: slices.task[slice] });
  }
  for (const { task, timeNs, source } of observationsOf(trace, 'handlerCalled')) {
    const point = pointOfTask(trace, task, timeNs);
    if (point !== null && isOwnSource(trace, source)) entries[tasks.thread[task]].push({ ...point, source, task: -1 });
  }
  return entries.map((ofThread) => ofThread.sort((a, b) => a.block - b.block || a.atNs - b.atNs));
});

function sourceAtStart(trace: Trace, slice: SliceIndex): SourceIndex {
  return trace.waits.source[waitBefore(trace, slice)] || trace.tasks.source[trace.slices.task[slice]];
}

/** Adjacent blocks can share a time. */
export function isAtOrBefore(a: Point, b: Point): boolean {
  return a.block === b.block ? a.atNs <= b.atNs : a.block < b.block;
}

export function lastEntryBy(trace: Trace, point: Point): Entry | undefined {
  const entries = entriesOf(trace)[threadOfSlice(trace, point.block)];
  return entries[countBefore(entries.length, (at) => isAtOrBefore(entries[at], point)) - 1];
}

export function entriesFrom(trace: Trace, point: Point, count: number): readonly Entry[] {
  const entries = entriesOf(trace)[threadOfSlice(trace, point.block)];
  const first = countBefore(entries.length, (at) => !isAtOrBefore(point, entries[at]));
  return entries.slice(first, first + count);
}

// Finds the code that a thread ran in a time range, and for which request or test.

import { functionCodes, taskCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SliceIndex, SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { sleeperIn } from '../account/atomicsTime.ts';
import { remoteOwnerAt } from '../attribution/remoteOwners.ts';
import { blockOf, nextInBlock, pointOfThread } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Blocker, blockingFunction } from '../stalls/blockingFunction.ts';
import { busiestFunctionIn } from '../time/computedFunctions.ts';
import { type LongCallback, longCallbackIn } from '../time/longCallbacks.ts';
import { packageIn } from '../time/sampledPackages.ts';

/** By task: see {@link namingTaskOf}. */
export const namingTasksOf: (trace: Trace) => Int32Array = oncePerTrace(({ tasks }) => {
  // First the task of the user that has started each, or −1. The chain ends at a callback of I/O, which may serve anybody.
  const found = new Int32Array(tasks.count);
  for (let task = 0; task < tasks.count; task++) {
    const isContinuation = tasks.kind[task] !== taskCode.io && tasks.parent[task] >= 0 && tasks.parent[task] < task;
    found[task] = tasks.source[task] !== 0 ? task : isContinuation ? found[tasks.parent[task]] : -1;
  }
  for (let task = 0; task < tasks.count; task++) if (found[task] < 0 || !functionCodes.has(tasks.kind[found[task]])) found[task] = task;
  return found;
});

/** The task after which the code of a task is named, if a library has gone on with its work; otherwise the task itself. */
export function namingTaskOf(trace: Trace, task: TaskIndex): TaskIndex {
  return namingTasksOf(trace)[task] ?? task;
}

/** The time of one function, without that of the calls in it that have slices. */
export interface CodeTime {
  ns: Nanoseconds;
  /** Its longest slice, and the time of that. */
  slice: SliceIndex;
  sliceNs: Nanoseconds;
}

/** By function, the longest first. `blocks` are of one thread. O(slices). */
export function timeByCode(trace: Trace, blocks: Iterable<SliceIndex>, fromNs: Nanoseconds, toNs: Nanoseconds): readonly CodeTime[] {
  const { slices, tasks } = trace;
  const sums = new Map<number, CodeTime>();
  const stack: CodeTime[] = [];
  for (const block of blocks)
    for (let slice = block; slice >= 0 && slices.startNs.at(slice) < toNs; slice = nextInBlock(trace, slice)) {
      const ns = Math.max(0, Math.min(toNs, slices.endNs.at(slice)) - Math.max(fromNs, slices.startNs.at(slice)));
      const sum = entryOf(sums, tasks.source[namingTaskOf(trace, slices.task[slice])], () => ({ ns: 0, slice, sliceNs: 0 }));
      const depth = slices.depth[slice];
      stack[depth] = sum;
      sum.ns += ns;
      if (depth > 0 && stack[depth - 1] !== undefined) stack[depth - 1].ns -= ns;
      if (ns > sum.sliceNs) Object.assign(sum, { slice, sliceNs: ns });
    }
  return [...sums.values()].filter(({ ns }) => ns > 0).sort((a, b) => b.ns - a.ns);
}

export interface BusyCode {
  /** Empty for code that no function of the user is known to have started. */
  readonly name: string;
  readonly location: SourceLocation | null;
}

/** A description looks at so many of the last blocks. */
const maxBlocks = 20_000;

interface BusiestCode extends BusyCode {
  /** The request or test of its longest slice; −1 if unknown. */
  readonly span: SpanIndex;
}

/** The function that ran longest; null if nothing ran. */
export function busiestCode(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): BusiestCode | null {
  const { startNs, endNs } = trace.slices;
  const blocks: SliceIndex[] = [];
  let block = pointOfThread(trace, thread, toNs)?.block ?? -1;
  for (; block >= 0 && endNs.at(block) > fromNs && blocks.length < maxBlocks; block = blockOf(trace, block, -1)) blocks.push(block);
  const slice = timeByCode(trace, blocks, fromNs, toNs).at(0)?.slice;
  if (slice === undefined) return null;

  const sinceNs = Math.max(fromNs, startNs.at(slice));
  const untilNs = Math.min(toNs, endNs.at(slice));
  return { ...codeOfSlice(trace, slice, sinceNs, untilNs), span: activityOfSlice(trace, slice, sinceNs, untilNs) };
}

/** The request or test for which a slice ran in a time range; −1 if unknown. */
export function activityOfSlice(trace: Trace, slice: SliceIndex, fromNs: Nanoseconds, toNs: Nanoseconds): SpanIndex {
  return remoteOwnerAt(trace, trace.slices.task[slice], (fromNs + toNs) / 2)?.span ?? -1;
}

function codeOfSlice(trace: Trace, slice: SliceIndex, fromNs: Nanoseconds, toNs: Nanoseconds): BusyCode {
  const { slices, tasks, strings } = trace;
  const task = namingTaskOf(trace, slices.task[slice]);
  const inner = synchronousCodeIn(trace, tasks.thread[task], { fromNs, toNs }, slice);
  return {
    name: inner?.name ?? (tasks.source[task] === 0 ? '' : strings[tasks.name[task]]),
    location: inner?.location ?? sourceLocation(trace, tasks.source[task]),
  };
}

/**
 * The synchronous function or the package that has kept a thread busy. They have no slices, so they are known only if samples, a stall or a
 * long callback cover the time.
 * @param slice - the one that ran; −1 if unknown
 */
export function synchronousCodeIn(trace: Trace, thread: ThreadIndex, { fromNs, toNs }: TimeRange, slice: SliceIndex): Blocker | undefined {
  const { startNs, endNs } = trace.slices;
  const sampled = busiestFunctionIn(trace, thread, fromNs, toNs);
  if (sampled !== null && sampled.owner !== 'engine' && 2 * sampled.ns > toNs - fromNs) {
    const isWithoutUser = sampled.owner !== 'user' && sampled.under === null;
    const name = isWithoutUser ? packageIn(trace, { thread, fromNs, toNs }) : undefined;
    return name === undefined ? sampled : { name, location: null, isPackage: true };
  }
  return (
    blockingFunction(trace, thread, fromNs, toNs) ??
    (slice < 0 ? undefined : blockingFunction(trace, thread, startNs.at(slice), endNs.at(slice))) ??
    longCallbackIn(trace, thread, fromNs, toNs) ??
    sleepingCode(trace, thread, fromNs, toNs)
  );
}

/** The function whose call of `Atomics.wait` has taken most of a time, with the line of that call. */
export function sleepingCode(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): LongCallback | undefined {
  const { waits, tasks, strings } = trace;
  const wait = sleeperIn(trace, thread, fromNs, toNs);
  return wait < 0 ? undefined : { name: strings[tasks.name[waits.task[wait]]], location: sourceLocation(trace, waits.source[wait]) };
}

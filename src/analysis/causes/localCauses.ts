// Follows the causes of a moment back through the blocks of its own thread.

import type { ResourceKind } from '../../model/kinds/resourceKinds.ts';
import type { SliceIndex } from '../../model/trace/indexes.ts';
import { resourceOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { type Point, threadOfSlice } from '../blocks/blocks.ts';
import { decidingHop } from './hops.ts';

/** These only continue the work on a stream. */
const continuations: readonly ResourceKind[] = ['end of stream', 'zlib', 'other', 'scope'];

/** The block of `start`, and then those that led to it. Ends at the first callback of I/O. O(maxBlocks × log slices). */
export function* localCauses(trace: Trace, start: Point | null, maxBlocks: number): Generator<SliceIndex, void> {
  let point: Point | null | undefined = start;
  for (let count = 0; point && count < maxBlocks && threadOfSlice(trace, point.block) === threadOfSlice(trace, start!.block); count++) {
    yield point.block;
    const task: number = trace.slices.task[point.block];
    if (taskKinds[trace.tasks.kind[task]] === 'io' && !continuations.includes(resourceOf(trace, task))) return;
    point = decidingHop(trace, point);
  }
}

export function isTimerBlock({ tasks, slices }: Trace, block: SliceIndex): boolean {
  return taskKinds[tasks.kind[slices.task[block]]] === 'timer';
}

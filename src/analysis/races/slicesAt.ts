// Finds the slices that were running at given moments.

import type { SliceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';

export interface Moment {
  readonly thread: ThreadIndex;
  readonly timeNs: number;
}

/** For each moment the innermost slice; −1 if there is none. O(slices + moments × log moments). */
export function slicesAt({ slices, tasks, threads }: Trace, moments: readonly Moment[]): readonly SliceIndex[] {
  const found = moments.map(() => -1);
  const sweeps = threads.map(() => ({ stack: [] as SliceIndex[], pending: [] as number[] }));
  const latestFirst = moments.map((_, at) => at).sort((a, b) => moments[b].timeNs - moments[a].timeNs);
  for (const at of latestFirst) sweeps[moments[at].thread]?.pending.push(at);
  const answerBefore = ({ stack, pending }: (typeof sweeps)[number], timeNs: number): void => {
    while (pending.length > 0 && moments[pending[pending.length - 1]].timeNs < timeNs) {
      const at = pending.pop()!;
      while (stack.length > 0 && slices.endNs.at(stack[stack.length - 1]) < moments[at].timeNs) stack.pop();
      found[at] = stack.at(-1) ?? -1;
    }
  };
  for (let slice = 0; slice < slices.count && moments.length > 0; slice++) {
    const sweep = sweeps[tasks.thread[slices.task[slice]]];
    if (sweep === undefined || sweep.pending.length === 0) continue;
    answerBefore(sweep, slices.startNs.at(slice));
    while (sweep.stack.length > slices.depth[slice]) sweep.stack.pop();
    sweep.stack.push(slice);
  }
  for (const sweep of sweeps) answerBefore(sweep, Number.POSITIVE_INFINITY);
  return found;
}

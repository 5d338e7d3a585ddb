// Reads the recorded pairs of accesses to shared state, with the write that came between them.

import type { AccessKind } from '../../model/kinds/accessKinds.ts';
import type { SliceIndex, SourceIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

interface Access {
  readonly source: SourceIndex;
  readonly timeNs: number;
}

interface TaskAccess extends Access {
  readonly task: TaskIndex;
}

export interface AccessPair {
  readonly kind: AccessKind;
  readonly thread: ThreadIndex;
  readonly first: Access;
  readonly second: TaskAccess;
  readonly other: Access | undefined;
}

export interface Conflict extends AccessPair {
  readonly other: TaskAccess;
}

interface Moment {
  readonly thread: ThreadIndex;
  readonly timeNs: number;
}

export const accessPairsOf: (trace: Trace) => readonly AccessPair[] = oncePerTrace((trace) =>
  observationsOf(trace, 'secondAccess').map(({ access, source, task, timeNs, firstSource, firstNs, otherSource, otherNs }) => ({
    kind: access,
    thread: trace.tasks.thread[task],
    first: { source: firstSource, timeNs: firstNs },
    second: { source, task, timeNs },
    other: otherNs === 0 ? undefined : { source: otherSource, timeNs: otherNs },
  })),
);

/** The pairs with a write of the same thread between them, if its task is known. */
export const conflictsOf: (trace: Trace) => readonly Conflict[] = oncePerTrace((trace) => {
  const pairs = accessPairsOf(trace).flatMap(({ other, ...pair }) => (other ? [{ ...pair, other }] : []));
  const slices = slicesAt(
    trace,
    pairs.map(({ thread, other }) => ({ thread, timeNs: other.timeNs })),
  );
  return pairs.flatMap((pair, at) => (slices[at] < 0 ? [] : [{ ...pair, other: { ...pair.other, task: trace.slices.task[slices[at]] } }]));
});

/** For each moment the innermost slice; −1 if there is none. O(slices + moments × log moments). */
function slicesAt({ slices, tasks, threads }: Trace, moments: readonly Moment[]): readonly SliceIndex[] {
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

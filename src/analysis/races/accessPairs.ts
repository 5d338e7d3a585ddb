// Reads the recorded pairs of accesses to shared state, with the write that came between them.

import type { AccessKind } from '../../model/kinds/accessKinds.ts';
import type { SourceIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { slicesAt } from './slicesAt.ts';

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

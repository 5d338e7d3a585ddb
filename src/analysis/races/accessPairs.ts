// Reads the recorded pairs of accesses to shared state, with the write that came between them.

import type { SourceIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { type AccessKind, accessKinds } from '../../model/kinds/accessKinds.ts';
import { observationKinds } from '../../model/kinds/observationKinds.ts';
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

export const accessPairsOf: (trace: Trace) => readonly AccessPair[] = oncePerTrace((trace) => {
  const { observations: rows, tasks } = trace;
  const pairs: AccessPair[] = [];
  const earlierByThread = new Map<ThreadIndex, Access[]>();
  for (const row of observationsOf(trace, 'firstAccess', 'otherWrite', 'secondAccess')) {
    const [role, task, source] = [observationKinds[rows.kind[row]], rows.task[row], rows.source[row]];
    const thread = tasks.thread[task];
    if (role === 'firstAccess') earlierByThread.set(thread, []);
    if (role !== 'secondAccess') {
      earlierByThread.get(thread)?.push({ source, timeNs: rows.object[row] * 2 ** 32 + rows.value[row] });
      continue;
    }
    const [first, other] = earlierByThread.get(thread) ?? [];
    const kind = accessKinds[rows.value[row]];
    earlierByThread.delete(thread);
    if (first && kind) pairs.push({ kind, thread, first, other, second: { source, task, timeNs: rows.timeNs.at(row) } });
  }
  return pairs;
});

/** The pairs with a write of the same thread between them, if its task is known. */
export const conflictsOf: (trace: Trace) => readonly Conflict[] = oncePerTrace((trace) => {
  const pairs = accessPairsOf(trace).flatMap(({ other, ...pair }) => (other ? [{ ...pair, other }] : []));
  const slices = slicesAt(
    trace,
    pairs.map(({ thread, other }) => ({ thread, timeNs: other.timeNs })),
  );
  return pairs.flatMap((pair, at) => (slices[at] < 0 ? [] : [{ ...pair, other: { ...pair.other, task: trace.slices.task[slices[at]] } }]));
});

// Reads the recorded pairs of accesses to shared state, with the write that came between them.

import { indexes, orderByTime } from '../../model/columns/orderByTime.ts';
import { groupRows } from '../../model/columns/selectRows.ts';
import type { Observation } from '../../model/facts/observations.ts';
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

type Row = Observation<'secondAccess'>;

/** The moments of one thread, while its slices are visited. */
interface Sweep {
  readonly stack: SliceIndex[];
  /** Positions of rows, by the time of their other write. */
  readonly moments: Uint32Array;
  next: number;
}

export function accessPairOf(trace: Trace, row: Row): AccessPair {
  return pairOf(trace, row, row.otherNs === 0 ? undefined : { source: row.otherSource, timeNs: row.otherNs });
}

/** The pairs with a write of the same thread between them, if its task is known. Creates one at a time: there can be a million. */
export function* conflictsOf(trace: Trace, ...kinds: readonly AccessKind[]): Generator<Conflict, void> {
  const { rows, slices } = otherWritesOf(trace);
  for (let at = 0; at < rows.length; at++) {
    const row = rows[at];
    if (slices[at] >= 0 && kinds.includes(row.access))
      yield pairOf(trace, row, { source: row.otherSource, timeNs: row.otherNs, task: trace.slices.task[slices[at]] });
  }
}

function pairOf<Other>({ tasks }: Trace, row: Row, other: Other): Omit<AccessPair, 'other'> & { readonly other: Other } {
  const { access, source, task, timeNs, firstSource, firstNs } = row;
  return {
    kind: access,
    thread: tasks.thread[task],
    first: { source: firstSource, timeNs: firstNs },
    second: { source, task, timeNs },
    other,
  };
}

const otherWritesOf = oncePerTrace((trace) => {
  const rows = observationsOf(trace, 'secondAccess').filter(({ otherNs }) => otherNs !== 0);
  return { rows, slices: slicesOfOtherWrites(trace, rows) };
});

/** For each row the innermost slice at its other write; −1 if there is none. O(slices + rows). */
function slicesOfOtherWrites({ slices, tasks }: Trace, rows: readonly Row[]): Int32Array {
  const found = new Int32Array(rows.length).fill(-1);
  const inOrder = orderByTime({ at: (at) => rows[at].otherNs }, indexes(0, rows.length));
  const sweeps: Sweep[] = [];
  for (const [thread, moments] of groupRows(inOrder, (at) => tasks.thread[rows[at].task])) sweeps[thread] = { stack: [], moments, next: 0 };
  const answerBefore = (sweep: Sweep, timeNs: number): void => {
    const { stack, moments } = sweep;
    while (sweep.next < moments.length && rows[moments[sweep.next]].otherNs < timeNs) {
      const at = moments[sweep.next++];
      while (stack.length > 0 && slices.endNs.at(stack[stack.length - 1]) < rows[at].otherNs) stack.pop();
      found[at] = stack.at(-1) ?? -1;
    }
  };
  for (let slice = 0; slice < slices.count && rows.length > 0; slice++) {
    const sweep = sweeps[tasks.thread[slices.task[slice]]];
    if (sweep === undefined || sweep.next === sweep.moments.length) continue;
    answerBefore(sweep, slices.startNs.at(slice));
    while (sweep.stack.length > slices.depth[slice]) sweep.stack.pop();
    sweep.stack.push(slice);
  }
  for (const sweep of Object.values(sweeps)) answerBefore(sweep, Number.POSITIVE_INFINITY);
  return found;
}

// Follows the read of an element of shared memory to the write of another thread, or through another view.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import { entryOf } from '../../../model/entryOf.ts';
import { isAccess } from '../../../model/kinds/memorySteps.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { isWrite } from '../../memory/findConflicts.ts';
import { type MemoryOperation, type ProcessMemory, sharedMemoryOf } from '../../memory/sharedMemory.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import type { Change, Place } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { writersOf } from '../../values/writers.ts';
import type { Slicer } from './slicer.ts';

interface View {
  readonly view: MemoryOperation;
  /** All steps on the same memory. */
  readonly steps: readonly MemoryOperation[];
  readonly ranges: ProcessMemory['ranges'];
  /** By key. */
  readonly cells: Map<string, Cell>;
}

interface Cell {
  /** The assignments with values, in order of time, by view. */
  readonly assigned: readonly { readonly place: Place; readonly changes: readonly Change[] }[];
  /** All writes of its bytes, in order of time. */
  readonly writes: readonly MemoryOperation[];
}

/** By object. */
const viewsOf = oncePerTrace((trace) => {
  const views = new Map<number, View>();
  for (const { steps: all, ranges, originOf } of sharedMemoryOf(trace))
    for (const [origin, steps] of Map.groupBy(all, originOf))
      for (const view of steps) if (origin && view.step === 'view') views.set(view.subject, { view, steps, ranges, cells: new Map() });
  return views;
});

function findCell(log: ValueLog, { view, steps, ranges }: View, index: number): Cell {
  const start = view.offset + index * view.bytes;
  const overlaps = ({
    offset,
    bytes,
    stride = 0,
    count = 1,
  }: {
    offset: number;
    bytes: number;
    stride?: number;
    count?: number;
  }): boolean => {
    const nearest = Math.min(count - 1, Math.floor((start + view.bytes - 1 - offset) / (stride || 1)));
    return nearest >= 0 && offset + nearest * stride + bytes > start;
  };
  const places = steps
    .filter(({ step, bytes }) => step === 'view' && bytes === view.bytes)
    .map(({ subject, offset }) => ({ owner: subject, key: `.${(start - offset) / view.bytes}` }));
  const writes = steps.filter((each) => isAccess(each) && isWrite(each) && (overlaps(each) || ranges.get(each.ticket)?.some(overlaps)));
  return {
    assigned: places.map((place) => ({ place, changes: writersOf(log).changesAt(place) })),
    writes: writes.sort((a, b) => a.timeNs - b.timeNs),
  };
}

/** Threads write at the same time, so the writer is only presumed. @returns false if the place's own view has the answer */
export function followSharedCell(log: ValueLog, row: ValueIndex, { owner, key }: Place, slicer: Slicer): boolean {
  const view = viewsOf(log.trace).get(owner);
  if (view === undefined || !/^\.\d+$/.test(key)) return false;
  const { assigned, writes } = entryOf(view.cells, key, () => findCell(log, view, Number(key.slice(1))));
  const timeOf = (each: ValueIndex): number => log.rows.timeNs.at(each);
  const isEarlier = (each: ValueIndex): boolean => (log.threadOf(each) === log.threadOf(row) ? each < row : timeOf(each) <= timeOf(row));
  const [equal] = assigned
    .map(({ place, changes }) => ({ place, change: changes[countBefore(changes.length, (at) => isEarlier(changes[at].row)) - 1] }))
    .filter(({ change }) => change !== undefined && log.isSame(change.value, row))
    .sort((a, b) => timeOf(b.change.row) - timeOf(a.change.row));
  if (equal?.place.owner === owner) return false;
  if (equal !== undefined) {
    slicer.step({ type: 'sharedWrite', kind: 'write', from: equal.change.row, to: row, change: equal.change });
    slicer.depend(equal.change.value, 'data');
    return true;
  }
  const last = writes[countBefore(writes.length, (at) => writes[at].timeNs <= timeOf(row)) - 1];
  if (last !== undefined) slicer.step({ type: 'sharedBytes', kind: 'unknown', from: row, to: row, write: last });
  return last !== undefined;
}

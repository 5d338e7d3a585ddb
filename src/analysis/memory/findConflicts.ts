// Finds the accesses of one buffer that have bytes in common, and no order.
//
// The starts and ends of all accesses divide the buffer into cells. For each thread and kind of access, a shadow has the last one of each
// cell. If that precedes a new access, so do all earlier ones.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { type Ordered, precedes } from './orderSteps.ts';
import type { MemoryOperation, ProcessMemory } from './sharedMemory.ts';

export interface Conflict {
  readonly first: Ordered;
  readonly second: Ordered;
  /** The first byte that both use. */
  readonly offset: number;
}

/** Each takes 16 bytes. */
const maxRuns = 4e6;
/** Each takes 4 bytes. */
const maxShadowCells = 32e6;
/** About a second. */
const maxVisits = 3e8;

export const isWrite = ({ step }: MemoryOperation): boolean => !step.endsWith('read');
export const isAtomic = ({ step }: MemoryOperation): boolean => step.includes('atomic');

function canConflict(a: Ordered, b: Ordered): boolean {
  // Atomic operations are aligned, so two of one size that overlap have the same bytes.
  const areSynchronized = isAtomic(a.step) && isAtomic(b.step) && a.step.bytes === b.step.bytes;
  return a.thread !== b.thread && (isWrite(a.step) || isWrite(b.step)) && !areSynchronized;
}

/** `work` is shared by all buffers. @returns false if a limit has ended the search */
export function findConflicts(
  accesses: readonly Ordered[],
  ranges: ProcessMemory['ranges'],
  work: { visits: number },
  report: (conflict: Conflict) => void,
): boolean {
  const bounds = boundsOf(accesses, ranges);
  if (bounds === null) return false;
  const cellAt = (offset: number): number => countBefore(bounds.length, (at) => bounds[at] < offset);
  const shadows = new Map<string, { readonly example: Ordered; readonly last: Int32Array }>();
  // By access: the last one with which it was compared.
  const compared = new Int32Array(accesses.length).fill(-1);
  for (const [index, second] of accesses.entries()) {
    if (shadows.size * bounds.length > maxShadowCells || work.visits > maxVisits) return false;
    const own = entryOf(shadows, `${second.thread} ${second.step.step} ${isAtomic(second.step) ? second.step.bytes : ''}`, () => ({
      example: second,
      last: new Int32Array(bounds.length).fill(-1),
    }));
    const rivals = [...shadows.values()].filter(({ example }) => canConflict(example, second));
    visitRuns(second.step, ranges, (start, end) => {
      const [from, to] = [cellAt(start), cellAt(end)];
      work.visits += (to - from) * (rivals.length + 1);
      own.last.fill(index, from, to);
      for (const { last } of rivals)
        for (let cell = from; cell < to; cell++) {
          if (last[cell] < 0 || compared[last[cell]] === index) continue;
          compared[last[cell]] = index;
          const first = accesses[last[cell]];
          if (!precedes(first, second) && !precedes(second, first)) report({ first, second, offset: bounds[cell] });
        }
    });
  }
  return true;
}

function visitRuns(step: MemoryOperation, ranges: ProcessMemory['ranges'], visit: (start: number, end: number) => void): void {
  visit(step.offset, step.offset + step.bytes);
  for (const { offset, bytes, stride, count } of ranges.get(step.ticket) ?? [])
    for (let at = 0; at < count; at++) visit(offset + at * stride, offset + at * stride + bytes);
}

/** In ascending order; null if they are too many. */
function boundsOf(accesses: readonly Ordered[], ranges: ProcessMemory['ranges']): Float64Array | null {
  const runs = accesses.flatMap(({ step }) => ranges.get(step.ticket) ?? []).reduce((sum, { count }) => sum + count, accesses.length);
  if (runs > maxRuns) return null;
  const all = new Float64Array(2 * runs);
  let length = 0;
  for (const { step } of accesses)
    visitRuns(step, ranges, (start, end) => {
      all[length++] = start;
      all[length++] = end;
    });
  return all.sort().filter((each, at) => each !== all[at - 1]);
}

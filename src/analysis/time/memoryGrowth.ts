// Finds the threads whose heap, or whose memory outside the heap, has kept growing.
//
// Garbage makes a size rise and fall, so this compares floors: the lowest size in each quarter of the thread's time.

import { spanCode } from '../../model/codes.ts';
import type { CounterSeries } from '../../model/trace/counters.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { counterKinds } from '../../model/vocabulary.ts';
import { byThread, observationsOf } from '../observations.ts';

export interface MemoryGrowth {
  readonly kind: 'heap' | 'external';
  readonly thread: ThreadIndex;
  /** At the end of the time, in which it has grown from `fromBytes`. */
  readonly toBytes: number;
  readonly fromBytes: number;
  readonly ns: Nanoseconds;
}

interface Size {
  readonly timeNs: Nanoseconds;
  readonly bytes: number;
}

interface Period {
  readonly fromNs: Nanoseconds;
  readonly ns: Nanoseconds;
}

/** V8 lets about this much garbage pile up before it collects it. */
const minGrowthBytes = 64 * 2 ** 20;
/** A shorter growth may be the start of the program, or a single large read. */
const minGrowthNs = 1e9;
const parts = 4;
/** Each floor of the heap must add this share of the whole growth. After a load or a warm-up, the floors hardly rise. */
const minShareOfPart = 0.1;

/** The largest growth comes first. */
export function findMemoryGrowth(trace: Trace): readonly MemoryGrowth[] {
  const heaps = trace.counters.series.filter(({ kind, thread }) => counterKinds[kind] === 'heap' && thread >= 0);
  const external = [...byThread(trace, observationsOf(trace, 'externalMemory'))];
  return [
    ...heaps.map((series) => heapGrowthOf(trace, series)),
    ...external.map(([thread, sizes]) => externalGrowthOf(trace, thread, sizes)),
  ]
    .filter((growth) => growth !== null)
    .filter(({ ns }) => ns >= minGrowthNs)
    .sort((a, b) => b.toBytes - b.fromBytes - (a.toBytes - a.fromBytes));
}

function externalGrowthOf(trace: Trace, thread: ThreadIndex, sizes: readonly Size[]): MemoryGrowth | null {
  const period = periodOf(trace, thread);
  // Only changes have records. An excerpt may lack the one before it.
  const floors = floorsOf(sizes, period, period.fromNs === trace.threads[thread].startNs ? 0 : sizes[0].bytes);
  const [fromBytes, toBytes] = [floors[0], sizes.at(-1)!.bytes];
  const hasGrown = isRising(floors, 0) && toBytes - fromBytes >= minGrowthBytes;
  return hasGrown ? { kind: 'external', thread, fromBytes, toBytes, ns: period.ns } : null;
}

function heapGrowthOf(trace: Trace, { thread, firstSample, endSample }: CounterSeries): MemoryGrowth | null {
  const { fromNs, value } = trace.counters;
  const sizes = Array.from(value.subarray(firstSample, endSample), (bytes, at) => ({ timeNs: fromNs.at(firstSample + at), bytes }));
  const [first, last] = [sizes[0], sizes.at(-1)];
  if (last === undefined) return null;
  // The first sample comes only after the program has loaded its modules.
  const period = { fromNs: first.timeNs, ns: last.timeNs - first.timeNs };
  const floors = floorsOf(sizes, period, first.bytes);
  const grownBytes = floors[parts - 1] - floors[0];
  if (grownBytes < minGrowthBytes || !isRising(floors, grownBytes * minShareOfPart)) return null;
  // Between two major collections, garbage alone raises the floors.
  const collectedNs = lastMajorCollection(trace, thread, last.timeNs);
  const survivors = sizes.find(({ timeNs }) => timeNs >= collectedNs)!.bytes;
  const hasSurvived = collectedNs > period.fromNs + period.ns / parts && survivors > floors[1] + grownBytes * minShareOfPart;
  return hasSurvived ? { kind: 'heap', thread, fromBytes: floors[0], toBytes: last.bytes, ns: periodOf(trace, thread).ns } : null;
}

function periodOf({ threads, header }: Trace, thread: ThreadIndex): Period {
  const { startNs, endNs } = threads[thread];
  const fromNs = Math.max(startNs, header.excerpt?.fromNs ?? 0);
  return { fromNs, ns: (endNs || header.durationNs) - fromNs };
}

/** A size holds until the next one, and `firstBytes` before the first. */
function floorsOf(sizes: readonly Size[], { fromNs, ns }: Period, firstBytes: number): readonly number[] {
  return Array.from({ length: parts }, (_, part) => {
    const [partFromNs, partToNs] = [fromNs + (ns * part) / parts, fromNs + (ns * (part + 1)) / parts];
    const before = sizes.findLast(({ timeNs }) => timeNs <= partFromNs)?.bytes ?? firstBytes;
    return sizes.reduce((low, { timeNs, bytes }) => (timeNs > partFromNs && timeNs <= partToNs ? Math.min(low, bytes) : low), before);
  });
}

function isRising(floors: readonly number[], minStepBytes: number): boolean {
  return floors.every((bytes, part) => part === 0 || bytes > floors[part - 1] + minStepBytes);
}

/** The time of its end; 0 if the thread had none up to `untilNs`. */
function lastMajorCollection({ spans, strings }: Trace, thread: ThreadIndex, untilNs: Nanoseconds): Nanoseconds {
  for (let span = spans.count - 1; span >= 0; span--) {
    const isMajor = spans.thread[span] === thread && spans.kind[span] === spanCode.gc && strings[spans.name[span]] === 'major';
    if (isMajor && spans.endNs.at(span) <= untilNs) return spans.endNs.at(span);
  }
  return 0;
}

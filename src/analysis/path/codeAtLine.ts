// Finds the time in which the function that starts at a line has run, without the async functions that it has called.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SliceIndex, SourceIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { partsOf } from '../blocks/blockParts.ts';
import { blockOf } from '../blocks/blocks.ts';

/** A time in which the function was on top of the stack. */
interface Stretch {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  /** The sum of the earlier ones in its block. */
  readonly earlierNs: Nanoseconds;
}

export interface CodeAtLine {
  /** 0 if no function at the line has run. */
  readonly source: SourceIndex;
  readonly ns: Nanoseconds;
  readonly byBlock: ReadonlyMap<SliceIndex, readonly Stretch[]>;
}

/** O(slices). */
export function codeAtLine(trace: Trace, { file, line }: Omit<SourceLocation, 'column'>): CodeAtLine {
  const { slices, tasks, sources, strings } = trace;
  const sourceOf = (slice: SliceIndex): SourceIndex => tasks.source[slices.task[slice]];
  const isAtLine = (slice: SliceIndex): boolean =>
    sources.line[sourceOf(slice)] === line && strings[sources.file[sourceOf(slice)]] === file;
  const byBlock = new Map<SliceIndex, readonly Stretch[]>();
  let source = 0;
  let ns = 0;
  for (let slice = 0; slice < slices.count; slice++) {
    const block = isAtLine(slice) ? blockOf(trace, slice) : -1;
    if (block < 0 || byBlock.has(block)) continue;
    byBlock.set(block, stretchesOf(trace, block, isAtLine));
    source ||= sourceOf(slice);
    ns += timeUntil(byBlock.get(block), Infinity);
  }
  return { source, ns, byBlock };
}

/** How long the function had run in a block at a time. O(log stretches). */
export function timeUntil(stretches: readonly Stretch[] | undefined, atNs: Nanoseconds): Nanoseconds {
  const last = stretches?.[countBefore(stretches.length, (at) => stretches[at].fromNs < atNs) - 1];
  return last === undefined ? 0 : last.earlierNs + Math.min(atNs, last.toNs) - last.fromNs;
}

function stretchesOf(trace: Trace, block: SliceIndex, isAtLine: (slice: SliceIndex) => boolean): readonly Stretch[] {
  const { startNs, endNs } = trace.slices;
  const parts = partsOf(trace, block, Infinity);
  const startOf = (at: number): Nanoseconds => {
    if (at === parts.length) return endNs.at(block);
    const after = parts.at(at + 1);
    return after < 0 ? startNs.at(parts.at(at)) : endNs.at(after);
  };
  const stretches: Stretch[] = [];
  let earlierNs = 0;
  for (let at = 0; at < parts.length; at += 2) {
    if (!isAtLine(parts.at(at))) continue;
    stretches.push({ fromNs: startOf(at), toNs: startOf(at + 2), earlierNs });
    earlierNs += startOf(at + 2) - startOf(at);
  }
  parts.clear();
  return stretches;
}

// Joins ranges of time.

import type { TimeRange } from './excerpt.ts';

/** Joins the ranges that overlap or touch, and cuts them to `limits`. The result is in order of time. */
export function unionWithin(ranges: readonly TimeRange[], limits: TimeRange): readonly TimeRange[] {
  const union: { readonly fromNs: number; toNs: number }[] = [];
  for (const range of ranges.toSorted((a, b) => a.fromNs - b.fromNs)) {
    const [fromNs, toNs] = [Math.max(range.fromNs, limits.fromNs), Math.min(range.toNs, limits.toNs)];
    const last = union.at(-1);
    if (last !== undefined && fromNs <= last.toNs) last.toNs = Math.max(last.toNs, toNs);
    else if (fromNs < toNs) union.push({ fromNs, toNs });
  }
  return union;
}

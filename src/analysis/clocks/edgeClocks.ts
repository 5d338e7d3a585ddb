// Vector clocks at the targets of cross-thread edges. Between two such events, only the thread's own entry changes.

import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { sequenceOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type CrossThreadEdges, edgesUpTo } from './crossThreadEdges.ts';

/** Maximum number of clock entries: 64 MB. Above it, clocks are computed on demand. */
const maxEntries = 16 * 1024 * 1024;

/**
 * The clock at the target of each edge, one row of `threads` entries per edge; null above {@link maxEntries}.
 * Cyclic edges, which only a corrupt trace has, are ignored.
 * O(edges × (threads + log edges)).
 */
export function edgeClocks(trace: Trace, edges: CrossThreadEdges): Uint32Array | null {
  const threads = trace.threads.length;
  if (edges.into.length * threads > maxEntries) return null;
  const rows = new Uint32Array(edges.into.length * threads);
  const next = edges.first.slice(0, -1);
  const fill = (thread: ThreadIndex, edge: number, follow: boolean): void => {
    const row = rows.subarray(edge * threads, (edge + 1) * threads);
    if (edge > edges.first[thread]) row.set(rows.subarray((edge - 1) * threads, edge * threads));
    if (follow) mergeSource(trace, edges, rows, edge, row);
    row[thread] = sequenceOfEvent(trace, edges.into[edge]);
    next[thread] = edge + 1;
  };
  for (;;) {
    let moved = false;
    for (let thread = 0; thread < threads; thread++) {
      for (let edge = next[thread]; edge < edges.first[thread + 1]; edge++) {
        if (edgesUpTo(edges, edges.fromThread[edge], edges.from[edge]) > next[edges.fromThread[edge]]) break;
        fill(thread, edge, true);
        moved = true;
      }
    }
    if (moved) continue;
    const blocked = earliestBlocked(trace, edges, next);
    if (blocked === null) return rows;
    fill(blocked.thread, blocked.edge, false);
  }
}

function mergeSource(trace: Trace, edges: CrossThreadEdges, rows: Uint32Array, edge: number, row: Uint32Array): void {
  const from = edges.fromThread[edge];
  const last = edgesUpTo(edges, from, edges.from[edge]) - 1;
  if (last >= edges.first[from]) {
    const start = last * row.length;
    for (let thread = 0; thread < row.length; thread++) row[thread] = Math.max(row[thread], rows[start + thread]);
  }
  row[from] = Math.max(row[from], sequenceOfEvent(trace, edges.from[edge]));
}

function earliestBlocked(
  trace: Trace,
  edges: CrossThreadEdges,
  next: Uint32Array,
): { readonly thread: ThreadIndex; readonly edge: number } | null {
  let earliest: { readonly thread: ThreadIndex; readonly edge: number } | null = null;
  const timeOf = (edge: number): number => trace.events.timeNs.at(edges.into[edge]);
  next.forEach((edge, thread) => {
    if (edge === edges.first[thread + 1]) return;
    if (earliest === null || timeOf(edge) < timeOf(earliest.edge)) earliest = { thread, edge };
  });
  return earliest;
}

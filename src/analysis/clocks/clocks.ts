// Vector clocks: the partial order of events across processes and threads.
//
//     thread 0     a (1,0)    send (2,0)          d (3,0)
//     thread 1     b (0,1)          ↘ receive (2,2)    c (2,3)
//
// a precedes c, because (1,0) ≤ (2,3) in each entry. d and c are concurrent. The entries of other threads change only where a message
// arrives, so only the clock of `receive` is stored: c takes it, and puts in its own position.

import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { sequenceOfEvent, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerMatching, oncePerTrace } from '../oncePerTrace.ts';
import { type CrossThreadEdges, edgesUpTo, findCrossThreadEdges } from './crossThreadEdges.ts';

/** Precomputed data for vector clock queries. */
export interface ClockIndex {
  readonly trace: Trace;
  readonly edges: CrossThreadEdges;
  /** Clocks at the target of each edge. Null if they would take too much memory; {@link walkClock} then computes each clock on demand. */
  readonly edgeClocks: Uint32Array | null;
}

/** Maximum number of clock entries: 64 MB. Above it, clocks are computed on demand. */
const maxEntries = 16 * 1024 * 1024;

/** O(events + edges × threads) once per trace. */
export const indexClocks: (trace: Trace) => ClockIndex = oncePerTrace((trace) => ({ ...indexOfMatching(trace), trace }));

const indexOfMatching = oncePerMatching(buildIndex);

function buildIndex(trace: Trace): ClockIndex {
  const edges = findCrossThreadEdges(trace);
  return { trace, edges, edgeClocks: edgeClocks(trace, edges) };
}

/**
 * The event's vector clock: for each thread index, the number of that thread's events that happened before the event,
 * including the event itself. V(a) < V(b) if and only if a happened before b.
 * O(threads + log edges); without edge clocks, the cost of {@link walkClock}.
 */
export function clockOf(index: ClockIndex, event: EventIndex): Uint32Array {
  const { trace, edges } = index;
  if (index.edgeClocks === null) return walkClock(index, event);
  const threads = trace.threads.length;
  const thread = threadOfEvent(trace, event);
  const edge = edgesUpTo(edges, thread, event) - 1;
  const clock = edge < edges.first[thread] ? new Uint32Array(threads) : index.edgeClocks.slice(edge * threads, (edge + 1) * threads);
  clock[thread] = sequenceOfEvent(trace, event);
  return clock;
}

/**
 * Computes the same clock by walking back over the edges in the event's past, each at most once. `frontier` holds, per thread,
 * the latest event known to be in the past; only events above it are expanded.
 * O(threads + edges in the event's past).
 */
export function walkClock({ trace, edges }: Pick<ClockIndex, 'trace' | 'edges'>, event: EventIndex): Uint32Array {
  const frontier = new Uint32Array(trace.threads.length);
  const expanded = edges.first.slice(0, -1);
  const pending: number[] = [threadOfEvent(trace, event), event];
  while (pending.length > 0) {
    const from = pending.pop()!;
    const thread = pending.pop()!;
    const sequence = sequenceOfEvent(trace, from);
    if (sequence <= frontier[thread]) continue;
    frontier[thread] = sequence;
    const end = edgesUpTo(edges, thread, from);
    for (let edge = expanded[thread]; edge < end; edge++) pending.push(edges.fromThread[edge], edges.from[edge]);
    expanded[thread] = end;
  }
  return frontier;
}

/**
 * Whether `a` happened before `b`: a strict partial order in which all events of a thread are ordered.
 * O(log edges); without edge clocks, the cost of {@link walkClock}.
 */
export function happensBefore(index: ClockIndex, a: number, b: number): boolean {
  if (a === b) return false;
  const { trace, edges } = index;
  const [ofA, ofB] = [threadOfEvent(trace, a), threadOfEvent(trace, b)];
  if (ofA === ofB) return a < b;
  if (index.edgeClocks === null) return walkClock(index, b)[ofA] >= sequenceOfEvent(trace, a);
  const edge = edgesUpTo(edges, ofB, b) - 1;
  return edge >= edges.first[ofB] && index.edgeClocks[edge * trace.threads.length + ofA] >= sequenceOfEvent(trace, a);
}

/** Whether `a` and `b` are different events and neither happened before the other. */
export function areConcurrent(index: ClockIndex, a: number, b: number): boolean {
  return a !== b && !happensBefore(index, a, b) && !happensBefore(index, b, a);
}

/**
 * Vector clocks at the targets of cross-thread edges. Between two such events, only the thread's own entry changes.
 * The clock at the target of each edge, one row of `threads` entries per edge; null above {@link maxEntries}.
 * Cyclic edges, which only a corrupt trace has, are ignored.
 * O(edges × (threads + log edges)).
 */
function edgeClocks(trace: Trace, edges: CrossThreadEdges): Uint32Array | null {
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

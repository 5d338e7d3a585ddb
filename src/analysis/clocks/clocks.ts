// Vector clocks: the partial order of events across processes and threads.

import type { EventIndex } from '../../model/trace/indexes.ts';
import { sequenceOfEvent, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type CrossThreadEdges, edgesUpTo, findCrossThreadEdges } from './crossThreadEdges.ts';
import { edgeClocks } from './edgeClocks.ts';

/** Precomputed data for vector clock queries. Build it once per trace. */
export interface ClockIndex {
  readonly trace: Trace;
  readonly edges: CrossThreadEdges;
  /** Clocks at the target of each edge. Null if they would take too much memory; {@link walkClock} then computes each clock on demand. */
  readonly edgeClocks: Uint32Array | null;
}

/** O(events + edges × threads). */
export function indexClocks(trace: Trace): ClockIndex {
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

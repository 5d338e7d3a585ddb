// Divides the events of each thread into those before an event, those concurrent with it, and those after it.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import { eventAt, sequenceOfEvent, threadOfEvent } from '../../model/trace/threadEvents.ts';
import { type ClockIndex, clockOf, happensBefore } from '../clocks/clocks.ts';

/** Numbers of events of one thread, which follow each other in this order. The event itself is not counted. */
export interface ConcurrentRange {
  readonly before: number;
  readonly concurrent: number;
  readonly after: number;
}

/** By thread. Both ends of the concurrent events are consistent cuts. One binary search per thread; without edge clocks, O(edges). */
export function concurrentRanges(clocks: ClockIndex, event: EventIndex): readonly ConcurrentRange[] {
  const past = clockOf(clocks, event);
  const own = threadOfEvent(clocks.trace, event);
  const future = clocks.edgeClocks === null ? walkFuture(clocks, event) : null;
  return clocks.trace.threads.map((thread, index) => {
    const before = index === own ? sequenceOfEvent(clocks.trace, event) : past[index];
    const rest = thread.eventCount - before;
    if (index === own) return { before: before - 1, concurrent: 0, after: rest };
    const isAfter = (other: EventIndex): boolean => (future === null ? happensBefore(clocks, event, other) : other >= future[index]);
    const concurrent = countBefore(rest, (at) => !isAfter(eventAt(thread, before + at + 1)));
    return { before, concurrent, after: rest - concurrent };
  });
}

const outgoingEdges = new WeakMap<ClockIndex['edges'], ReadonlyMap<number, readonly number[]>>();

/** By thread: its first event that is `event` or happened after it; Infinity if there is none. Follows each edge at most once. */
function walkFuture({ trace, edges }: ClockIndex, event: EventIndex): Float64Array {
  const latestFirst = (): Uint32Array => edges.from.map((_, edge) => edge).sort((a, b) => edges.from[b] - edges.from[a]);
  const outgoing = entryOf(outgoingEdges, edges, () => Map.groupBy(latestFirst(), (edge) => edges.fromThread[edge]));
  const first = new Float64Array(trace.threads.length).fill(Infinity);
  const followed = new Uint32Array(trace.threads.length);
  for (const pending = [event]; pending.length > 0;) {
    const reached = pending.pop()!;
    const thread = threadOfEvent(trace, reached);
    const own = outgoing.get(thread) ?? [];
    first[thread] = Math.min(first[thread], reached);
    while (followed[thread] < own.length && edges.from[own[followed[thread]]] >= reached) pending.push(edges.into[own[followed[thread]++]]);
  }
  return first;
}

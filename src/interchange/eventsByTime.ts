// All events of a trace in order of time, each with its vector clock as text.

import { visitClocks } from '../analysis/clocks/allClocks.ts';
import { type CrossThreadEdges, causeInOrder, findCrossThreadEdges } from '../analysis/clocks/crossThreadEdges.ts';
import { PriorityQueue } from '../model/columns/priorityQueue.ts';
import type { EventIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { adjacentEvent, eventAt, sequenceOfEvent, threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';

export interface TimedEvent {
  readonly event: EventIndex;
  /** `"<thread lane id>":<count>` for every count above 0, separated by commas; null if the clocks of the trace are too large. */
  readonly clock: string | null;
}

/** Maximum number of entries in all clocks: this many, or this many per event if that is more. Runs with few threads never exceed it. */
const maxEntries = 64e6;
const maxEntriesPerEvent = 64;

/**
 * Yields every event in order of time. Events at the same time are ordered by thread; events of a thread keep their order.
 * Keeps a clock only for events with a cause in another thread. O(events × log threads).
 */
export function* eventsByTime(trace: Trace): Generator<TimedEvent, void> {
  const edges = findCrossThreadEdges(trace);
  const merged = mergedClocks(trace, edges);
  const nextEdge = edges.first.slice();
  const width = trace.threads.length;
  const others = trace.threads.map(() => '');
  const queue = new ThreadQueue(trace);
  for (let thread = queue.take(); thread >= 0; thread = queue.take()) {
    const event = queue.taken;
    if (merged === null) {
      yield { event, clock: null };
      continue;
    }
    if (nextEdge[thread] < edges.first[thread + 1] && edges.into[nextEdge[thread]] === event) {
      const start = nextEdge[thread]++ * width;
      others[thread] = clockOfOthers(trace, merged.subarray(start, start + width), thread);
    }
    const own = `"l${trace.threads[thread].lane}":${sequenceOfEvent(trace, event)}`;
    yield { event, clock: others[thread] === '' ? own : `${own},${others[thread]}` };
  }
}

/**
 * Clocks of the events that merge the clock of another thread, one row for each edge. Between them, only the thread's own entry changes. Null if all clocks
 * together have too many entries.
 */
function mergedClocks(trace: Trace, { into, first }: CrossThreadEdges): Uint32Array | null {
  const { threads, events } = trace;
  const limit = Math.max(maxEntries, maxEntriesPerEvent * events.count);
  if ((into.length + threads.length) * threads.length > limit) return null;
  const merged = new Uint32Array(into.length * threads.length);
  const nextEdge = first.slice();
  const entriesOf = threads.map(() => 1);
  let entries = 0;
  visitClocks(trace, (event, clock, thread) => {
    const cause = causeInOrder(trace, event);
    if (cause >= 0 && threadOfEvent(trace, cause) !== thread) {
      merged.set(clock, nextEdge[thread]++ * threads.length);
      entriesOf[thread] = countEntries(clock);
    }
    entries += entriesOf[thread];
  });
  return entries > limit ? null : merged;
}

function countEntries(clock: Uint32Array): number {
  let count = 0;
  for (let thread = 0; thread < clock.length; thread++) if (clock[thread] > 0) count++;
  return count;
}

function clockOfOthers(trace: Trace, clock: Uint32Array, own: number): string {
  const entries: string[] = [];
  for (let thread = 0; thread < clock.length; thread++) {
    if (thread !== own && clock[thread] > 0) entries.push(`"l${trace.threads[thread].lane}":${clock[thread]}`);
  }
  return entries.join();
}

/** The threads, by the time of their next event. */
class ThreadQueue {
  readonly #trace: Trace;
  readonly #next: number[];
  /** By thread: the time of its next event. */
  readonly #nextNs: Float64Array;
  readonly #queue = new PriorityQueue<ThreadIndex>((a, b) => (this.#nextNs[a] - this.#nextNs[b] || a - b) < 0);
  /** The event that the last call of {@link take} removed. */
  taken = -1;

  constructor(trace: Trace) {
    this.#trace = trace;
    this.#next = trace.threads.map((thread) => eventAt(thread, 1));
    this.#nextNs = Float64Array.from(this.#next, (event) => trace.events.timeNs.at(event));
    for (let thread = 0; thread < trace.threads.length; thread++) this.#insert(thread);
  }

  /** Removes the earliest remaining event and returns its thread; −1 if no event remains. */
  take(): number {
    const thread = this.#queue.take();
    if (thread === undefined) return -1;
    this.taken = this.#next[thread];
    this.#next[thread] = adjacentEvent(this.#trace, this.taken, 1);
    this.#nextNs[thread] = this.#trace.events.timeNs.at(this.#next[thread]);
    this.#insert(thread);
    return thread;
  }

  #insert(thread: ThreadIndex): void {
    if (this.#next[thread] >= 0) this.#queue.add(thread);
  }
}

// Vector clocks of all events, computed in one pass for exports that print every clock.

import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { adjacentEvent, eventAt, sequenceOfEvent, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { causeInOrder, findCrossThreadEdges } from './crossThreadEdges.ts';

/**
 * Calls `visit` once per event, causes before effects, with the event's vector clock: for each thread index, the number of
 * that thread's events that happened before the event, including the event itself. The array is reused: copy it to keep it.
 * Cyclic edges, which only a corrupt trace has, are broken at the earliest blocked event.
 * O(events × threads with cross-thread edges).
 */
export function visitClocks(trace: Trace, visit: (event: EventIndex, clock: Uint32Array, thread: ThreadIndex) => void): void {
  const walk = new ClockWalk(trace, visit);
  for (;;) {
    let advanced = false;
    for (let thread = 0; thread < trace.threads.length; thread++) advanced = walk.advance(thread) || advanced;
    if (!advanced && !walk.breakCycle()) return;
  }
}

class ClockWalk {
  readonly #trace: Trace;
  readonly #visit: (event: EventIndex, clock: Uint32Array, thread: ThreadIndex) => void;
  /** Only of the threads that have started and not ended, because there can be thousands. */
  readonly #clocks = new Map<ThreadIndex, Uint32Array>();
  /** The clock of a thread that has ended. */
  #spare: Uint32Array | undefined;
  /** By thread: the event to visit next; −1 at its end. */
  readonly #next: number[];
  /** Clocks of events that cause events in other threads, one row each. All zeros until the event is visited. */
  readonly #savedClocks: Uint32Array;
  /** By event: its row; −1 if it has none. */
  readonly #savedRow: Int32Array;
  readonly #ignoredCauses = new Set<number>();

  constructor(trace: Trace, visit: (event: EventIndex, clock: Uint32Array, thread: ThreadIndex) => void) {
    this.#trace = trace;
    this.#visit = visit;
    this.#next = trace.threads.map((thread) => eventAt(thread, 1));
    this.#savedRow = new Int32Array(trace.events.count).fill(-1);
    let rows = 0;
    for (const from of findCrossThreadEdges(trace).from) if (this.#savedRow[from] < 0) this.#savedRow[from] = rows++;
    this.#savedClocks = new Uint32Array(rows * trace.threads.length);
  }

  /** Visits the thread's events up to the first whose cause was not visited yet. Returns false if it visited none. */
  advance(thread: ThreadIndex): boolean {
    const trace = this.#trace;
    let event = this.#next[thread];
    if (event < 0) return false;
    const clock = this.#clocks.get(thread) ?? this.#startClock(thread);
    const start = event;
    for (; event >= 0; event = adjacentEvent(trace, event, 1)) {
      const cause = causeInOrder(trace, event);
      const crosses = cause >= 0 && threadOfEvent(trace, cause) !== thread;
      if (crosses && !this.#merge(clock, cause, event)) break;
      if (trace.lockOrder?.get(event)?.some((release) => !this.#merge(clock, release, event))) break;
      clock[thread] = sequenceOfEvent(trace, event);
      if (this.#savedRow[event] >= 0) this.#savedClocks.set(clock, this.#savedRow[event] * clock.length);
      this.#visit(event, clock, thread);
    }
    this.#next[thread] = event;
    if (event < 0) {
      this.#clocks.delete(thread);
      this.#spare = clock;
    }
    return event !== start;
  }

  #startClock(thread: ThreadIndex): Uint32Array {
    const clock = this.#spare?.fill(0) ?? new Uint32Array(this.#trace.threads.length);
    this.#spare = undefined;
    this.#clocks.set(thread, clock);
    return clock;
  }

  #merge(clock: Uint32Array, cause: number, event: EventIndex): boolean {
    if (this.#ignoredCauses.has(event)) return true;
    const start = this.#savedRow[cause] * clock.length;
    if (this.#savedClocks[start + threadOfEvent(this.#trace, cause)] === 0) return false;
    for (let thread = 0; thread < clock.length; thread++) clock[thread] = Math.max(clock[thread], this.#savedClocks[start + thread]);
    return true;
  }

  /** Lets the earliest blocked event continue without its cause. Returns false if no event is blocked. */
  breakCycle(): boolean {
    let earliest = -1;
    for (let thread = 0; thread < this.#next.length; thread++) {
      const event = this.#next[thread];
      if (event < 0) continue;
      if (earliest < 0 || this.#trace.events.timeNs.at(event) < this.#trace.events.timeNs.at(earliest)) earliest = event;
    }
    if (earliest >= 0) this.#ignoredCauses.add(earliest);
    return earliest >= 0;
  }
}

/** Copies of all vector clocks, by event. For small traces and tests: O(events × threads) memory. */
export function allClocks(trace: Trace): readonly Uint32Array[] {
  const clocks: Uint32Array[] = new Array(trace.events.count);
  visitClocks(trace, (event, clock) => {
    clocks[event] = clock.slice();
  });
  return clocks;
}

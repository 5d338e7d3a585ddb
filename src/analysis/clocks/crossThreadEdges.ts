// Happens-before edges between threads, grouped by the thread of the effect.

import { eventCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { endingCallsOf } from '../endedByParents.ts';

/** The edges into thread t have the indexes [first[t], first[t + 1]), in the order of `into`. */
export interface CrossThreadEdges {
  readonly first: Uint32Array;
  /** The effect: an event of the thread by which the edges are grouped. */
  readonly into: Uint32Array;
  /** The cause: an event of another thread. */
  readonly from: Uint32Array;
  /** Thread of `from`. */
  readonly fromThread: Uint16Array;
}

/** The recorded cause, or −1. The exit of a terminated thread follows the last event before the call that has ended it. */
export function causeInOrder(trace: Trace, event: EventIndex): EventIndex {
  const call = trace.events.kind[event] === eventCode.exit ? endingCallsOf(trace).get(threadOfEvent(trace, event)) : undefined;
  return call?.after ?? trace.events.cause[event];
}

/** Collects the events whose cause is in another thread, such as receives, starts and joins. O(events). */
export function findCrossThreadEdges(trace: Trace): CrossThreadEdges {
  const { threads } = trace;
  const effects = new IntegerColumn();
  const causes = new IntegerColumn();
  const first = new Uint32Array(threads.length + 1);
  for (let t = 0; t < threads.length; t++) {
    for (const range of threads[t].eventRanges) {
      for (let event = range.first; event < range.end; event++) {
        const releases = trace.lockOrder?.get(event);
        releases?.forEach((release) => {
          effects.push(event);
          causes.push(release);
        });
        const cause = releases === undefined ? causeInOrder(trace, event) : -1;
        if (cause < 0 || (cause >= range.first && cause < range.end) || threadOfEvent(trace, cause) === t) continue;
        effects.push(event);
        causes.push(cause);
      }
    }
    first[t + 1] = effects.length;
  }
  const into = effects.drain();
  const from = causes.drain();
  return { first, into, from, fromThread: new Uint16Array(from.length).map((_, edge) => threadOfEvent(trace, from[edge])) };
}

/** End index, within `edges`, of the edges into `thread` that lead to `event` or an earlier event. O(log edges). */
export function edgesUpTo(edges: CrossThreadEdges, thread: ThreadIndex, event: EventIndex): number {
  const first = edges.first[thread];
  return first + countBefore(edges.first[thread + 1] - first, (at) => edges.into[first + at] <= event);
}

// Collects the lines from the creation of a thread to its start, and from its end to the moment when its creator was notified.

import { oncePerMatching } from '../../analysis/oncePerTrace.ts';
import { eventCode } from '../../model/codes.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import { eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type RowLayout, rowOfThread } from '../rows.ts';
import type { TileWindow } from '../tiles/tileWindow.ts';
import type { TraceIndex } from '../traceIndex.ts';
import type { ThreadLines } from './threadGeometry.ts';

/** More would hide the threads. They appear when the user zooms in. */
const maxLines = 200;

/** The starts and joins that have a cause. O(events), once per trace. */
const effectsOf = oncePerMatching(({ threads, events }: Trace): readonly EventIndex[] => {
  const effects = threads.flatMap((thread) => (thread.eventCount > 0 ? eventAt(thread, 1) : []));
  const { kind, count } = events;
  for (let event = 0; threads.length > 1 && event < count; event++) if (kind[event] === eventCode.join) effects.push(event);
  return effects.filter((event) => events.cause[event] >= 0);
});

/** O(threads). */
export function gatherLifeLines(index: TraceIndex, layout: RowLayout, window: TileWindow): ThreadLines {
  const { cause, timeNs } = index.trace.events;
  const rowOf = (event: EventIndex): number => rowOfThread(index, layout, threadOfEvent(index.trace, event));
  const visible = (layout.own ? [] : effectsOf(index.trace))
    .filter((event) => timeNs.at(event) >= window.fromNs && timeNs.at(cause[event]) <= window.toNs)
    .filter((event) => rowOf(event) >= 0 && rowOf(cause[event]) >= 0 && rowOf(event) !== rowOf(cause[event]));
  const effects = visible.length <= maxLines ? visible : [];
  return {
    from: Float64Array.from(effects, (event) => timeNs.at(cause[event]) - window.originNs),
    to: Float64Array.from(effects, (event) => Math.max(timeNs.at(event), timeNs.at(cause[event])) - window.originNs),
    fromRow: Int32Array.from(effects, (event) => rowOf(cause[event])),
    toRow: Int32Array.from(effects, rowOf),
  };
}

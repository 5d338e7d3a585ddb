// The vector clocks that the timeline shows. They are those of the Messages view, so that an event has one clock.

import { withStateTriggers } from '../../analysis/causes/stateTriggers.ts';
import { graphOf } from '../../analysis/nodes/graphOf.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import type { EventIndex, MessageIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { arrange } from './arrange.ts';
import { defaultDiagramOptions } from './diagram.ts';
import { clocksOf, isEvent } from './drawnClocks.ts';

export interface ClockEntry {
  readonly thread: string;
  readonly value: number;
  readonly own: boolean;
}

/** With more messages, arranging them would delay the hover card, or each update of a live run. */
const maxMessages = { ended: 50_000, live: 2_000 };

const arrangementOf = oncePerTrace((trace) => arrange(withStateTriggers(trace, graphOf(trace)), defaultDiagramOptions));

/** The clock of an event, or else that of the last counted event of its thread before it. Empty if there is none. O(points × rows). */
export function clockAt(trace: Trace, event: EventIndex, message: MessageIndex = -1): readonly ClockEntry[] {
  if (trace.messages.count > maxMessages[trace.header.ended === null ? 'live' : 'ended']) return [];
  const arrangement = arrangementOf(trace);
  const { points, nodes, messages, innerNodes = [] } = arrangement.graph;
  const thread = threadOfEvent(trace, event);
  const node = nodes.findIndex(({ threads }, at) => threads.includes(thread) && !innerNodes.includes(at));
  const isEarlier = (at: number): boolean =>
    points.node[at] === node && points.event[at] < event && threadOfEvent(trace, points.event[at]) === thread;
  // One write can hold several messages, each with a point of its own.
  let point = message < 0 ? -1 : (messages.send[messages.row.indexOf(message)] ?? -1);
  if (!isEvent(arrangement, point)) point = points.event.findIndex((each, at) => each === event && isEvent(arrangement, at));
  if (point < 0) point = points.event.findLastIndex((_, at) => isEvent(arrangement, at) && isEarlier(at));
  const own = arrangement.rowOf[points.node[point]];
  const clock = clocksOf(arrangement, [point]).get(point)!;
  return clock.map((value, row) => ({ thread: arrangement.diagram.nodes[row], value, own: row === own }));
}

/** By message: the clocks of its send and of its receive. One is empty if the Messages view does not count that event. */
export function clocksOfMessages(trace: Trace, rows: readonly MessageIndex[]): readonly (readonly (readonly number[])[])[] {
  const arrangement = arrangementOf(trace);
  const { row, send, receive } = arrangement.graph.messages;
  const ends = rows.map((each) => [send, receive].map((points) => points[row.indexOf(each)] ?? -1));
  const clocks = clocksOf(arrangement, ends.flat());
  return ends.map((points) => points.map((point) => clocks.get(point)!));
}

// Events whose time was not measured, so that `events.timeNs` is only a bound.

import type { EventIndex, MessageIndex } from './indexes.ts';
import type { TimeBound, Trace } from './trace.ts';

/** Undefined if the time was measured. */
export function boundOf({ timeBounds }: Pick<Trace, 'timeBounds'>, event: EventIndex): TimeBound | undefined {
  return timeBounds?.get(event);
}

/** A ShiViz log has only an order, so the times of its trace are not even bounds. */
export function hasRealTimes({ header }: Pick<Trace, 'header'>): boolean {
  return header.imported?.format !== 'shiviz';
}

/** Whether both ends of the message are known and were measured. Only then the time between them is its latency. */
export function hasLatency(trace: Trace, message: MessageIndex): boolean {
  const send = trace.messages.send[message]!;
  const receive = trace.messages.receive[message]!;
  return hasRealTimes(trace) && send >= 0 && receive >= 0 && boundOf(trace, send) === undefined && boundOf(trace, receive) === undefined;
}

// Finds the caller of a function through which a program sends messages of several kinds.
//
//   function send(message) { socket.write(encode(message)); }      the recorded line of both sends
//   send({ type: 'token' });                                       the line that a reader looks for
//   send({ type: 'stop' });

import { nameOrigins } from '../../model/kinds/nameOrigins.ts';
import type { EventIndex, SourceIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** The lines that have sent messages whose contents have different names. */
const sharedLinesOf = oncePerTrace(({ messages, events }): ReadonlySet<SourceIndex> => {
  const firstNames = new Map<SourceIndex, number>();
  const shared = new Set<SourceIndex>();
  for (let message = 0; message < messages.count; message++) {
    const source = events.source[messages.send[message]] ?? 0;
    if (source === 0 || nameOrigins[messages.origin[message]] !== 'content') continue;
    if (!firstNames.has(source)) firstNames.set(source, messages.name[message]);
    else if (firstNames.get(source) !== messages.name[message]) shared.add(source);
  }
  return shared;
});

const callersOf = oncePerTrace((trace) => Map.groupBy(observationsOf(trace, 'sendCaller'), ({ task, timeNs }) => `${task} ${timeNs}`));

/** 0 unless the event is a send from such a line, and its caller is certain. */
export function callerOfSharedSend(trace: Trace, event: EventIndex): SourceIndex {
  const { events } = trace;
  if (!sharedLinesOf(trace).has(events.source[event])) return 0;
  const callers = callersOf(trace).get(`${events.task[event]} ${events.timeNs.at(event)}`) ?? [];
  return callers.length === 1 ? callers[0].source : 0;
}

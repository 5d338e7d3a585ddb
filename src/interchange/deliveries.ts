// Lists the messages whose send and receive are both known, recorded or declared.

import { graphOf } from '../analysis/nodes/graphOf.ts';
import type { TimeRange } from '../model/trace/excerpt.ts';
import type { EventIndex, MessageIndex } from '../model/trace/indexes.ts';
import { hasNodeFacts } from '../model/trace/nodes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { transports } from '../model/vocabulary.ts';

export interface Delivery {
  readonly send: EventIndex;
  readonly receive: EventIndex;
  readonly name: string;
  /** Its row in the trace's messages; −1 if the program has only declared it. */
  readonly message: MessageIndex;
  /** Whether it is a call between instances. */
  readonly isPresumed: boolean;
}

/** Those that are under way at some time in the range. */
export function deliveriesOf(trace: Trace, { fromNs, toNs }: TimeRange): readonly Delivery[] {
  const { messages, strings, events } = trace;
  const found: Delivery[] = [];
  const add = (send: EventIndex, receive: EventIndex, name: string, message: MessageIndex, isPresumed = false): void => {
    if (send >= 0 && receive >= 0 && events.timeNs.at(send) <= toNs && events.timeNs.at(receive) >= fromNs)
      found.push({ send, receive, name, message, isPresumed });
  };
  for (let row = 0; row < messages.count; row++)
    add(messages.send[row], messages.receive[row], strings[messages.name[row]] || transports[messages.transport[row]], row);
  if (!trace.threads.some(({ node }) => hasNodeFacts(node))) return found;
  const { messages: all, points, names, deliveries } = graphOf(trace);
  for (let at = 0; at < all.count; at++)
    if (all.row[at] < 0)
      add(
        points.event[all.send[at]] ?? -1,
        points.event[all.receive[at]] ?? -1,
        names[all.name[at]].text || 'message',
        -1,
        deliveries.has(at),
      );
  return found;
}

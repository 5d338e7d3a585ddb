// Sorts the messages of a trace by their sender and receiver.

import { sortTimes } from '../../analysis/time/orderByTime.ts';
import { type Matching, transportTraits } from '../../model/kinds/transports.ts';
import type { EventIndex, MessageIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { transports, unmatchedReasons } from '../../model/vocabulary.ts';
import { t } from '../../text/translate.ts';

/** A thread, or the name of an end that is not in the trace. */
export type Party = ThreadIndex | string;

export interface Route {
  readonly from: Party;
  /** Null for messages that did not arrive. */
  readonly to: Party | null;
  /** Sorted. A message counts at the time of its send, or else of its receive. */
  readonly times: Float64Array;
}

const withAddresses: readonly Matching[] = ['tcpSockets', 'unixSockets', 'datagrams'];

/** O(messages log messages). */
export function routesOf(trace: Trace): readonly Route[] {
  const { messages, events } = trace;
  const peerOf = createPeerNames(trace);
  const partyOf = (event: EventIndex, message: MessageIndex): Party => (event < 0 ? peerOf(message) : threadOfEvent(trace, event));
  const routes = new Map<Party, Map<Party | null, number[]>>();
  for (let message = 0; message < messages.count; message++) {
    const [send, receive] = [messages.send[message], messages.receive[message]];
    const reason = unmatchedReasons[messages.reason[message]];
    const from = partyOf(send, message);
    const to = receive < 0 && (reason === 'inFlight' || reason === 'closed') ? null : partyOf(receive, message);
    const ofSender = routes.get(from) ?? routes.set(from, new Map()).get(from)!;
    (ofSender.get(to) ?? ofSender.set(to, []).get(to)!).push(events.timeNs.at(send < 0 ? receive : send));
  }
  return [...routes].flatMap(([from, ofSender]) =>
    Array.from(ofSender, ([to, times]) => ({ from, to, times: sortTimes(new Float64Array(times)) })),
  );
}

/** All clients of a port have one name, because their addresses change with each connection. */
function createPeerNames({ messages, strings }: Trace): (message: MessageIndex) => string {
  const unknown = t('unknown');
  const clients = new Map<number, string>();
  return (message) => {
    const port = messages.serverPort[message];
    if (port > 0) return clients.get(port) ?? clients.set(port, t('clients of :{0}', String(port))).get(port)!;
    const hasAddress = withAddresses.includes(transportTraits[transports[messages.transport[message]]].matching);
    return (hasAddress && strings[messages.peer[message]]) || unknown;
  };
}

// Finds the addresses of the brokers through which jobs and messages have reached their handlers.

import { transportCode } from '../../model/codes.ts';
import type { EventIndex, StringIndex } from '../../model/trace/indexes.ts';
import { adjacentEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';

const streams: ReadonlySet<number> = new Set([transportCode.tcp, transportCode.tls]);
/** For each library. */
const maxSamples = 100;
const maxEventsBefore = 2000;

/**
 * For each library, the peer from which a thread had most often read right before it started a handler. That is only presumed, so use it
 * to fold traffic, and for no verdict. A database is left out, because it also has the program's own statements. O(messages).
 */
export function findBrokerAddresses(trace: Trace): ReadonlySet<StringIndex> {
  const { messages, commands = [] } = trace;
  const received = [...Array(messages.count).keys()].filter((row) => messages.receive[row] >= 0);
  const handoffs = received.filter((row) => messages.transport[row] === transportCode.broker);
  if (handoffs.length === 0) return new Set();

  const databases = new Set(commands.filter(({ service }) => service !== 'Redis').map(({ peer }) => peer));
  const reads = received.filter((row) => messages.send[row] < 0 && streams.has(messages.transport[row]));
  const peerOfRead = new Map(reads.map((row) => [messages.receive[row], messages.peer[row]]));
  const addresses = [...Map.groupBy(handoffs, (row) => messages.peer[row]).values()].map((rows) => {
    const peers = rows.slice(0, maxSamples).flatMap((row) => peersBefore(trace, messages.receive[row], peerOfRead));
    return mostFrequent([0, ...peers.filter((peer) => !databases.has(peer))]);
  });
  return new Set(addresses.filter((address) => address !== 0));
}

/** Of the last read before an event, if there is one. */
function peersBefore(trace: Trace, event: EventIndex, peerOfRead: ReadonlyMap<EventIndex, StringIndex>): readonly StringIndex[] {
  for (let at = event, step = 0; at >= 0 && step < maxEventsBefore; at = adjacentEvent(trace, at, -1), step++)
    if (peerOfRead.has(at)) return [peerOfRead.get(at)!];
  return [];
}

function mostFrequent(values: readonly number[]): number {
  const groups = [...Map.groupBy(values, (value) => value).values()];
  return groups.reduce((most, group) => (group.length >= most.length ? group : most))[0];
}

// Connects TCP sockets: by their addresses, else by their TLS session, else through a NAT between two machines.

import { hostOf, isLocal, parseSocketKey } from '../../model/texts/socketKeys.ts';
import { type ChannelEnd, canBePeers, connectChannels } from './connectSides.ts';
import { connectThroughNat } from './connectThroughNat.ts';
import { type Connection, machineOfSide, newSide, type StreamSide } from './streamSides.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

/** Returns all connections. A side whose peer is unknown gets a connection without `far`. O(endpoints log endpoints). */
export function connectTcpSockets(endpoints: readonly ThreadEndpoint[]): readonly Connection[] {
  const sides = endpoints.map((endpoint) => newSide([endpoint]));
  const connections = connectBySession(connectChannels(sides, socketEnd));
  return sides.some((side) => machineOfSide(side) !== machineOfSide(sides[0])) ? connectThroughNat(connections) : connections;
}

function socketEnd(side: StreamSide): ChannelEnd {
  const { of, index } = side.threadEndpoints[0];
  const { transport, key } = of.endpoints[index];
  const { local, peer, stream } = parseSocketKey(key);
  if (local === '' && peer === '') return { channel: '', isLeft: false };
  const isLeft = local < peer;
  const scope = of.machine && isLocal(hostOf(local), hostOf(peer)) ? of.machine : '';
  return { channel: `${scope} ${transport} ${isLeft ? `${local}>${peer}` : `${peer}>${local}`}${stream}`, isLeft };
}

/** Connects the sides that are still alone. */
function connectBySession(connections: readonly Connection[]): readonly Connection[] {
  if (connections.every(({ near }) => sessionOf(near) === '')) return connections;
  const bySession = Map.groupBy(connections, ({ near, far }) => (far === null || far === 'ambiguous' ? sessionOf(near) : ''));
  if (bySession.size === 1 && bySession.has('')) return connections;
  return [...bySession].flatMap(([session, same]) =>
    session !== '' && same.length === 2 && canBePeers(same[0].near, same[1].near) ? [{ near: same[0].near, far: same[1].near }] : same,
  );
}

/** Empty if unknown. */
function sessionOf({ threadEndpoints: [{ of, index }] }: StreamSide): string {
  const { session, transport, key } = of.endpoints[index];
  return session === undefined ? '' : `${session} ${transport}${parseSocketKey(key).stream}`;
}

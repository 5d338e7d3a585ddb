// Connects Unix sockets: matches the clients of a path with the connections that its server accepted, by order, times and byte counts.

import { type Connection, haveConsistentTimes, isComplete, newSide, type StreamSide } from './streamSides.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

interface Client {
  readonly side: StreamSide;
  /** The connection was established between `startNs` and `endNs`. */
  readonly startNs: number;
  readonly endNs: number;
}

interface Accepted {
  readonly side: StreamSide;
  /** Thread and server that accepted the connection. */
  readonly listener: string;
  /** Ordinal of the connection among those that the listener accepted, starting at 1; 0 if another process accepted it. */
  readonly number: number;
}

/** Maximum number of clients with an ambiguous order whose traffic is compared. */
const maxCompared = 200;

/** O(endpoints log endpoints), plus the rows of clients that connected at the same time. */
export function connectUnixSockets(threadEndpoints: readonly ThreadEndpoint[]): readonly Connection[] {
  const paths = Map.groupBy(threadEndpoints, (endpoint) => keyOf(endpoint)[2]);
  return [...paths.values()].flatMap(connectPath);
}

function connectPath(threadEndpoints: readonly ThreadEndpoint[]): readonly Connection[] {
  const clients: Client[] = [];
  const accepted: Accepted[] = [];
  for (const endpoint of threadEndpoints) {
    const [role, detail] = keyOf(endpoint);
    const side = newSide([endpoint]);
    if (role === 'client') clients.push(parseClient(side, detail));
    else accepted.push(parseAccepted(side, detail));
  }
  if (clients.length === 0 || accepted.length === 0) return [...clients, ...accepted].map(({ side }) => ({ near: side, far: null }));
  const connections: Connection[] = [];
  const queue = orderByAcceptance(accepted, clients.length);
  if (queue === null) connectByTraffic(clients, accepted, false, connections);
  else connectInOrder(clients, queue, connections);
  return connections;
}

/** Splits a key into its parts. The path may contain spaces. */
function keyOf({ of, index }: ThreadEndpoint): readonly [role: string, detail: string, path: string] {
  const { key } = of.endpoints[index];
  const first = key.indexOf(' ');
  const second = key.indexOf(' ', first + 1);
  return [key.slice(0, first), key.slice(first + 1, second), key.slice(second + 1)];
}

function parseClient(side: StreamSide, detail: string): Client {
  const [startNs = 0, endNs = 0] = detail.split('-').map(Number);
  return { side, startNs, endNs };
}

function parseAccepted(side: StreamSide, detail: string): Accepted {
  const [listener = '', number = 0] = detail.split('.');
  return { side, listener: `${side.threadEndpoints[0].thread} ${listener}`, number: Number(number) };
}

/** Returns the accepted connections by their position among all clients; null if there may have been clients without records. */
function orderByAcceptance(accepted: readonly Accepted[], clients: number): ReadonlyMap<number, Accepted> | null {
  const listeners = [...Map.groupBy(accepted, ({ listener }) => listener).values()];
  listeners.sort((a, b) => a[0].side.openedNs - b[0].side.openedNs);
  const byPosition = new Map<number, Accepted>();
  let before = 0;
  for (const group of listeners) {
    let most = 0;
    for (const one of group) {
      if (!(one.number > 0)) return null;
      byPosition.set(before + one.number - 1, one);
      most = Math.max(most, one.number);
    }
    before += most;
  }
  // A server that was killed may have accepted more connections than it recorded, but only after the recorded ones.
  const mayHaveMore = listeners.length === 1 && !isComplete(accepted[0].side);
  return before === clients || (mayHaveMore && before < clients) ? byPosition : null;
}

/**
 * Matches by order, because a server accepts connections in the order in which they were established. If clients connected at the same
 * time, compares their traffic.
 */
function connectInOrder(clients: Client[], queue: ReadonlyMap<number, Accepted>, connections: Connection[]): void {
  clients.sort((a, b) => a.startNs - b.startNs);
  for (let first = 0; first < clients.length;) {
    let end = first + 1;
    for (let { endNs } = clients[first]; end < clients.length && clients[end].startNs <= endNs; end++)
      endNs = Math.max(endNs, clients[end].endNs);
    const candidates: Accepted[] = [];
    for (let at = first; at < end; at++) if (queue.has(at)) candidates.push(queue.get(at)!);
    connectByTraffic(clients.slice(first, end), candidates, candidates.length === end - first, connections);
    first = end;
  }
}

/**
 * Repeatedly connects a side that has only one possible peer, until there is none left. `isKnown`: whether the clients of all accepted
 * connections are in the list; otherwise, both sides must also have counted the same number of bytes.
 */
function connectByTraffic(clients: readonly Client[], accepted: readonly Accepted[], isKnown: boolean, connections: Connection[]): void {
  if (clients.length > maxCompared || accepted.length > maxCompared) {
    for (const list of [clients, accepted]) for (const { side } of list) connections.push({ near: side, far: 'ambiguous' });
    return;
  }
  const open = new Set([...clients, ...accepted].map(({ side }) => side));
  const possiblePeers = findPossiblePeers(clients, accepted, isKnown);
  const openPeers = (side: StreamSide): readonly StreamSide[] => (possiblePeers.get(side) ?? []).filter((other) => open.has(other));
  /** Sides that may have only one open peer now. */
  const changed = [...open].reverse();
  for (let near = changed.pop(); near !== undefined; near = changed.pop()) {
    const [far, another] = open.has(near) ? openPeers(near) : [];
    if (far === undefined || another !== undefined || (!isKnown && openPeers(far).length > 1)) continue;
    connections.push({ near, far });
    open.delete(near);
    open.delete(far);
    changed.push(...openPeers(far), ...openPeers(near));
  }
  for (const near of open) connections.push({ near, far: possiblePeers.get(near)?.length === 0 ? null : 'ambiguous' });
}

/** Returns the possible peers of each side. */
function findPossiblePeers(
  clients: readonly Client[],
  accepted: readonly Accepted[],
  isKnown: boolean,
): ReadonlyMap<StreamSide, readonly StreamSide[]> {
  const possiblePeers = new Map<StreamSide, StreamSide[]>();
  for (const { side } of [...clients, ...accepted]) possiblePeers.set(side, []);
  for (const { side: one } of clients) {
    for (const { side: other } of accepted) {
      if (!isKnown && (one.read !== other.written || one.written !== other.read)) continue;
      if (!haveConsistentTimes(one, other)) continue;
      possiblePeers.get(one)!.push(other);
      possiblePeers.get(other)!.push(one);
    }
  }
  return possiblePeers;
}

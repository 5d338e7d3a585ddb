// Connects sockets of different machines whose addresses a NAT has changed. It keeps the port of the client, as that of Linux does.
//
// A port alone is weak evidence, because untraced clients and servers use the same ones. So the bytes of both sides must agree, and their
// times must fit the difference of the two clocks that the other connections show. This needs no common clock.

import { entryOf } from '../../model/entryOf.ts';
import { hostOf, isLoopback, parseSocketKey, portOf } from '../../model/texts/socketKeys.ts';
import { canBePeers } from './connectSides.ts';
import { ServerPorts } from './messageList.ts';
import { type Connection, machineOfSide, type StreamSide } from './streamSides.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

/** A client and a server, or the two sides of a known connection. */
interface Pair {
  readonly one: StreamSide;
  readonly other: StreamSide;
  /** The two machines. */
  readonly between: string;
  /** On the clock of the first machine. */
  readonly atNs: number;
  /** Bounds for how far the clock of the second machine is ahead. */
  readonly leastNs: number;
  readonly mostNs: number;
}

/** With more combinations on one port, all are ambiguous. */
const maxPairs = 10_000;
const slackNs = 5e6;
const maxDrift = 1e-3;

/** O(operations × the connections of one port). */
export function connectThroughNat(connections: readonly Connection[]): readonly Connection[] {
  const ambiguous = new Set<StreamSide>();
  const alone = connections.flatMap(({ near, far }) => (far === null ? near : []));
  const possible = [...groupByClientPort(alone)].flatMap(({ clients, servers }) => {
    if (clients.length * servers.length <= maxPairs)
      return clients.flatMap((client) => servers.flatMap((server) => pairOf(client, server) ?? []));
    for (const side of [...clients, ...servers]) ambiguous.add(side);
    return [];
  });
  if (possible.length + ambiguous.size === 0) return connections;
  const known = connections.flatMap(({ near, far }) => (far === null || far === 'ambiguous' ? [] : (pairOf(near, far) ?? [])));
  const fitting = possible.filter(createClockTest(known, uniquePairs(possible)));
  for (const { one, other } of fitting) ambiguous.add(one).add(other);
  const found = uniquePairs(fitting);
  const paired = new Set(found.flatMap(({ one, other }) => [one, other]));
  const rest = connections.filter(({ near }) => !paired.has(near));
  return [
    ...rest.map((connection): Connection => (ambiguous.has(connection.near) ? { ...connection, far: 'ambiguous' } : connection)),
    ...found.map(({ one, other }) => ({ near: one, far: other })),
  ];
}

function groupByClientPort(sides: readonly StreamSide[]): Iterable<{ readonly clients: StreamSide[]; readonly servers: StreamSide[] }> {
  const ports = new ServerPorts();
  const groups = new Map<string, { readonly clients: StreamSide[]; readonly servers: StreamSide[] }>();
  for (const side of sides) {
    const [endpoint] = side.threadEndpoints;
    const { transport, key } = endpoint.of.endpoints[endpoint.index];
    const { local, peer, stream } = parseSocketKey(key);
    if (peer === '' || isLoopback(hostOf(peer))) continue;
    const isServer = ports.of(endpoint) !== 0;
    const group = entryOf(groups, `${transport} ${portOf(isServer ? peer : local)}${stream}`, () => ({ clients: [], servers: [] }));
    (isServer ? group.servers : group.clients).push(side);
  }
  return groups.values();
}

function uniquePairs(pairs: readonly Pair[]): readonly Pair[] {
  const uses = new Map<StreamSide, number>();
  for (const side of pairs.flatMap(({ one, other }) => [one, other])) uses.set(side, (uses.get(side) ?? 0) + 1);
  return pairs.filter(({ one, other }) => uses.get(one) === 1 && uses.get(other) === 1);
}

/** Null if the two sides are on one machine, or can't be peers. */
function pairOf(a: StreamSide, b: StreamSide): Pair | null {
  if (machineOfSide(a) === machineOfSide(b) || !canBePeers(a, b)) return null;
  const [one, other] = machineOfSide(a) < machineOfSide(b) ? [a, b] : [b, a];
  const [first, second] = [one.threadEndpoints[0], other.threadEndpoints[0]];
  if (first.of.endpoints[first.index].session !== second.of.endpoints[second.index].session && hasSession(first) && hasSession(second))
    return null;
  const [there, back] = [shortestTrip(first, second), shortestTrip(second, first)];
  if (there === null || back === null || Math.min(there, back) === Infinity) return null;
  const times = [...first.out.subarray(0, 1), ...first.in.subarray(0, 1)].map((row) => first.of.operations.timeNs[row]);
  const lastNs = first.of.operations.timeNs[Math.max(first.out.at(-1) ?? 0, first.in.at(-1) ?? 0)];
  const atNs = Math.min(...times);
  const driftNs = (lastNs - atNs) * maxDrift;
  if (there + back + driftNs + slackNs < 0) return null;
  return { one, other, between: `${machineOfSide(one)} ${machineOfSide(other)}`, atNs, leastNs: -back - driftNs, mostNs: there + driftNs };
}

function hasSession({ of, index }: ThreadEndpoint): boolean {
  return of.endpoints[index].session !== undefined;
}

/**
 * The least time from a write to the read that ends where it does, each on its own clock. Infinite if nothing was read of the recorded
 * writes; null if the reads end only elsewhere. In HTTP/2, the first headers count as such a pair.
 */
function shortestTrip(
  { of: { operations: sent }, out }: ThreadEndpoint,
  { of: { operations: got }, in: reads }: ThreadEndpoint,
): number | null {
  let [leastNs, next, hasOverlap] = [Infinity, 0, false];
  for (const read of reads) {
    const end = got.start[read] + got.bytes[read];
    while (next < out.length && sent.start[out[next]] + sent.bytes[out[next]] < end) next++;
    if (next === out.length) break;
    const write = out[next];
    hasOverlap ||= sent.start[write] < end;
    if (sent.start[write] + sent.bytes[write] === end) leastNs = Math.min(leastNs, got.timeNs[read] - sent.timeNs[write]);
  }
  return hasOverlap && leastNs === Infinity ? null : leastNs;
}

/** The test passes if the pair fits a typical connection between the same machines: a certain one, or else a likely one. */
function createClockTest(certain: readonly Pair[], likely: readonly Pair[]): (pair: Pair) => boolean {
  const middleOf = ({ leastNs, mostNs }: Pair): number => (leastNs + mostNs) / 2;
  const typical = new Map<string, Pair>();
  for (const pairs of [likely, certain]) {
    const bounded = pairs.filter((pair) => Number.isFinite(middleOf(pair))).sort((a, b) => middleOf(a) - middleOf(b));
    for (const [between, same] of Map.groupBy(bounded, (pair) => pair.between)) {
      const median = same[same.length >> 1];
      // Likely pairs that mostly disagree are chance. No pair fits bounds that are not numbers.
      const isAgreed = pairs === certain || same.filter((pair) => fits(pair, median)).length * 2 > same.length;
      typical.set(between, isAgreed ? median : { ...median, leastNs: Number.NaN });
    }
  }
  return (pair) => fits(pair, typical.get(pair.between) ?? pair);
}

function fits(pair: Pair, typical: Pair): boolean {
  const toleranceNs = slackNs + Math.abs(pair.atNs - typical.atNs) * maxDrift;
  return pair.leastNs <= typical.mostNs + toleranceNs && typical.leastNs <= pair.mostNs + toleranceNs;
}

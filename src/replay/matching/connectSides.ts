// Connects the endpoints of byte streams: those that name the same channel, such as IPC channels by the child process.

import { sortIntoBuckets } from '../../model/columns/selectRows.ts';
import { entryOf } from '../../model/entryOf.ts';
import { type Connection, isComplete, machineOfSide, newSide, type StreamSide } from './streamSides.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

export interface ChannelEnd {
  readonly channel: string;
  readonly isLeft: boolean;
}

interface Sides {
  readonly left: StreamSide[];
  readonly right: StreamSide[];
}

/** Returns all connections. A side whose peer is unknown gets a connection without `far`. O(sides log sides). */
export function connectChannels(sides: readonly StreamSide[], endOf: (side: StreamSide) => ChannelEnd): readonly Connection[] {
  const channels = new Map<string, number>();
  // Bucket `2 * channel` has the left sides, the next one the right sides.
  const buckets = new Uint32Array(sides.length).map((_, side) => {
    const { channel, isLeft } = endOf(sides[side]);
    return entryOf(channels, channel, () => channels.size) * 2 + Number(!isLeft);
  });
  const rowsOf = sortIntoBuckets(sides.length, channels.size * 2, (side) => buckets[side]);
  const sidesOf = (bucket: number): StreamSide[] => Array.from(rowsOf(bucket), (side) => sides[side]);
  const connections: Connection[] = [];
  for (let channel = 0; channel < channels.size; channel++)
    connect({ left: sidesOf(channel * 2), right: sidesOf(channel * 2 + 1) }, connections);
  return connections;
}

/** Like {@link connectChannels}. The endpoints of a thread with the same key share one stream of bytes. */
export function connectIpcChannels(endpoints: readonly ThreadEndpoint[]): readonly Connection[] {
  const sides = [...Map.groupBy(endpoints, keyOf).values()].flatMap((sameKey) =>
    Array.from(Map.groupBy(sameKey, ({ thread }) => thread).values(), newSide),
  );
  return connectChannels(sides, ({ threadEndpoints }) => {
    const key = keyOf(threadEndpoints[0]);
    return { channel: key.slice(0, -1), isLeft: key.endsWith('p') };
  });
}

function keyOf({ of, index }: ThreadEndpoint): string {
  return of.endpoints[index].key;
}

function connect({ left, right }: Sides, connections: Connection[]): void {
  if (left.length === 1 && right.length === 1 && canBePeers(left[0], right[0])) {
    connections.push({ near: left[0], far: right[0] });
  } else if (left.length === 0 || right.length === 0) {
    for (const near of left) connections.push({ near, far: null });
    for (const near of right) connections.push({ near, far: null });
  } else {
    connectInOrder({ left, right }, connections);
  }
}

/**
 * Connects several connections with the same pair of addresses. They can only exist one after another, so both sides have the same order.
 */
function connectInOrder({ left, right }: Sides, connections: Connection[]): void {
  const byTime = (a: StreamSide, b: StreamSide): number => a.openedNs - b.openedNs;
  left.sort(byTime);
  right.sort(byTime);
  // The same private addresses can be in use in several networks at once.
  const isCertain =
    left.length === right.length &&
    isOnOneMachine(left) &&
    isOnOneMachine(right) &&
    left.every((near, index) => canBePeers(near, right[index]));
  if (isCertain) for (const [index, near] of left.entries()) connections.push({ near, far: right[index] });
  else for (const near of [...left, ...right]) connections.push({ near, far: 'ambiguous' });
}

export function canBePeers(one: StreamSide, other: StreamSide): boolean {
  return (one.read <= other.written || !isComplete(other)) && (other.read <= one.written || !isComplete(one));
}

function isOnOneMachine(sides: readonly StreamSide[]): boolean {
  return sides.every((side) => machineOfSide(side) === machineOfSide(sides[0]));
}

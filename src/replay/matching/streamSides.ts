// The sides of byte streams and the connections between them.

import type { ThreadEndpoint } from './threadEndpoints.ts';

/** One side of a connection. It usually has one endpoint; an IPC channel has one for user messages and one for Node's internal messages. */
export interface StreamSide {
  readonly threadEndpoints: readonly ThreadEndpoint[];
  readonly openedNs: number;
  /** Number of bytes written; `read` is the number of bytes read. */
  readonly written: number;
  readonly read: number;
}

export interface Connection {
  readonly near: StreamSide;
  /** Null if the peer was not traced; `ambiguous` if several sides are possible. */
  readonly far: StreamSide | 'ambiguous' | null;
}

export function newSide(threadEndpoints: readonly ThreadEndpoint[]): StreamSide {
  let openedNs = Number.POSITIVE_INFINITY;
  let written = 0;
  let read = 0;
  for (const { of, index, out, in: incoming } of threadEndpoints) {
    openedNs = Math.min(openedNs, of.endpoints[index].openedNs);
    written = Math.max(written, endOf(of, out[out.length - 1]));
    read = Math.max(read, endOf(of, incoming[incoming.length - 1]));
  }
  return { threadEndpoints, openedNs, written, read };
}

function endOf({ operations }: ThreadEndpoint['of'], row: number | undefined): number {
  return row === undefined ? 0 : operations.start[row] + operations.bytes[row];
}

export function machineOfSide({ threadEndpoints }: StreamSide): number {
  return threadEndpoints[0].of.machine ?? 0;
}

export function isComplete({ threadEndpoints }: StreamSide): boolean {
  return threadEndpoints.every(({ of }) => of.complete);
}

/** Checks whether two sides of byte streams can be peers: no byte may be read before it was written. O(rows of both sides). */
export function haveConsistentTimes(one: StreamSide, other: StreamSide): boolean {
  return isReadAfterWritten(one, other) && isReadAfterWritten(other, one);
}

function isReadAfterWritten(writer: StreamSide, reader: StreamSide): boolean {
  const from = writer.threadEndpoints[0];
  const to = reader.threadEndpoints[0];
  const slackNs = from.thread === to.thread ? 0 : from.of.clockErrorNs + to.of.clockErrorNs;
  let written = 0;
  let next = 0;
  for (const row of to.in) {
    const timeNs = to.of.operations.timeNs[row] + slackNs;
    for (; next < from.out.length && from.of.operations.timeNs[from.out[next]] <= timeNs; next++) written = endOfRow(from, from.out[next]);
    if (endOfRow(to, row) > written && !mayHaveLost(from, timeNs)) return false;
  }
  return true;
}

/** Whether records at this time may be missing. */
function mayHaveLost({ of }: ThreadEndpoint, timeNs: number): boolean {
  return !of.complete && of.endedNs < timeNs;
}

function endOfRow({ of: { operations } }: ThreadEndpoint, row: number): number {
  return operations.start[row] + operations.bytes[row];
}

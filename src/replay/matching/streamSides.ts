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

export function isComplete({ threadEndpoints }: StreamSide): boolean {
  return threadEndpoints.every(({ of }) => of.complete);
}

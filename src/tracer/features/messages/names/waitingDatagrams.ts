// Keeps a fact about each call of `Socket.send` until its datagram leaves, which is when Node.js has looked up its address.

import { makeRoom } from '../../../base/refusals.ts';

// Captured at startup, because the program may replace them.
const { isView } = ArrayBuffer;
const { isArray } = Array;
const { byteLength } = Buffer;

/** With more kinds of datagrams that wait for their address, all are forgotten. */
const maxWaiting = 1000;

/** The arguments are the data, perhaps an offset and a length, and the port unless the socket is connected. −1 if the data is invalid. */
export function sizeOfDatagram(args: readonly unknown[]): number {
  if (isArray(args[0])) return sizeOfList(args[0]);
  if (typeof args[0] !== 'string' && !isView(args[0])) return -1;
  return hasRange(args) ? (args[2] as number) : byteLength(args[0] as string);
}

function sizeOfList(list: readonly unknown[]): number {
  let bytes = 0;
  for (let at = 0; at < list.length; at++) {
    const part = list[at];
    if (typeof part !== 'string' && !isView(part)) return -1;
    bytes += byteLength(part as string);
  }
  return bytes;
}

export function hasRange(args: readonly unknown[]): boolean {
  return typeof args[1] === 'number' && typeof args[2] === 'number';
}

/** Lookups can end in any order. So the fact is unknown unless all waiting datagrams of one size and port have the same. */
export class WaitingDatagrams<Fact> {
  readonly #waiting = new Map<string, { readonly count: number; readonly fact: Fact | undefined }>();

  /** `commonOf`: what is still known about two facts that differ. */
  add(args: readonly unknown[], fact: Fact, commonOf?: (earlier: Fact, later: Fact) => Fact): void {
    const port = args[hasRange(args) ? 3 : 1];
    const key = `${sizeOfDatagram(args)} ${typeof port === 'string' || typeof port === 'number' ? +port : undefined}`;
    const others = this.#waiting.get(key) ?? { count: 0, fact };
    makeRoom(this.#waiting, maxWaiting, 'details');
    const isDecided = others.fact === fact || others.fact === undefined;
    this.#waiting.set(key, { count: others.count + 1, fact: isDecided ? others.fact : commonOf?.(others.fact, fact) });
  }

  /** `port`: undefined if the socket is connected. */
  take(bytes: number, port: number | undefined): Fact | undefined {
    if (this.#waiting.size === 0) return undefined;
    const key = `${bytes} ${port}`;
    const { count = 0, fact } = this.#waiting.get(key) ?? {};
    if (count > 1) this.#waiting.set(key, { count: count - 1, fact });
    else this.#waiting.delete(key);
    return fact;
  }
}

// The messages from one thread to another in order of their start, indexed to find the slowest of any range.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { MessageIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { MessageLookup, MessagePair } from './messageLookup.ts';

const blockSize = 64;
const noMessages = new Uint32Array(0);
const routes = new WeakMap<MessagePair, MessageRoute>();

/** O(messages of the pair) on the first call. */
export function routeOf(lookup: MessageLookup, pair: MessagePair): MessageRoute {
  if (!routes.has(pair)) routes.set(pair, new MessageRoute(lookup, pair));
  return routes.get(pair)!;
}

export class MessageRoute {
  readonly messages: Uint32Array;
  readonly #lookup: MessageLookup;
  readonly #slowestOfBlock: MessageIndex[] = [];
  /** By block: the latest end of its messages and all earlier ones. */
  readonly #latestEndNs: Nanoseconds[] = [];

  constructor(lookup: MessageLookup, pair: MessagePair) {
    this.#lookup = lookup;
    this.messages = pair.from < 0 ? pair.byReceive : pair.bySend;
    for (let first = 0, latestNs = -Infinity; first < this.messages.length; first += blockSize) {
      const end = Math.min(first + blockSize, this.messages.length);
      for (let at = first; at < end; at++) latestNs = Math.max(latestNs, lookup.endOf(this.messages[at]));
      this.#latestEndNs.push(latestNs);
      this.#slowestOfBlock.push(this.slowestIn(first, end));
    }
  }

  /** The number of messages that start before a time. */
  positionAt(timeNs: Nanoseconds): number {
    return countBefore(this.messages.length, (at) => this.#lookup.startOf(this.messages[at]) < timeNs);
  }

  /** The messages that started before a time and had not arrived by then. O(messages since the oldest of them). */
  inFlightAt(timeNs: Nanoseconds): Uint32Array {
    let first = blockSize * countBefore(this.#latestEndNs.length, (block) => this.#latestEndNs[block] < timeNs);
    const end = this.positionAt(timeNs);
    while (first < end && this.#lookup.endOf(this.messages[first]) < timeNs) first++;
    return first >= end ? noMessages : this.messages.subarray(first, end).filter((message) => this.#lookup.endOf(message) >= timeNs);
  }

  /** Among the positions [first, end), which must not be empty. */
  slowestIn(first: number, end: number): MessageIndex {
    let slowest = this.messages[first];
    for (let at = first, maxNs = 0; at < end;) {
      const ofBlock = at % blockSize === 0 && at + blockSize <= end ? this.#slowestOfBlock[at / blockSize] : undefined;
      const message = ofBlock ?? this.messages[at];
      const latencyNs = this.#lookup.latencyOf(message);
      at += ofBlock === undefined ? 1 : blockSize;
      if (latencyNs <= maxNs) continue;
      maxNs = latencyNs;
      slowest = message;
    }
    return slowest;
  }
}

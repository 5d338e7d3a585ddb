// The posts on the broadcast channels of one name, as columns.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { sortRows } from '../../model/columns/orderByTime.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

export class Posts {
  /** The posts by their start. */
  readonly order: Uint32Array;
  /** In the operations of the sender. */
  readonly row: Uint32Array;
  readonly startNs: Float64Array;
  readonly endNs: Float64Array;
  readonly isDelivered: Uint8Array;
  /** The posts within which their threads ended. Only a receive shows that such a message has left. */
  readonly unsure: Set<number> = new Set();
  readonly #channels: readonly ThreadEndpoint[];
  /** Index in {@link #channels}. */
  readonly #sender: Uint32Array;

  constructor(channels: readonly ThreadEndpoint[]) {
    const count = channels.reduce((sum, { out }) => sum + out.length, 0);
    this.#channels = channels;
    this.#sender = new Uint32Array(count);
    this.row = new Uint32Array(count);
    this.startNs = new Float64Array(count);
    this.endNs = new Float64Array(count);
    this.isDelivered = new Uint8Array(count);
    let post = 0;
    for (const [sender, { of, out, index }] of channels.entries()) {
      const { timeNs, bytes } = of.operations;
      for (const row of out) {
        this.#sender[post] = sender;
        this.row[post] = row;
        this.startNs[post] = timeNs[row];
        this.endNs[post++] = timeNs[row] + bytes[row];
      }
      if (out.length === 0 || of.endpoints[index].isLastSendUnsure !== true) continue;
      this.unsure.add(post - 1);
      this.endNs[post - 1] = Math.max(this.startNs[post - 1], of.endedNs);
    }
    this.order = sortRows(this.startNs);
  }

  senderOf(post: number): ThreadEndpoint {
    return this.#channels[this.#sender[post]];
  }

  /** Returns the end of the range of `posts`, starting at `first`, in which each post overlaps an earlier one. */
  endOfOverlap(posts: Uint32Array, first: number): number {
    let endNs = this.endNs[posts[first]];
    let end = first + 1;
    for (; end < posts.length && this.startNs[posts[end]] <= endNs; end++) endNs = Math.max(endNs, this.endNs[posts[end]]);
    return end;
  }

  areOfOneThread(posts: Uint32Array, first: number, end: number): boolean {
    const { thread } = this.senderOf(posts[first]);
    for (let at = first + 1; at < end; at++) if (this.senderOf(posts[at]).thread !== thread) return false;
    return true;
  }

  release(): void {
    for (const column of [this.order, this.row, this.startNs, this.endNs, this.#sender]) freeColumn(column);
  }
}

// Determines which buffers of different threads share the same memory, by following messages from the thread that created a buffer.
//
// The receiver of a message does not record which buffer was in it. A received buffer is identified only if exactly one buffer of the same
// size was sent to its thread. If the thread may have received buffers that were not recorded, none are identified.

import type { MatchedMessage } from '../matching/messageOperations.ts';
import type { ThreadSharing } from './threadSharing.ts';

export interface SharingThread {
  /** Equal for the threads of one process. */
  readonly process: number;
  readonly threadId: number;
  readonly sharing: ThreadSharing;
}

/** By thread, then by buffer: a number that is equal for the same memory; 0 if unknown. */
export type BufferIdentities = readonly (readonly number[])[];

/** O(threads + buffers + messages with buffers). */
export function identifyBuffers(threads: readonly SharingThread[], messages: readonly MatchedMessage[]): BufferIdentities {
  const identification = new Identification(threads);
  identification.follow(messages);
  return identification.identities;
}

interface BufferOfThread {
  readonly thread: number;
  readonly buffer: number;
}

/** The buffers of one size that a thread received. They are identified if only one buffer of this size can have been sent to the thread. */
interface SameSize {
  readonly buffers: readonly BufferOfThread[];
  /** Number of sent buffers whose identity is not known yet. */
  unknown: number;
  /** The identity of all known ones; 0 if none is known, −1 if they differ. */
  identity: number;
}

class Identification {
  readonly identities: number[][];
  readonly #threads: readonly SharingThread[];
  /** By thread: the sender's buffer for each buffer that was sent to it; undefined if it is unknown. */
  readonly #received: (BufferOfThread | undefined)[][];
  /** By thread, then buffer: what to do when it is identified. */
  readonly #waiting: Map<number, ((identity: number) => void)[]>[];
  readonly #identified: (BufferOfThread & { readonly identity: number })[] = [];

  constructor(threads: readonly SharingThread[]) {
    this.#threads = threads;
    this.#received = threads.map(() => []);
    this.#waiting = threads.map(() => new Map());
    this.identities = threads.map(({ sharing }) => sharing.buffers.map(() => 0));
  }

  follow(messages: readonly MatchedMessage[]): void {
    for (const { sendThread, sendRow, receiveThread } of messages) {
      if (sendThread < 0 || receiveThread < 0) continue;
      this.#addReceived(receiveThread, sendThread, this.#threads[sendThread].sharing.sent.get(sendRow) ?? []);
    }
    this.#followStarts();
    for (let thread = 0; thread < this.#threads.length; thread++) this.#followReceived(thread);
    let last = 0;
    for (const [thread, { sharing }] of this.#threads.entries())
      for (const [buffer, { key }] of sharing.buffers.entries()) if (key !== '') this.#identify({ thread, buffer }, ++last);
    for (let next = this.#identified.pop(); next !== undefined; next = this.#identified.pop())
      for (const notify of this.#waiting[next.thread].get(next.buffer) ?? []) notify(next.identity);
  }

  #addReceived(into: number, from: number, buffers: readonly number[]): void {
    for (const id of buffers) {
      const isKnown = this.identities[from][id - 1] !== undefined;
      this.#received[into].push(isKnown ? { thread: from, buffer: id - 1 } : undefined);
    }
  }

  /** Buffers in `workerData`: the creator and the worker record them in the same order. */
  #followStarts(): void {
    const keyOf = (process: number, threadId: number): string => `${process} ${threadId}`;
    const threadOf = new Map<string, number>();
    for (const [thread, { process, threadId }] of this.#threads.entries()) {
      const key = keyOf(process, threadId);
      if (!threadOf.has(key)) threadOf.set(key, thread);
    }
    for (const [creator, { process, sharing }] of this.#threads.entries()) {
      for (const { threadId, buffers } of sharing.workerDataSent) {
        const child = threadOf.get(keyOf(process, threadId));
        if (child === undefined) continue;
        this.#addReceived(child, creator, buffers);
        const { workerDataReceived } = this.#threads[child].sharing;
        if (workerDataReceived.length !== buffers.length) continue;
        for (const [position, id] of buffers.entries())
          this.#whenIdentified({ thread: creator, buffer: id - 1 }, (identity) =>
            this.#identify({ thread: child, buffer: workerDataReceived[position] - 1 }, identity),
          );
      }
    }
  }

  #followReceived(thread: number): void {
    const received = this.#received[thread];
    if (received.includes(undefined)) return;
    const own = this.#threads[thread].sharing.buffers.map(({ bytes, key }, buffer) => ({ thread, buffer, bytes, key }));
    const bySize = Map.groupBy(own, ({ bytes }) => bytes);
    const sizes = new Map<number, SameSize>();
    for (const [bytes, buffers] of bySize) {
      const unidentified = buffers.filter(({ key }) => key === '');
      if (unidentified.length > 0) sizes.set(bytes, { buffers: unidentified, unknown: 0, identity: 0 });
    }
    // A clone of the thread's own buffer has no key either, so the buffers that it created are candidates too.
    const created = own.filter(({ key }) => key !== '');
    for (const source of [...(received as readonly BufferOfThread[]), ...created]) {
      const sameSize = sizes.get(this.#threads[source.thread].sharing.buffers[source.buffer].bytes);
      if (sameSize === undefined) continue;
      sameSize.unknown++;
      this.#whenIdentified(source, (identity) => this.#addCandidate(sameSize, identity));
    }
  }

  #addCandidate(sameSize: SameSize, identity: number): void {
    sameSize.unknown--;
    sameSize.identity = sameSize.identity === 0 || sameSize.identity === identity ? identity : -1;
    if (sameSize.unknown > 0 || sameSize.identity < 0) return;
    for (const buffer of sameSize.buffers) this.#identify(buffer, identity);
  }

  #whenIdentified({ thread, buffer }: BufferOfThread, notify: (identity: number) => void): void {
    const waiting = this.#waiting[thread].get(buffer);
    if (waiting === undefined) this.#waiting[thread].set(buffer, [notify]);
    else waiting.push(notify);
  }

  /** Does nothing if the buffer does not exist or is already identified. */
  #identify({ thread, buffer }: BufferOfThread, identity: number): void {
    if (this.identities[thread][buffer] !== 0) return;
    this.identities[thread][buffer] = identity;
    this.#identified.push({ thread, buffer, identity });
  }
}

// Determines which buffers of different threads share the same memory, by following messages from the thread that created a buffer.
//
// The receiver of a message does not record which buffer was in it. A received buffer is identified only if exactly one buffer of the same
// size was sent to its thread. If the thread may have received buffers that were not recorded, none are identified.

import { entryOf } from '../../model/entryOf.ts';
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

interface BufferOfThread {
  readonly thread: number;
  readonly buffer: number;
}

/** The buffers of one size that a thread received. They are identified if only one buffer of this size can have been sent to the thread. */
interface SameSize {
  readonly thread: number;
  readonly buffers: number[];
  /** Number of sent buffers whose identity is not known yet. */
  unknown: number;
  /** The identity of all known ones; 0 if none is known, −1 if they differ. */
  identity: number;
}

/** O(threads + buffers + buffers in messages). */
export class BufferIdentification {
  #identities: number[][] = [];
  readonly #threads: readonly SharingThread[];
  /** By thread: the buffers that were sent to it, each once, as `index × threads + sender`; −1 for unknown ones. */
  readonly #received = new Map<number, Set<number>>();
  /** By thread, then buffer: what to do when it is identified. */
  #waiting: Map<number, ((identity: number) => void)[]>[] = [];
  readonly #identified: (BufferOfThread & { readonly identity: number })[] = [];

  constructor(threads: readonly SharingThread[]) {
    this.#threads = threads;
  }

  addMessage({ sendThread, sendRow, receiveThread }: MatchedMessage): void {
    if (sendThread < 0 || receiveThread < 0) return;
    for (const id of this.#threads[sendThread].sharing.sent.get(sendRow)) this.#addReceived(receiveThread, sendThread, id);
  }

  /** Call it once, after all messages were added. */
  finish(): BufferIdentities {
    this.#waiting = this.#threads.map(() => new Map());
    this.#identities = this.#threads.map(({ sharing }) => sharing.bufferBytes.map(() => 0));
    this.#followStarts();
    for (let thread = 0; thread < this.#threads.length; thread++) this.#followReceived(thread);
    let last = 0;
    for (const [thread, { sharing }] of this.#threads.entries())
      for (const [buffer, isOwn] of sharing.isOwnBuffer.entries()) if (isOwn) this.#identify({ thread, buffer }, ++last);
    for (let next = this.#identified.pop(); next !== undefined; next = this.#identified.pop())
      for (const notify of this.#waiting[next.thread].get(next.buffer) ?? []) notify(next.identity);
    return this.#identities;
  }

  #addReceived(into: number, from: number, id: number): void {
    const isKnown = this.#threads[from].sharing.bufferBytes[id - 1] !== undefined;
    entryOf(this.#received, into, () => new Set()).add(isKnown ? (id - 1) * this.#threads.length + from : -1);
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
        for (const id of buffers) this.#addReceived(child, creator, id);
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
    const received = this.#received.get(thread) ?? new Set();
    if (received.has(-1)) return;
    const { bufferBytes, isOwnBuffer } = this.#threads[thread].sharing;
    const sizes = new Map<number, SameSize>();
    for (const [buffer, bytes] of bufferBytes.entries())
      if (!isOwnBuffer[buffer]) entryOf(sizes, bytes, () => ({ thread, buffers: [], unknown: 0, identity: 0 })).buffers.push(buffer);
    const addSource = (source: BufferOfThread): void => {
      const sameSize = sizes.get(this.#threads[source.thread].sharing.bufferBytes[source.buffer]);
      if (sameSize === undefined) return;
      sameSize.unknown++;
      this.#whenIdentified(source, (identity) => this.#addCandidate(sameSize, identity));
    };
    const { length } = this.#threads;
    for (const sent of received) addSource({ thread: sent % length, buffer: Math.floor(sent / length) });
    // A clone of the thread's own buffer has no key either, so the buffers that it created are candidates too.
    for (const [buffer, isOwn] of isOwnBuffer.entries()) if (isOwn) addSource({ thread, buffer });
  }

  #addCandidate(sameSize: SameSize, identity: number): void {
    sameSize.unknown--;
    sameSize.identity = sameSize.identity === 0 || sameSize.identity === identity ? identity : -1;
    if (sameSize.unknown > 0 || sameSize.identity < 0) return;
    for (const buffer of sameSize.buffers) this.#identify({ thread: sameSize.thread, buffer }, identity);
  }

  #whenIdentified({ thread, buffer }: BufferOfThread, notify: (identity: number) => void): void {
    const waiting = this.#waiting[thread].get(buffer);
    if (waiting === undefined) this.#waiting[thread].set(buffer, [notify]);
    else waiting.push(notify);
  }

  /** Does nothing if the buffer does not exist or is already identified. */
  #identify({ thread, buffer }: BufferOfThread, identity: number): void {
    if (this.#identities[thread][buffer] !== 0) return;
    this.#identities[thread][buffer] = identity;
    this.#identified.push({ thread, buffer, identity });
  }
}

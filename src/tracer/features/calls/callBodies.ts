// Records a keyed hash of the body of an outgoing call, by which a retry differs from another request to the same URL.
//
// Most calls neither fail nor overlap with one to their target. So a body is only kept, without a copy, and is hashed when it matters.

import type { HttpCall } from '../../resources/httpMessages.ts';
import type { Tracer } from '../../sources/feature.ts';
import { type BodyListener, followBody } from '../../sources/sentBodies.ts';
import { linksOf } from '../messages/links.ts';

type Chunk = string | Uint8Array;

/** A larger body is equal to no other one. The limit counts the characters of a string. */
const maxBodyBytes = 1e6;
// Captured at startup, because the program may replace it.
const { isView } = ArrayBuffer;

export class CallBody implements BodyListener {
  readonly #record: (chunks: readonly Chunk[]) => void;
  /** Undefined once the body is recorded, or is too large. */
  #chunks: Chunk[] | undefined = [];
  #size = 0;
  #isComplete = false;
  #isWanted = false;

  constructor(record: (chunks: readonly Chunk[]) => void) {
    this.#record = record;
  }

  get isEmpty(): boolean {
    return this.#size === 0;
  }

  add(chunk: unknown): void {
    if (this.#chunks === undefined || (typeof chunk !== 'string' && !isView(chunk))) return;
    this.#size += (chunk as Chunk).length;
    if (this.#size > maxBodyBytes) this.#chunks = undefined;
    else this.#chunks[this.#chunks.length] = chunk as Chunk;
  }

  complete(): void {
    this.#isComplete = true;
    if (this.#isWanted) this.want();
  }

  /** Records the hash now, or when the whole body has been sent. */
  want(): void {
    this.#isWanted = true;
    if (!this.#isComplete || this.#chunks === undefined) return;
    this.#record(this.#chunks);
    this.#chunks = undefined;
  }
}

/** Undefined for the methods without a body. */
export function followCallBody(tracer: Tracer, call: HttpCall, callNs: number): CallBody | undefined {
  if (call.method === 'GET' || call.method === 'HEAD') return undefined;
  const body = new CallBody((chunks) => {
    const hash = linksOf(tracer).keyOfChunks(chunks);
    if (hash !== 0) tracer.recorder.observe('callBody', 0, { callNs, body: hash }, true);
  });
  followBody(call, body);
  return body;
}

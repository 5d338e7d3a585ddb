// Records a keyed hash of the body of an outgoing call, by which a retry differs from another request to the same URL.
//
// Most calls neither fail nor overlap with one to their target. So a body is only kept, without a copy, and is hashed when it matters.

import { subscribe } from '../../base/guard.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { observeInstance } from '../../base/patch.ts';
import { dataProperty } from '../../base/properties.ts';
import type { HttpCall } from '../../resources/httpMessages.ts';
import type { Tracer } from '../../sources/feature.ts';
import { linksOf } from '../messages/links.ts';

type Chunk = string | Uint8Array;

const part = 'outgoing calls';
/** A larger body is equal to no other one. The limit counts the characters of a string. */
const maxBodyBytes = 1e6;
// Captured at startup, because the program may replace it.
const { isView } = ArrayBuffer;

export class CallBody {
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

export class CallBodies {
  readonly #tracer: Tracer;
  /** By the request or the stream of a client. */
  readonly #bodies = new SafeWeakMap<object, CallBody>();
  #isSubscribed = false;

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  /** Undefined for the methods without a body. */
  follow({ client, request, method, bodyLength }: HttpCall, callNs: number): CallBody | undefined {
    if (method === 'GET' || method === 'HEAD') return undefined;
    const body = new CallBody((chunks) => this.#record(chunks, callNs));
    const hasNone = bodyLength === 0 || (client === 'undici' && dataProperty(request, 'body') === null);
    if (hasNone) body.complete();
    else if (client === 'node:http') followNodeRequest(request, body);
    else this.#followChannels(request, body);
    return body;
  }

  #followChannels(request: object, body: CallBody): void {
    this.#bodies.set(request, body);
    if (this.#isSubscribed) return;
    this.#isSubscribed = true;
    const bodyOf = (key: unknown): CallBody | undefined => this.#bodies.get(key as object);
    // Older versions report the end of a body, but not its chunks.
    const complete = (sent: CallBody | undefined): unknown => sent?.isEmpty === false && sent.complete();
    subscribe(part, 'undici:request:bodyChunkSent', (message) => bodyOf(message.request)?.add(message.chunk));
    subscribe(part, 'undici:request:bodySent', (message) => complete(bodyOf(message.request)));
    subscribe(part, 'http2.client.stream.bodyChunkSent', ({ stream, writev, data }) => {
      const chunks = (writev ? data : [data]) as readonly unknown[];
      for (let at = 0; at < chunks.length; at++)
        bodyOf(stream)?.add(writev ? (dataProperty(chunks[at], 'chunk') ?? chunks[at]) : chunks[at]);
    });
    subscribe(part, 'http2.client.stream.bodySent', ({ stream }) => complete(bodyOf(stream)));
  }

  #record(chunks: readonly Chunk[], callNs: number): void {
    const body = linksOf(this.#tracer).keyOfChunks(chunks);
    if (body !== 0) this.#tracer.recorder.observe('callBody', 0, { callNs, body }, true);
  }
}

function followNodeRequest(request: object, body: CallBody): void {
  observeInstance(part, request, 'write', { before: (_, args) => body.add(args[0]), raisesLimit: true });
  observeInstance(part, request, 'end', {
    before(_, args) {
      body.add(args[0]);
      body.complete();
    },
    raisesLimit: true,
  });
}

// Records HTTP/1 messages at level `watch`, where no hook reports reads: a message is received when its header has been parsed.

import { subscribe } from '../../base/guard.ts';
import { dataProperty, ownerOf } from '../../base/properties.ts';
import { RequestBudget } from '../requests/requestBudget.ts';
import type { MessageRecorder } from './messageRecorder.ts';
import type { Stream, Streams } from './streams.ts';

/** How long no message is recorded after the budget was used up. Then whole exchanges are recorded again, not single writes. */
const pauseNs = 1e9;

interface Dependencies {
  readonly recorder: MessageRecorder;
  readonly resources: { readonly isEnabled: boolean; readonly interruptions: number };
  readonly streams: Streams;
  /** Returns the stream of a handle; undefined unless it is connected. */
  adopt(handle: object): Stream | undefined;
  /** Patches the prototypes of a handle. */
  patch(handle: object): void;
}

interface WithSocket {
  readonly socket?: { readonly _handle?: object | null } | null;
}

export class WatchedHttp {
  readonly #parts: Dependencies;
  readonly #budget = new RequestBudget(() =>
    this.#parts.recorder.note('Under load, level watch records only some HTTP messages, so other requests have no arrows.'),
  );
  #pausedUntilNs = 0;
  #pauses = 0;
  /** By stream: where the peer's next message starts, which is known after a write, unless writes were missed since. */
  readonly #nextMessage = new WeakMap<Stream, { readonly offset: number; readonly period: number }>();
  /** By request of undici: its handle. Also by handle. */
  readonly #undiciHandles = new WeakMap<object, object>();

  /** To be created before other listeners of undici, which need its streams. */
  constructor(parts: Dependencies) {
    this.#parts = parts;
    // A client may do nothing else that reads the clock.
    for (const channel of ['http.client.request.created', 'undici:request:create'])
      subscribe('messages', channel, () => parts.resources.isEnabled || parts.recorder.now());
    this.#onHandle('http.client.request.start', parts.patch, 'request');
    this.#onHandle('http.client.response.finish', (handle) => this.#receive(handle), 'response');
    this.#onHandle('undici:client:sendHeaders', (handle, { request }) => {
      this.#undiciHandles.set(request as object, handle).set(handle, handle);
      parts.adopt(handle);
    });
    subscribe('messages', 'undici:request:headers', ({ request }) => {
      const handle = this.#undiciHandles.get(request as object);
      if (handle !== undefined && this.isRecording) this.#receive(handle);
    });
  }

  onRequest(handle: object): void {
    if (!this.isRecording) return this.#budget.skip();
    // Also for Unix sockets, which can't be adopted: their requests end when they are closed.
    this.#parts.patch(handle);
    this.#receive(handle);
  }

  /** To be called before a write while {@link isRecording}. Returns undefined if the write is not to be recorded. */
  streamOfWrite(handle: object): Stream | undefined {
    if (!dataProperty(ownerOf(handle), '_httpMessage') && !this.#undiciHandles.has(handle)) return undefined;
    const stream = this.#parts.adopt(handle);
    if (stream === undefined) return undefined;
    this.#nextMessage.set(stream, { offset: stream.handle.bytesRead, period: this.#period });
    const nowNs = this.#parts.recorder.now();
    if (this.#budget.take(nowNs, true)) return stream;
    this.#pausedUntilNs = nowNs + pauseNs;
    this.#pauses++;
    return undefined;
  }

  /** Changes whenever a write may have been missed here. */
  get #period(): number {
    return this.#pauses + this.#parts.resources.interruptions;
  }

  get isRecording(): boolean {
    return !this.#parts.resources.isEnabled && this.#parts.recorder.clock.time >= this.#pausedUntilNs;
  }

  /** `owner`: the property of the channel's message that has the socket, unless the message itself has it. */
  #onHandle(channel: string, listener: (handle: object, message: Readonly<Record<string, unknown>>) => void, owner?: string): void {
    subscribe('messages', channel, (message) => {
      const handle = this.isRecording && ((owner === undefined ? message : message[owner]) as WithSocket).socket?._handle;
      if (handle) listener(handle, message);
    });
  }

  #receive(handle: object): void {
    const stream = this.#parts.adopt(handle);
    if (stream === undefined) return;
    const next = this.#nextMessage.get(stream);
    this.#nextMessage.delete(stream);
    if (next?.period === this.#period) this.#parts.streams.reading(stream, next.offset);
    else if (stream.endpoint === 0 && stream.handle.bytesWritten === 0) this.#parts.streams.reading(stream, 0);
  }
}

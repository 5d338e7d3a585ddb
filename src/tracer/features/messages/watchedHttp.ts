// Records HTTP/1 messages at level `watch`, where no hook reports reads: a message is received when its header has been parsed.

import { dataProperty, ownerOf } from '../../base/properties.ts';
import type { HttpCall } from '../../resources/httpMessages.ts';
import { shared, type Tracer } from '../../sources/feature.ts';
import { observeClassOf } from '../../sources/sockets.ts';
import { RequestBudget } from '../requests/requestBudget.ts';
import type { Stream } from './stream.ts';
import { streamsOf } from './streams.ts';

/** How long no message is recorded after the budget was used up. Then whole exchanges are recorded again, not single writes. */
const pauseNs = 1e9;

export const watchedHttpOf: (tracer: Tracer) => WatchedHttp = shared((tracer) => new WatchedHttp(tracer));

class WatchedHttp {
  readonly #tracer: Tracer;
  readonly #budget = new RequestBudget(() =>
    this.#tracer.recorder.note(
      'Under load, level watch records only some HTTP messages, so the other requests have no arrows on the timeline.',
    ),
  );
  #pausedUntilNs = 0;
  #pauses = 0;
  /** By stream: where the peer's next message starts, which is known after a write, unless writes were missed since. */
  readonly #nextMessage = new WeakMap<Stream, { readonly offset: number; readonly period: number }>();
  readonly #undiciHandles = new WeakSet<object>();

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  onCallSent({ client, socket }: HttpCall): void {
    const handle = this.isRecording && socket?._handle;
    if (!handle) return;
    if (client !== 'undici') return observeClassOf(handle, this.#tracer.recorder);
    this.#undiciHandles.add(handle);
    streamsOf(this.#tracer).adopt(handle);
  }

  onResponse({ client, socket }: HttpCall): void {
    const handle = this.isRecording && socket?._handle;
    if (handle && (client !== 'undici' || this.#undiciHandles.has(handle))) this.#receive(handle);
  }

  onRequest(handle: object): void {
    if (!this.isRecording) return this.#budget.skip();
    // Also for Unix sockets, which can't be adopted: their requests end when they are closed.
    observeClassOf(handle, this.#tracer.recorder);
    this.#receive(handle);
  }

  /** To be called before a write. Returns undefined if the write is not to be recorded. */
  streamOfWrite(handle: object): Stream | undefined {
    if (!this.isRecording || (!dataProperty(ownerOf(handle), '_httpMessage') && !this.#undiciHandles.has(handle))) return undefined;
    const stream = streamsOf(this.#tracer).adopt(handle);
    if (stream === undefined) return undefined;
    this.#nextMessage.set(stream, { offset: stream.handle.bytesRead, period: this.#period });
    const nowNs = this.#tracer.recorder.now();
    if (this.#budget.take(nowNs, true)) return stream;
    this.#pausedUntilNs = nowNs + pauseNs;
    this.#pauses++;
    return undefined;
  }

  /** Changes whenever a write may have been missed here. */
  get #period(): number {
    return this.#pauses + this.#tracer.resources.interruptions;
  }

  get isRecording(): boolean {
    return !this.#tracer.resources.isEnabled && this.#tracer.recorder.clock.time >= this.#pausedUntilNs;
  }

  #receive(handle: object): void {
    const stream = streamsOf(this.#tracer).adopt(handle);
    if (stream === undefined) return;
    const next = this.#nextMessage.get(stream);
    this.#nextMessage.delete(stream);
    if (next?.period === this.#period) streamsOf(this.#tracer).reading(stream, next.offset);
    else if (stream.endpoint === 0 && stream.handle.bytesWritten === 0) streamsOf(this.#tracer).reading(stream, 0);
  }
}

// Records the bytes that sockets and pipes of this thread write and read, by offset in the stream.

import { fail } from '../../base/guard.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { shared, type Tracer } from '../../sources/feature.ts';
import { observeClassOf } from '../../sources/sockets.ts';
import type { RecordedResources } from '../../tasks/asyncResources.ts';
import { defineEndpoint } from './endpoints.ts';
import { HttpNames } from './httpNames.ts';
import { type Listeners, listenersOf } from './listeners.ts';
import { PipeIdentities } from './pipeIdentity.ts';
import { proxyLinksOf } from './proxyLinks.ts';
import { tcpIdentity } from './socketIdentity.ts';
import { type Identity, Stream, type StreamHandle } from './stream.ts';
import { recordTlsSession } from './tlsSession.ts';

export const streamsOf: (tracer: Tracer) => Streams = shared((tracer) => new Streams(tracer));

export class Streams {
  readonly #recorder: Recorder;
  readonly #resources: RecordedResources;
  readonly pipes: PipeIdentities;
  readonly #http: HttpNames;
  readonly #userListeners: Listeners;
  readonly #streams = new WeakMap<object, Stream>();
  /** Saves a lookup for each write of a server. */
  #hasChannel = false;

  constructor(tracer: Tracer) {
    this.#recorder = tracer.recorder;
    this.#resources = tracer.resources;
    this.pipes = new PipeIdentities(tracer.contract.externalPipes ?? []);
    this.#http = new HttpNames(tracer.recorder, proxyLinksOf(tracer));
    this.#userListeners = listenersOf(tracer);
  }

  of(handle: object | null | undefined): Stream | undefined {
    return this.#streams.get(handle!);
  }

  /** Undefined unless the handle is an IPC channel. */
  ofChannel(handle: object): Stream | undefined {
    const stream = this.#hasChannel ? this.#streams.get(handle) : undefined;
    return stream?.identity?.transport === 'ipc' ? stream : undefined;
  }

  /** As {@link of}, but adds a TCP or TLS socket that was opened while the async hook was disabled. */
  adopt(handle: object): Stream | undefined {
    const known = this.#streams.get(handle);
    const type = known === undefined ? handle.constructor.name : '';
    if ((type !== 'TCP' && type !== 'TLSWrap') || tcpIdentity(handle as StreamHandle, 'tcp') === null) return known;
    const stream = this.#add(handle as StreamHandle);
    stream.kind = type === 'TCP' ? 'tcp' : 'tls';
    return stream;
  }

  #add(handle: StreamHandle): Stream {
    const stream = new Stream(handle);
    observeClassOf(handle, this.#recorder);
    this.#streams.set(handle, stream);
    return stream;
  }

  /** Records a handle whose callbacks run under `asyncId`. A handle can have several async ids. */
  follow(handle: StreamHandle, asyncId: number): Stream {
    const known = this.#streams.get(handle);
    const stream = known ?? this.#add(handle);
    if (known === undefined) stream.interruptions = this.#resources.interruptions;
    else this.#skipUnobserved(stream);
    if (stream.watched.includes(asyncId)) return stream;
    stream.watched.push(asyncId);
    this.#resources.watch(asyncId, (timeNs) => this.#onCallback(stream, timeNs));
    return stream;
  }

  /** Skips the bytes that may have been read while the async hook was disabled, because it is unknown when they arrived. An IPC channel reports all reads. */
  #skipUnobserved(stream: Stream): void {
    if (stream.interruptions === this.#resources.interruptions || stream.identity?.transport === 'ipc') return;
    stream.interruptions = this.#resources.interruptions;
    stream.read = stream.handle.bytesRead;
    stream.responseStart = stream.read;
    stream.isResponseNamed = true;
  }

  identify(stream: Stream, identity: Identity): void {
    stream.identity = identity;
    this.#hasChannel ||= identity.transport === 'ipc';
  }

  /** To be called when a handle is reused for another request. It gets a new async id, and the previous one is no longer used. */
  renew(handle: StreamHandle, asyncId: number): void {
    const stream = this.#streams.get(handle);
    if (stream !== undefined) this.unfollow(stream);
    this.follow(handle, asyncId);
  }

  /**
   * Records a write. To be called before the bytes are written, because the receiver may read them before the call returns.
   * Returns the offset of the write; −1 if it has no record.
   */
  writing(stream: Stream, timeNs: number, bytes: number, internal: boolean): number {
    if (!(bytes > 0) || !this.ensureIdentified(stream)) return -1;
    this.#skipUnobserved(stream);
    const start = stream.handle.bytesWritten;
    this.#http.writing(stream, start, timeNs);
    this.#recorder.begin().write(timeNs, internal ? this.#internalEndpoint(stream) : stream.endpoint, start, bytes);
    return start;
  }

  /** Records the bytes that were written before the stream could be identified, and that have yet to leave. */
  wroteEarlier(stream: Stream, timeNs: number): void {
    const bytes = stream.handle.bytesWritten;
    if (bytes > 0) this.#recorder.begin().write(timeNs, stream.endpoint, 0, bytes);
  }

  /** Records that the bytes from `start` on have been read just now. For use while the async hook is disabled. */
  reading(stream: Stream, start: number): void {
    this.#skipUnobserved(stream);
    stream.read = stream.responseStart = start;
    this.#onCallback(stream, this.#recorder.now());
  }

  /** Records the last read of an IPC channel, unless the async hook has reported it. */
  channelRead(handle: object): void {
    const stream = this.#streams.get(handle);
    if (stream !== undefined && stream.handle.bytesRead > stream.read) this.#onCallback(stream, this.#recorder.now());
  }

  /** Stops observing the stream's callbacks. */
  unfollow(stream: Stream): void {
    const watched = stream.watched.splice(0);
    for (let index = 0; index < watched.length; index++) this.#resources.unwatch(watched[index]!);
  }

  /** `isCounted`: whether the stream is recorded even if it was never used. */
  closing(stream: Stream, isCounted: boolean): void {
    this.unfollow(stream);
    if (stream.endpoint === 0 && !(isCounted && this.ensureIdentified(stream))) return;
    this.#skipUnobserved(stream);
    const time = this.#recorder.now();
    this.#http.read(stream, time);
    this.#recorder.begin().endpointClosed(time, stream.endpoint);
  }

  /** Node calls back after each read, but also for other reasons, so `bytesRead` shows whether something was read. */
  #onCallback(stream: Stream, timeNs: number): void {
    try {
      stream.beforeCallback?.();
      stream.beforeCallback = undefined;
      this.#skipUnobserved(stream);
      const { bytesRead } = stream.handle;
      const start = stream.read;
      if (!(bytesRead > start) || !this.ensureIdentified(stream)) return;
      this.#http.read(stream, timeNs);
      stream.read = bytesRead;
      this.#userListeners.beforeData(stream.handle);
      this.#recorder.begin().read(timeNs, stream.endpoint, start, bytesRead - start);
    } catch (error) {
      fail('messages', error);
    }
  }

  /** Identifies the stream and defines its endpoint, if that has not happened yet. Returns false if it can't be identified. */
  ensureIdentified(stream: Stream): boolean {
    if (stream.lacksSession) stream.lacksSession = !recordTlsSession(this.#recorder, stream.endpoint, stream.handle);
    if (stream.endpoint !== 0) return true;
    const { kind, handle } = stream;
    const identity = stream.identity ?? (kind === 'pipe' ? this.pipes.identify(handle) : kind && tcpIdentity(handle, kind));
    if (!identity) return false;
    stream.identity = identity;
    stream.endpoint = defineEndpoint(this.#recorder, identity.transport, identity.key);
    if (identity.transport === 'tcp' || identity.transport === 'tls' || identity.transport === 'unix')
      this.recordHandle(stream.endpoint, stream.handle);
    stream.lacksSession = identity.transport === 'tls' && !recordTlsSession(this.#recorder, stream.endpoint, stream.handle);
    return true;
  }

  /** Records which socket an endpoint uses. Without the async hook, its `connect` or accept has no records. */
  recordHandle(endpoint: number, handle: StreamHandle): void {
    if (!this.#resources.isEnabled) return;
    const asyncId = (handle._parent ?? handle).getAsyncId?.() ?? 0;
    if (asyncId > 0) this.#recorder.begin().endpointHandle(endpoint, asyncId);
  }

  #internalEndpoint(stream: Stream): number {
    const key = stream.identity?.key ?? '';
    if (stream.internalEndpoint === 0) stream.internalEndpoint = defineEndpoint(this.#recorder, 'ipcInternal', key);
    return stream.internalEndpoint;
  }
}

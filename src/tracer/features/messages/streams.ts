// Records the bytes that sockets and pipes of this thread write and read, by offset in the stream.

import type { Transport } from '../../../model/vocabulary.ts';
import { fail } from '../../base/guard.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import { defineEndpoint, type MessageRecorder } from './messageRecorder.ts';
import type { Framing, WriteFormat } from './names/framings.ts';
import { recordTlsSession } from './tlsSession.ts';

/** Node's internal handle of a socket or pipe. */
export interface StreamHandle {
  readonly bytesRead: number;
  readonly bytesWritten: number;
  readonly fd?: number;
  /** Of a TLS handle: that of its socket. */
  readonly _parent?: Partial<StreamHandle> | null;
  getAsyncId(): number;
}

export interface Identity {
  readonly transport: Transport;
  readonly key: string;
}

export interface Stream {
  readonly handle: StreamHandle;
  /** The endpoint's id; 0 until the stream is identified. */
  endpoint: number;
  /** The endpoint of Node's internal messages on an IPC channel; 0 until there is one. */
  internalEndpoint: number;
  /** Null until it is known. */
  identity: Identity | null;
  /** Whether it is a TLS connection whose session has yet to be recorded. */
  lacksSession: boolean;
  /** The number of bytes read, according to the records written so far. */
  read: number;
  /** The value of `AsyncResources.interruptions` for which `read` is valid; -1 if there is none. */
  interruptions: number;
  /** The HTTP message to which the last write belonged. */
  httpMessage: object | undefined;
  /** Whether the name of the response to `httpMessage` has been recorded. */
  isResponseNamed: boolean;
  /** The offset of the first byte read after `httpMessage` started. */
  responseStart: number;
  /** Finds the messages in its writes. Undefined before the first one. */
  framing: Framing | WriteFormat | undefined;
  /** The offset up to which `framing` has seen the bytes. */
  namedUntil: number;
  /** Async ids whose callbacks are observed. */
  readonly watched: number[];
}

/** Determines the identity of a handle in use. Null if it is not known yet, or the handle is not recorded. */
export type Identify = (handle: StreamHandle) => Identity | null;

/**
 * Called before a write or read is recorded. Records written by the listener must use `timeNs`, because a later time would
 * delay the records that follow.
 */
export interface StreamListener {
  writing(stream: Stream, start: number, timeNs: number): void;
  /** Also called before the stream is closed. */
  read(stream: Stream, timeNs: number): void;
}

interface DataListeners {
  /** Called before a read is recorded. */
  beforeData(handle: StreamHandle): void;
}

export class Streams {
  readonly #recorder: MessageRecorder;
  readonly #resources: AsyncResources;
  readonly #identify: Identify;
  readonly #listener: StreamListener;
  readonly #userListeners: DataListeners;
  readonly #streams = new WeakMap<object, Stream>();
  /** Saves a lookup for each write of a server. */
  #hasChannel = false;

  constructor(
    recorder: MessageRecorder,
    resources: AsyncResources,
    identify: Identify,
    listener: StreamListener,
    userListeners: DataListeners,
  ) {
    this.#recorder = recorder;
    this.#resources = resources;
    this.#identify = identify;
    this.#listener = listener;
    this.#userListeners = userListeners;
  }

  of(handle: object): Stream | undefined {
    return this.#streams.get(handle);
  }

  /** Undefined unless the handle is an IPC channel. */
  ofChannel(handle: object): Stream | undefined {
    const stream = this.#hasChannel ? this.#streams.get(handle) : undefined;
    return stream?.identity?.transport === 'ipc' ? stream : undefined;
  }

  /** Records the writes of a handle that may have been used before. */
  add(handle: StreamHandle): Stream {
    const stream: Stream = {
      handle,
      endpoint: 0,
      internalEndpoint: 0,
      identity: null,
      lacksSession: false,
      read: 0,
      interruptions: -1,
      httpMessage: undefined,
      isResponseNamed: false,
      responseStart: 0,
      framing: undefined,
      namedUntil: 0,
      watched: [],
    };
    this.#streams.set(handle, stream);
    return stream;
  }

  /** Records a handle whose callbacks run under `asyncId`. A handle can have several async ids. */
  follow(handle: StreamHandle, asyncId: number): Stream {
    const known = this.#streams.get(handle);
    const stream = known ?? this.add(handle);
    if (known === undefined) stream.interruptions = this.#resources.interruptions;
    else this.#skipUnobserved(stream);
    if (stream.watched.includes(asyncId)) return stream;
    stream.watched.push(asyncId);
    this.#resources.watch(asyncId, (timeNs) => this.#onCallback(stream, timeNs));
    return stream;
  }

  /** Skips the bytes that may have been read while the async hook was disabled, because it is unknown when they arrived. */
  #skipUnobserved(stream: Stream): void {
    if (stream.interruptions === this.#resources.interruptions) return;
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
    this.#listener.writing(stream, start, timeNs);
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
    this.#listener.read(stream, time);
    this.#recorder.begin().endpointClosed(time, stream.endpoint);
  }

  /** Node calls back after each read, but also for other reasons, so `bytesRead` shows whether something was read. */
  #onCallback(stream: Stream, timeNs: number): void {
    try {
      this.#skipUnobserved(stream);
      const { bytesRead } = stream.handle;
      const start = stream.read;
      if (!(bytesRead > start) || !this.ensureIdentified(stream)) return;
      this.#listener.read(stream, timeNs);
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
    const identity = stream.identity ?? this.#identify(stream.handle);
    if (identity === null) return false;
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

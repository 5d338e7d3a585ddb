// One end of a simulated TCP connection, Unix socket or pipe, or a server. Its native handle exists, but has no descriptor.

import { type Address, type Input, type KeepAliveTimes, windowBytes } from '../../model/schedule/lockstep.ts';
import type { StepKind } from '../../model/schedule/stepKinds.ts';
import type { Operation } from '../operations.ts';
import { readIntoUserBuffer } from '../sources/userBuffers.ts';
import { requestIn, StreamNamer } from './messageNamer.ts';
import type { Endpoint, NativeHandle, World } from './world.ts';

export interface StreamHandle extends NativeHandle {
  onread(buffer: ArrayBufferLike | undefined): Uint8Array | undefined;
  onconnection(status: number, client: object): void;
}

type ConnectionError = 'ECONNRESET' | 'ETIMEDOUT';
type Done = (status: number) => void;

/** A write that waits for room, or the end of the stream behind such writes. */
interface Waiting {
  text: string | null;
  readonly done: Done;
}

/** The size of libuv's buffer for one read. */
const chunkBytes = 1 << 16;

export class Stream implements Endpoint {
  readonly id: string;
  readonly handle: StreamHandle;
  readonly namer: StreamNamer | null;
  /** Its operation delivers data only while this is true. */
  reading = false;
  isListening = false;
  isClosed = false;
  local: Address | undefined;
  peer: Address | undefined;
  /** They start as the defaults of Linux. */
  keepAliveTimes: KeepAliveTimes = { idleMs: 7_200_000, intervalMs: 75_000, count: 9 };
  /** Set while it connects. */
  onConnect: Done | undefined;
  /** For a server: creates the stream of a connection. */
  accept: ((id: string) => Stream) | undefined;
  /** Set if native code reads and writes it, so that no callback of its own handle runs for that. `read` gets bytes, or an error code. */
  native: { readonly inScope: Stream['inScope']; read(result: Uint8Array | number): void } | undefined;
  /** Set if the program reads into a buffer of its own. */
  userBuffer: Uint8Array | undefined;
  inScope: ReturnType<World['scopeOf']>;
  readonly #world: World;
  readonly #operation: Operation;
  /** For the completions of writes, which don't wait behind unread data. */
  readonly #requests: Operation;
  readonly #waiting: Waiting[] = [];
  readonly #counts = { received: 0, read: 0, written: 0, unreported: 0, room: windowBytes };
  #isOpen = false;
  #hasEnded = false;
  /** What the next write fails with; 0 if it doesn't. */
  #writeError = 0;

  /** `pipe`: its writes are no messages, because they are the input of a child. */
  constructor(world: World, handle: StreamHandle, id: string, use: 'socket' | 'channel' | 'pipe') {
    const { operations, steps } = world.parts;
    this.#world = world;
    this.handle = handle;
    this.id = id;
    this.inScope = world.scopeOf(handle);
    this.namer = use === 'pipe' ? null : new StreamNamer(use === 'channel');
    this.#operation = world.resources.get(handle)?.operation ?? steps.startOperation('stream');
    this.#operation.handle = this;
    this.#requests = operations.create(world.sites.derive('writes', this.#operation.site), undefined);
    this.#requests.stream = this.#operation;
    this.#isOpen = use !== 'socket';
    Object.defineProperties(handle, {
      bytesRead: { configurable: true, get: () => this.#counts.read },
      bytesWritten: { configurable: true, get: () => this.#counts.written },
      writeQueueSize: { configurable: true, get: () => this.#waiting.reduce((sum, { text }) => sum + (text?.length ?? 0), 0) },
    });
    world.add(id, this);
  }

  get isConnected(): boolean {
    return this.#isOpen;
  }

  keepsRunning(): boolean {
    const isActive = this.isListening || (this.reading && !this.#hasEnded);
    return this.onConnect !== undefined || this.#waiting.length > 0 || (isActive && this.handle.hasRef());
  }

  receive(input: Input): void {
    if (input.kind === 'data') this.#receiveData(input.text);
    else if (input.kind === 'end') this.#holdEnd('EOF');
    else if (input.kind === 'reset') this.#receiveError('ECONNRESET');
    else if (input.kind === 'timedOut') this.#receiveError('ETIMEDOUT');
    else if (input.kind === 'connected') this.#receiveConnected(input.error);
    else if (input.kind === 'accept') this.#receiveConnection(input);
    else if (input.kind === 'room') this.#continueWrites(input.bytes);
  }

  /** Returns an error code, 0 if all bytes have left, or `later` if `done` will be called. */
  write(bytes: Buffer, done: Done): number | 'later' {
    const error = this.isClosed || !this.#isOpen ? this.#world.errorOf('EBADF') : this.#takeWriteError();
    if (error !== 0 || bytes.length === 0) return error;
    const text = bytes.toString('latin1');
    const waiting = { text, done };
    // A pool lends its socket to the instance that makes the request.
    if (this.#world.link.findInstance !== undefined && requestIn(text) !== '') this.#world.claim(this.id);
    this.#counts.written += bytes.length;
    if (this.#waiting.length === 0) this.#send(waiting, this.namer?.name(bytes, text));
    if (waiting.text === '') return 0;
    this.#waiting.push(waiting);
    return 'later';
  }

  shutdown(done: Done): number {
    if (!this.#isOpen || this.isClosed) return this.#world.errorOf('ENOTCONN');
    this.#waiting.push({ text: null, done });
    this.#continueWrites(0);
    return 0;
  }

  /** Calls `done` as the completion of a request. */
  complete(done: Done, status: number): void {
    this.#hold(this.#requests, this.isClosed ? 'close' : 'notification', () => done(status));
  }

  /** To be called before the native handle is closed. As the kernel does, it resets a connection that has unread data. */
  close(isReset: boolean): void {
    if (!this.#world.remove(this.id)) return;
    const hasUnread = this.#counts.received > this.#counts.read;
    this.#world.line.tell({ kind: 'close', id: this.id, isReset: isReset || hasUnread });
    this.isClosed = true;
    const canceled = [this.onConnect ?? [], this.#waiting.splice(0).map(({ done }) => done)].flat();
    this.onConnect = undefined;
    for (const done of canceled) this.complete(done, this.#world.errorOf('ECANCELED'));
  }

  /** Calls `onread` as libuv does. */
  read(owner: Pick<StreamHandle, 'onread'>, result: Uint8Array | number): void {
    const { streamBaseState: state, kReadBytesOrError, kArrayBufferOffset } = this.#world.internals.streams;
    const isError = typeof result === 'number';
    if (!isError && this.userBuffer !== undefined) return readIntoUserBuffer(this.#world.internals, this, result, owner);
    state[kReadBytesOrError] = isError ? result : result.length;
    state[kArrayBufferOffset] = isError ? 0 : result.byteOffset;
    owner.onread(isError ? undefined : result.buffer);
  }

  #hold(operation: Operation, kind: StepKind, run: () => void, discard?: () => void): void {
    const scoped = (): void => ((operation === this.#requests && this.native) || this).inScope(run);
    this.#world.parts.operations.hold(operation, { kind, latencyMs: 0, run: scoped, ...(discard && { discard }) });
  }

  #deliver(result: Uint8Array | number): void {
    const { native } = this;
    if (native === undefined) this.inScope(() => this.read(this.handle, result));
    else native.inScope(() => native.read(result));
  }

  #receiveData(text: string): void {
    this.namer?.received(text);
    this.#counts.received += text.length;
    const run = (bytes: Uint8Array | undefined): void => {
      const counts = this.#counts;
      counts.read += bytes!.length;
      counts.unreported += bytes!.length;
      if (counts.unreported >= windowBytes / 4) {
        this.#world.line.tell({ kind: 'read', id: this.id, bytes: counts.unreported });
        counts.unreported = 0;
      }
      this.#deliver(bytes!);
    };
    this.#world.parts.operations.hold(this.#operation, {
      kind: 'data',
      latencyMs: 0,
      bytes: new Uint8Array(Buffer.from(text, 'latin1')),
      run,
    });
  }

  #holdEnd(code: 'EOF' | ConnectionError): void {
    const run = (): void => {
      this.#hasEnded = true;
      // The kernel reports an error once, to the first read or write.
      const isReported = code !== 'EOF' && this.#takeWriteError() !== this.#world.errorOf(code);
      this.#deliver(this.#world.errorOf(isReported ? 'EOF' : code));
      if (code !== 'EOF') this.#failWrites();
    };
    this.#world.parts.operations.hold(this.#operation, { kind: 'data', latencyMs: 0, isEnd: true, run });
  }

  #receiveError(code: ConnectionError): void {
    if (this.onConnect !== undefined && !this.#isOpen) return this.#receiveConnected(code);
    if (this.#writeError !== 0) return;
    const hasEnd = this.#operation.hasEnded === true;
    this.#writeError = this.#world.errorOf(hasEnd ? 'EPIPE' : code);
    this.#holdEnd(code);
    if (hasEnd || !this.reading) this.#failWrites();
  }

  #takeWriteError(): number {
    const error = this.#writeError;
    if (error !== 0) this.#writeError = this.#world.errorOf('EPIPE');
    return error;
  }

  #failWrites(): void {
    for (const { done } of this.#waiting.splice(0)) this.complete(done, this.#takeWriteError());
  }

  #receiveConnected(error: string): void {
    this.#isOpen = error === '';
    this.#hold(this.#operation, 'completion', () => {
      const { onConnect } = this;
      this.onConnect = undefined;
      onConnect?.(error === '' ? 0 : this.#world.errorOf(error));
    });
  }

  #receiveConnection({ accepted, local, peer }: Extract<Input, { kind: 'accept' }>): void {
    const client = Object.assign(this.accept!(accepted), { local, peer });
    client.#isOpen = true;
    const discard = (): void => {
      client.close(true);
      (client.handle as unknown as { close(): void }).close();
    };
    this.#hold(this.#operation, 'connection', () => this.handle.onconnection(0, client.handle), discard);
  }

  /** Sends what fits. `name`: undefined if these bytes don't start a message. */
  #send(waiting: { text: string }, name?: string): void {
    const { line } = this.#world;
    const counts = this.#counts;
    for (let isFirst = name !== undefined; waiting.text !== '' && counts.room > 0; isFirst = false) {
      const text = waiting.text.slice(0, Math.min(chunkBytes, counts.room));
      waiting.text = waiting.text.slice(text.length);
      counts.room -= text.length;
      if (isFirst) this.#world.send(name!, (sent) => line.tell({ kind: 'data', id: this.id, text, sent }));
      else line.tell({ kind: 'data', id: this.id, text, sent: null });
    }
    this.#world.afterSend();
  }

  #continueWrites(room: number): void {
    this.#counts.room += room;
    for (let first = this.#waiting[0]; first !== undefined; first = this.#waiting[0]) {
      if (first.text === null) this.#world.line.tell({ kind: 'end', id: this.id });
      else this.#send(first as { text: string });
      if (first.text) return;
      this.#waiting.shift();
      this.complete(first.done, 0);
    }
  }
}

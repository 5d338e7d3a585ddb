// Finds the connections to databases, and takes their writes from native code. TLS writes below this, so it is not held.

import { intercept } from '../../tracer/base/patch.ts';
import { isPostgresNegotiation } from '../../tracer/features/services/postgres.ts';
import { protocolOf } from '../../tracer/features/services/protocols.ts';
import { findOwner } from '../findOwner.ts';
import type { Internals, Method, Methods } from '../internals.ts';
import type { Decision } from '../loop/decision.ts';
import type { Operation } from '../operations.ts';
import type { Resources } from '../sources/resources.ts';
import { type ConnectionParts, HeldConnection } from './heldConnection.ts';

interface StreamBinding {
  readonly WriteWrap: new () => object;
  readonly streamBaseState: Int32Array;
  readonly kBytesWritten: number;
  readonly kLastWriteWasAsync: number;
}

/** By native method: copies of the bytes in its arguments. */
const writes: Readonly<Record<string, (data: unknown, areBuffers: unknown) => Buffer[]>> = {
  writeBuffer: (data) => [copyOf(data)],
  writeUtf8String: (data) => [copyOf(data, 'utf8')],
  writeLatin1String: (data) => [copyOf(data, 'latin1')],
  writeAsciiString: (data) => [copyOf(data, 'ascii')],
  writeUcs2String: (data) => [copyOf(data, 'ucs2')],
  writev(data, areBuffers) {
    const items = data as readonly unknown[];
    if (areBuffers) return items.map((item) => copyOf(item));
    return items.flatMap((item, at) => (at % 2 === 0 ? [copyOf(item, items[at + 1] as BufferEncoding)] : []));
  },
};

/** Nothing wakes a thread when the turn of another one ends. */
const pollMs = 1;

export class HeldWrites {
  readonly #parts: ConnectionParts;
  readonly #streams: StreamBinding;
  readonly #stream: Methods;
  readonly #writeBuffer: Method;
  readonly #connections = new Map<object, HeldConnection>();
  /** The handles whose protocol is known. */
  readonly #examined = new WeakSet<object>();
  #awaitsExit = false;

  constructor({ binding }: Internals, parts: ConnectionParts) {
    this.#parts = parts;
    this.#streams = binding('stream_wrap') as unknown as StreamBinding;
    this.#stream = (binding('tcp_wrap').TCP as Methods).prototype as Methods;
    this.#writeBuffer = this.#stream.writeBuffer as Method;
  }

  install(resources: Resources): void {
    for (const [name, copy] of Object.entries(writes))
      intercept(findOwner(this.#stream, name)!, name, (write, handle, args) => {
        const socket = resources.get(handle)?.operation;
        const isKept = socket !== undefined && this.#mayHold(handle, socket) && this.#write(handle, socket, copy(args[1], args[2]));
        return isKept ? 0 : Reflect.apply(write, handle, args);
      });
    for (const name of ['shutdown', 'close', 'reset'])
      intercept(findOwner(this.#stream, name)!, name, (close, handle, args) => {
        this.#close(handle);
        return Reflect.apply(close, handle, args);
      });
  }

  /** Shortens a wait while a command is held. */
  limitWait(decision: Decision): Decision {
    if (decision.kind === 'run' || ![...this.#connections.values()].some(({ isHolding }) => isHolding)) return decision;
    return { kind: 'wait', ms: Math.min(decision.ms, pollMs), keepsRunning: true };
  }

  #mayHold(handle: object, { server, client, isExternal, site }: Operation): boolean {
    if (this.#examined.has(handle)) return this.#connections.has(handle);
    const hasDialed = server !== undefined && client === undefined;
    return hasDialed && isExternal === true && !site.isBackground;
  }

  #write(handle: object, socket: Operation, chunks: Buffer[]): boolean {
    if (!this.#examined.has(handle)) this.#examine(handle, socket, Buffer.concat(chunks));
    if (!this.#connections.get(handle)?.write(chunks)) return false;
    const { streamBaseState, kBytesWritten, kLastWriteWasAsync } = this.#streams;
    streamBaseState[kBytesWritten] = chunks.reduce((sum, { length }) => sum + length, 0);
    streamBaseState[kLastWriteWasAsync] = 0;
    return true;
  }

  #examine(handle: object, socket: Operation, bytes: Buffer): void {
    if (bytes.length === 0 || isPostgresNegotiation(bytes, bytes.length)) return;
    this.#examined.add(handle);
    const protocol = protocolOf(bytes, bytes.length);
    if (protocol === undefined) return;
    this.#connections.set(handle, new HeldConnection(this.#parts, socket, protocol, (held) => this.#send(handle, held)));
    if (this.#awaitsExit) return;
    this.#awaitsExit = true;
    process.prependListener('exit', () => {
      for (const open of this.#connections.keys()) this.#close(open);
    });
  }

  /** The request keeps the bytes alive. If the connection is broken, the program learns that from its next read. */
  #send(handle: object, buffer: Buffer): void {
    const request = Object.assign(new this.#streams.WriteWrap(), { handle, buffer, oncomplete(): void {} });
    Reflect.apply(this.#writeBuffer, handle, [request, buffer]);
  }

  #close(handle: object): void {
    this.#connections.get(handle)?.close();
    this.#connections.delete(handle);
  }
}

function copyOf(data: unknown, encoding?: BufferEncoding): Buffer {
  return typeof data === 'string' ? Buffer.from(data, encoding) : Buffer.from(data as Uint8Array);
}

// Finds the connections to databases, and takes their writes from native code. TLS writes below this, so it is not held.

import { intercept } from '../../tracer/base/patch.ts';
import { isPostgresNegotiation } from '../../tracer/features/services/postgres.ts';
import { type Protocol, protocolOf } from '../../tracer/features/services/protocols.ts';
import { findOwner } from '../findOwner.ts';
import type { Internals, Method, Methods } from '../internals.ts';
import { HeldConnection, type Holder } from './heldConnection.ts';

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

/** Says which connections are held, and by whom. */
export interface Holders {
  /** Is asked until the first bytes show the protocol. */
  mayHold(handle: object): boolean;
  /** It must pass all bytes that the connection reads to `onRead`. */
  open(handle: object, protocol: Protocol, onRead: (bytes: Buffer) => void): Holder;
}

export class HeldWrites {
  readonly #streams: StreamBinding;
  readonly #stream: Methods;
  readonly #writeBuffer: Method;
  readonly #connections = new Map<object, HeldConnection>();
  /** The handles whose protocol is known. */
  readonly #examined = new WeakSet<object>();
  #awaitsExit = false;

  constructor({ binding }: Internals) {
    this.#streams = binding('stream_wrap') as unknown as StreamBinding;
    this.#stream = (binding('tcp_wrap').TCP as Methods).prototype as Methods;
    this.#writeBuffer = this.#stream.writeBuffer as Method;
  }

  get isHolding(): boolean {
    return [...this.#connections.values()].some(({ holder }) => holder.isHolding);
  }

  install(holders: Holders): void {
    for (const [name, copy] of Object.entries(writes))
      intercept(findOwner(this.#stream, name)!, name, (write, handle, args) => {
        const mayHold = this.#examined.has(handle) ? this.#connections.has(handle) : holders.mayHold(handle);
        const isKept = mayHold && this.#write(handle, holders, copy(args[1], args[2]));
        return isKept ? 0 : Reflect.apply(write, handle, args);
      });
    for (const name of ['shutdown', 'close', 'reset'])
      intercept(findOwner(this.#stream, name)!, name, (close, handle, args) => {
        this.#close(handle);
        return Reflect.apply(close, handle, args);
      });
  }

  #write(handle: object, holders: Holders, chunks: Buffer[]): boolean {
    if (!this.#examined.has(handle)) this.#examine(handle, holders, Buffer.concat(chunks));
    if (!this.#connections.get(handle)?.write(chunks)) return false;
    const { streamBaseState, kBytesWritten, kLastWriteWasAsync } = this.#streams;
    streamBaseState[kBytesWritten] = chunks.reduce((sum, { length }) => sum + length, 0);
    streamBaseState[kLastWriteWasAsync] = 0;
    return true;
  }

  #examine(handle: object, holders: Holders, bytes: Buffer): void {
    if (bytes.length === 0 || isPostgresNegotiation(bytes, bytes.length)) return;
    this.#examined.add(handle);
    const protocol = protocolOf(bytes, bytes.length);
    if (protocol === undefined) return;
    const holder = holders.open(handle, protocol, (read) => connection.read(read));
    const connection: HeldConnection = new HeldConnection(protocol, holder, (held) => this.#send(handle, held));
    this.#connections.set(handle, connection);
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

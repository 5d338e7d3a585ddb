// Observes the writes to all sockets, and tells those whose protocol the tracer reads from all others.

import { Socket } from 'node:net';
import type { Service } from '../../model/kinds/serviceKinds.ts';
import { subscribe } from '../../tracer/base/guard.ts';
import { intercept } from '../../tracer/base/patch.ts';
import { isPostgresNegotiation } from '../../tracer/features/services/postgres.ts';
import { protocolOf } from '../../tracer/features/services/protocols.ts';
import { visitWrittenBytes } from '../../tracer/features/services/writtenBytes.ts';

export type UnderstoodProtocol = Service | 'HTTP';

export interface NodeSocket extends Socket {
  readonly _handle?: { readonly fd?: number; getAsyncId(): number; getpeername?(result: object): number } | null;
  /** Only a request has an agent, and a response has none. */
  readonly _httpMessage?: { readonly agent?: unknown } | null;
}

/** `protocol` is undefined if the bytes are not understood. The listener returns the bytes to write instead, if any. */
type WriteListener = (socket: NodeSocket, protocol: UnderstoodProtocol | undefined, readBytes: () => Buffer) => Buffer | undefined;

interface UndiciMessage {
  readonly socket: NodeSocket;
  readonly request: { readonly upgrade: unknown };
}

export function watchSocketWrites(onWrite: WriteListener): void {
  const protocols = new SocketProtocols();
  intercept<NodeSocket>(Socket.prototype, '_writeGeneric', (write, socket, args) => {
    const [isList, data, encoding, callback] = args;
    const fd = socket._handle?.fd;
    const isEmpty = (data as ArrayLike<unknown>).length === 0;
    if (fd === 1 || fd === 2 || isEmpty) return Reflect.apply(write, socket, args);

    const readBytes = (): Buffer => joinBytes(isList === true, data, encoding);
    const replacement = onWrite(socket, protocols.find(socket, readBytes), readBytes);
    return Reflect.apply(write, socket, replacement === undefined ? args : [false, replacement, 'buffer', callback]);
  });
}

class SocketProtocols {
  /** Null for a socket whose first bytes were those of no database. */
  readonly #services = new WeakMap<NodeSocket, Service | null>();
  /** For each socket of `fetch`, it says whether the last request has asked for another protocol. */
  readonly #upgrades = new WeakMap<NodeSocket, boolean>();

  constructor() {
    subscribe<UndiciMessage>('effects', 'undici:client:sendHeaders', ({ socket, request }) =>
      this.#upgrades.set(socket, Boolean(request.upgrade)),
    );
  }

  find(socket: NodeSocket, readBytes: () => Buffer): UnderstoodProtocol | undefined {
    const isCall = socket._httpMessage?.agent !== undefined || this.#upgrades.get(socket) === false;
    if (isCall) return 'HTTP';
    if (socket.server) return undefined;
    if (this.#services.has(socket)) return this.#services.get(socket) ?? undefined;

    const bytes = readBytes();
    if (isPostgresNegotiation(bytes, bytes.length)) return 'Postgres';
    const service = protocolOf(bytes, bytes.length)?.service;
    this.#services.set(socket, service ?? null);
    return service;
  }
}

function joinBytes(isList: boolean, data: unknown, encoding: unknown): Buffer {
  const parts: Buffer[] = [];
  visitWrittenBytes(isList, data, encoding, { written: (bytes, length) => void parts.push(Buffer.from(bytes.subarray(0, length))) });
  return Buffer.concat(parts);
}

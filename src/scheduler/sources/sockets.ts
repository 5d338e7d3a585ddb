// Finds out whether the other end of each socket is in this thread, and follows the closing of handles.

import { intercept } from '../../tracer/base/patch.ts';
import { findOwner } from '../findOwner.ts';
import type { Internals, Methods } from '../internals.ts';
import type { Operation, Operations } from '../operations.ts';
import type { Steps } from '../steps.ts';
import type { Resources } from './resources.ts';

interface Address {
  port?: number;
}

interface StreamHandle {
  readonly fd?: number;
  readonly reading?: boolean;
  readonly bytesRead?: number;
  readonly bytesWritten?: number;
  getsockname?(address: Address): number;
  getpeername?(address: Address): number;
  setNoDelay?(isOn: boolean): number;
}

/** Elsewhere, what is sent over the loopback interface may not have arrived when the call returns. */
const isLoopbackImmediate = process.platform === 'linux';
const ownAddress = /^(127\.|0\.0\.0\.0$|::1?$)/;
const usesStream = /^(write(v|Buffer|\w+String)|shutdown|close)$/;

export class Sockets {
  readonly #operations: Operations;
  /** Streams whose other end is not known yet. */
  readonly #unknown = new Map<StreamHandle, Operation>();
  /** The sockets of pending connection requests. */
  readonly #connecting = new Map<object, Operation>();
  readonly #servers = new Set<StreamHandle>();
  /** The sockets that have dialed one of these servers. */
  readonly #dialed = new WeakSet<Operation>();
  /** The open sockets whose other end is in this thread. */
  readonly #local = new Map<StreamHandle, { readonly operation: Operation; readonly peer: StreamHandle }>();
  readonly #shutDown = new WeakSet<StreamHandle>();

  constructor({ binding }: Internals, operations: Operations, resources: Resources) {
    this.#operations = operations;
    resources.onCreate((handle, { traits, operation }) => {
      if (traits.kind === 'data' && traits.source === 'peer') this.#unknown.set(handle, operation);
      if (traits.kind === 'connection' && !isLoopbackImmediate) this.#servers.add(handle);
    });
    // An HTTP server would read its sockets in native code, without a callback. It also reads through JavaScript, as it does for TLS.
    intercept((binding('http_parser').HTTPParser as Methods).prototype as object, 'consume', () => undefined);
    const [tcp, pipe] = [binding('tcp_wrap').TCP, binding('pipe_wrap').Pipe].map((type) => (type as Methods).prototype as object);
    for (const prototype of [tcp, pipe]) {
      intercept<StreamHandle & { getAsyncId(): number }>(prototype!, 'listen', (listen, handle, args) => {
        this.#unknown.delete(handle);
        resources.noteListening(handle);
        return Reflect.apply(listen, handle, args);
      });
    }
    for (const [prototype, name] of [
      [tcp, 'connect'],
      [tcp, 'connect6'],
      [pipe, 'connect'],
    ] as const) {
      intercept(prototype!, name, (connect, handle, args) => {
        const error = Reflect.apply(connect, handle, args);
        const socket = resources.get(handle)?.operation;
        if (!error && socket !== undefined) this.#connecting.set(args[0] as object, socket);
        if (socket !== undefined) socket.server = args.slice(1, 3).join(' ');
        const isToSelf = ownAddress.test(String(args[1])) && [...this.#servers].some((server) => portOf(server) === args[2]);
        if (isToSelf && socket !== undefined) this.#dialed.add(socket);
        return error;
      });
    }
    for (const [owner, name] of [
      [findOwner(tcp!, 'close'), 'close'],
      [tcp, 'reset'],
    ] as const) {
      intercept(owner!, name, (close, handle, args) => {
        const operation = resources.get(handle)?.operation;
        if (operation !== undefined) operations.close(operation);
        for (const handles of [this.#unknown, this.#servers, this.#local]) handles.delete(handle);
        return Reflect.apply(close, handle, args);
      });
    }
    if (isLoopbackImmediate) return;
    intercept(findOwner(tcp!, 'shutdown')!, 'shutdown', (shutdown, handle, args) => {
      this.#shutDown.add(handle);
      return Reflect.apply(shutdown, handle, args);
    });
  }

  /** Returns the socket of a connection request that has completed. */
  finishConnecting(request: object): Operation | undefined {
    const socket = this.#connecting.get(request);
    this.#connecting.delete(request);
    return socket;
  }

  /** The sockets for which a connection, bytes or an end from this thread are still on their way. */
  findAwaited(): Set<Operation> {
    if (isLoopbackImmediate) return new Set();
    this.#pairEnds();
    const unaccepted = [...this.#unknown].filter(([handle]) => portsOf(handle) !== undefined).map(([, operation]) => operation);
    const awaited = [...this.#connecting.values(), ...unaccepted].filter((socket) => this.#dialed.has(socket));
    for (const [handle, { operation, peer }] of this.#local) {
      if (handle.reading !== true || operation.hasEnded) continue;
      if (!this.#local.has(peer) || this.#shutDown.has(peer) || handle.bytesRead! < peer.bytesWritten!) awaited.push(operation);
    }
    return new Set(awaited.filter(({ isExternal }) => !isExternal));
  }

  /** Call this when everything that the thread has sent to itself has arrived. */
  findExternal(): void {
    for (const socket of this.#connecting.values()) this.#operations.markExternal(socket);
    this.#pairEnds();
    for (const [handle, operation] of this.#unknown) {
      if (portsOf(handle) === undefined && handle.reading !== true) continue;
      this.#unknown.delete(handle);
      this.#operations.markExternal(operation);
    }
  }

  #pairEnds(): void {
    const byPorts = new Map([...this.#unknown.keys()].map((handle) => [portsOf(handle)?.join(), handle]));
    for (const [handle, operation] of this.#unknown) {
      const peer = byPorts.get(portsOf(handle)?.toReversed().join() ?? '');
      if (peer === undefined) continue;
      this.#unknown.delete(handle);
      this.#local.set(handle, { operation, peer });
      if (operation.client === null) operation.client = this.#unknown.get(peer) ?? this.#local.get(peer)!.operation;
      // Nagle's algorithm would hold data back in real time.
      handle.setNoDelay?.(true);
    }
  }
}

/** Tells `steps` when a stream is written, ended or closed. A replay only logs its sends. */
export function watchSocketUses(resources: Resources, steps: Steps, isReplay: boolean): void {
  const watched = new Set<object>();
  resources.onCreate((created, { traits }) => {
    if (traits.kind !== 'data') return;
    for (let owner = Object.getPrototypeOf(created); owner !== null && !watched.has(owner); owner = Object.getPrototypeOf(owner)) {
      watched.add(owner);
      for (const name of Object.keys(owner).filter((key) => usesStream.test(key)))
        intercept<StreamHandle>(owner, name, (use, handle, args) => {
          const stream = resources.get(handle)?.operation;
          if (!isReplay) steps.touchSocket(stream);
          if (name.startsWith('write') && !isOutput(handle)) steps.noteSend(stream);
          return Reflect.apply(use, handle, args);
        });
    }
  });
}

function isOutput({ fd }: StreamHandle): boolean {
  return fd === 1 || fd === 2;
}

function portOf(handle: StreamHandle): number | undefined {
  const local: Address = {};
  handle.getsockname?.(local);
  return local.port;
}

/** The local and the remote port; undefined for a pipe, or a socket that is not connected. */
function portsOf(handle: StreamHandle): readonly (number | undefined)[] | undefined {
  const remote: Address = {};
  return handle.getpeername?.(remote) === 0 ? [portOf(handle), remote.port] : undefined;
}

// Finds out whether the other end of each socket is in this thread, and follows the closing of handles.

import { intercept } from '../../tracer/base/patch.ts';
import { findOwner } from '../findOwner.ts';
import type { Internals, Methods } from '../internals.ts';
import type { Operation, Operations } from '../operations.ts';
import type { Resources } from './resources.ts';

interface Address {
  port?: number;
}

interface StreamHandle {
  readonly reading?: boolean;
  getsockname?(address: Address): number;
  getpeername?(address: Address): number;
  setNoDelay?(isOn: boolean): number;
}

/** Elsewhere, what is sent over the loopback interface may not have arrived when the call returns. */
const isLoopbackImmediate = process.platform === 'linux';

export class Sockets {
  readonly #operations: Operations;
  /** Streams whose other end is not known yet. */
  readonly #unknown = new Map<StreamHandle, Operation>();
  /** The sockets of pending connection requests. */
  readonly #connecting = new Map<object, Operation>();

  constructor({ binding }: Internals, operations: Operations, resources: Resources) {
    this.#operations = operations;
    resources.onCreate((handle, { traits, operation }) => {
      if (traits.kind === 'data' && traits.source === 'peer') this.#unknown.set(handle, operation);
    });
    // An HTTP server would read its sockets in native code, without a callback. It also reads through JavaScript, as it does for TLS.
    intercept((binding('http_parser').HTTPParser as Methods).prototype as object, 'consume', () => undefined);
    const [tcp, pipe] = [binding('tcp_wrap').TCP, binding('pipe_wrap').Pipe].map((type) => (type as Methods).prototype as object);
    for (const [prototype, name] of [
      [tcp, 'connect'],
      [tcp, 'connect6'],
      [pipe, 'connect'],
    ] as const) {
      intercept(prototype!, name, (connect, handle, args) => {
        const error = Reflect.apply(connect, handle, args);
        const socket = resources.get(handle)?.operation;
        if (!error && socket !== undefined) this.#connecting.set(args[0] as object, socket);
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
        this.#unknown.delete(handle);
        return Reflect.apply(close, handle, args);
      });
    }
  }

  /** Returns the socket of a connection request that has completed. */
  finishConnecting(request: object): Operation | undefined {
    const socket = this.#connecting.get(request);
    this.#connecting.delete(request);
    return socket;
  }

  /** Call this when everything that the thread has sent to itself has arrived. */
  findExternal(): void {
    for (const socket of this.#connecting.values()) this.#operations.markExternal(socket);
    if (this.#unknown.size === 0) return;
    const ends = new Map([...this.#unknown.keys()].map((handle) => [handle, portsOf(handle)]));
    const localEnds = new Set([...ends.values()].map((ports) => ports?.toReversed().join()));
    for (const [handle, operation] of this.#unknown) {
      const ports = ends.get(handle);
      if (ports === undefined && handle.reading !== true) continue;
      this.#unknown.delete(handle);
      // Nagle's algorithm would hold data back in real time.
      if (ports !== undefined && isLoopbackImmediate && localEnds.has(ports.join())) handle.setNoDelay?.(true);
      else this.#operations.markExternal(operation);
    }
  }
}

/** The local and the remote port; undefined for a pipe, or a socket that is not connected. */
function portsOf(handle: StreamHandle): readonly (number | undefined)[] | undefined {
  const [local, remote]: Address[] = [{}, {}];
  if (handle.getpeername?.(remote!) !== 0) return undefined;
  handle.getsockname?.(local!);
  return [local!.port, remote!.port];
}

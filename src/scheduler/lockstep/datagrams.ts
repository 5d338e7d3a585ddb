// Replaces the methods of UDP handles, so that all datagrams go through the coordinator.

import type { Address, Input } from '../../model/schedule/lockstep.ts';
import { intercept } from '../../tracer/base/patch.ts';
import type { Methods } from '../internals.ts';
import type { Operation } from '../operations.ts';
import type { Site } from '../sites.ts';
import { nameDatagram } from './messageNamer.ts';
import { addressInfo } from './streamHandles.ts';
import type { Endpoint, NativeHandle, World } from './world.ts';

interface DatagramHandle extends NativeHandle {
  onmessage(result: number, handle: object, bytes?: Buffer, from?: object): void;
}

const maxBytes = 65_507;
/** The flags of `bind`. */
const [onlyV6, reuseAddress, reusePort] = [1, 4, 256];
const options = ['setMulticastTTL', 'setMulticastLoopback', 'setMulticastInterface', 'setTTL'];
/** That of Linux. */
const defaultBufferBytes = 212_992;

class Socket implements Endpoint {
  readonly id: string;
  reading = false;
  canBroadcast = false;
  local: Address | undefined;
  peer: Address | undefined;
  /** For sending, and for receiving. */
  readonly bufferBytes = [defaultBufferBytes, defaultBufferBytes];
  /** The calls of `send` whose datagrams have yet to leave. Node.js looks up their addresses first. */
  readonly callers: Site[] = [];
  readonly #world: World;
  readonly #handle: DatagramHandle;
  readonly #operation: Operation;
  readonly #inScope: ReturnType<World['scopeOf']>;

  constructor(world: World, handle: DatagramHandle) {
    this.id = world.newId();
    this.#world = world;
    this.#handle = handle;
    this.#operation = world.resources.get(handle)?.operation ?? world.parts.steps.startOperation('UDPWRAP');
    this.#operation.handle = this;
    this.#inScope = world.scopeOf(handle);
    world.add(this.id, this);
    // Above the tracer, which records a datagram when it has left.
    intercept(handle, 'send', (send, self, args) => {
      const result = Reflect.apply(send, self, args);
      world.afterSend();
      return result;
    });
  }

  get #nowNs(): number {
    return Math.round(this.#world.member.clock.ms * 1e6);
  }

  keepsRunning(): boolean {
    return this.reading && this.#handle.hasRef();
  }

  receive(input: Input): void {
    const handle = this.#handle;
    if (input.kind === 'unreachable') this.#hold(() => handle.onmessage(this.#world.errorOf('ECONNREFUSED'), handle));
    if (input.kind !== 'datagram' || (this.peer !== undefined && this.peer.port !== input.from.port)) return;
    this.#hold(() => {
      this.#world.link.observe?.('simulatedReceive', { ageNs: this.#nowNs - input.sentNs });
      handle.onmessage(input.text.length, handle, Buffer.from(input.text, 'latin1'), addressInfo(input.from));
    });
  }

  /** Returns an error code, or one more than the number of bytes, which says that they have left. */
  send(bytes: Buffer, to: Address): number {
    const [world, caller] = [this.#world, this.callers.shift()];
    if (bytes.length > maxBytes) return world.errorOf('EMSGSIZE');
    if (to.host === '255.255.255.255' && !this.canBroadcast) return world.errorOf('EACCES');
    const datagram = { id: this.id, to, isConnected: this.peer !== undefined, text: bytes.toString('latin1') };
    // Stamped last: the record of a send is no earlier than those that are written during its call.
    world.send(nameDatagram(bytes), (sent) => world.line.tell({ kind: 'datagram', ...datagram, sentNs: this.#nowNs, sent }), caller);
    return bytes.length + 1;
  }

  #hold(run: () => void): void {
    this.#world.parts.operations.hold(this.#operation, { kind: 'data', latencyMs: 0, run: () => this.#inScope(run) });
  }
}

export function simulateDatagrams(world: World): void {
  const prototype = (world.internals.binding('udp_wrap').UDP as Methods).prototype as object;
  const sockets = new WeakMap<object, Socket>();
  const socketOf = (handle: object): Socket => {
    if (!sockets.has(handle)) sockets.set(handle, new Socket(world, handle as DatagramHandle));
    return sockets.get(handle)!;
  };
  const replace = (name: string, call: (socket: Socket, args: unknown[]) => unknown): void =>
    world.member.replaceBeneath(prototype, name, (_original, handle, args) => call(socketOf(handle), args) ?? 0);
  const { kStateSymbol } = world.internals.module('internal/dgram');
  intercept(process.getBuiltinModule('node:dgram').Socket.prototype, 'send', (send, socket, args) => {
    const [{ handle }, site] = [Reflect.get(socket, kStateSymbol as symbol) as { readonly handle: object | null }, world.findSite()];
    // Node.js calls it again when the socket is bound, and then no other code is on the stack.
    if (handle !== null && site.key === site.origin && site.call !== null) socketOf(handle).callers.push(site);
    return Reflect.apply(send, socket, args);
  });
  const set = (socket: Socket, fields: Partial<Socket>): undefined => void Object.assign(socket, fields);
  for (const suffix of ['', '6']) {
    replace(`bind${suffix}`, (socket, [host, port, flags]) => {
      const shape = { isShared: (Number(flags) & (reuseAddress | reusePort)) !== 0, isOnlyV6: (Number(flags) & onlyV6) !== 0 };
      const address = { host: host as string, port: Number(port) || 0 };
      world.claim(socket.id);
      const bound = world.line.ask('bind', { id: socket.id, protocol: 'udp', address, ...shape });
      return 'error' in bound ? world.errorOf(bound.error) : set(socket, { local: bound });
    });
    replace(`connect${suffix}`, (socket, [host, port]) => set(socket, { peer: { host: host as string, port: Number(port) } }));
    replace(`send${suffix}`, (socket, [, buffers, , port, host]) =>
      socket.send(Buffer.concat(buffers as Uint8Array[]), socket.peer ?? { host: host as string, port: Number(port) }),
    );
  }
  const describe = (address: Address | undefined, into: unknown, error: string): number | undefined =>
    address === undefined ? world.errorOf(error) : void Object.assign(into as object, addressInfo(address));
  const join = (isMember: boolean, at: number) => (socket: Socket, args: unknown[]) =>
    world.line.tell({ kind: 'group', id: socket.id, host: args[at] as string, isMember });
  replace('getsockname', ({ local }, [into]) => describe(local, into, 'EBADF'));
  replace('getpeername', ({ peer }, [into]) => describe(peer, into, 'ENOTCONN'));
  replace('disconnect', (socket) => set(socket, { peer: undefined }));
  replace('recvStart', (socket) => set(socket, { reading: true }));
  replace('recvStop', (socket) => set(socket, { reading: false }));
  replace('setBroadcast', (socket, [isOn]) => set(socket, { canBroadcast: Boolean(isOn) }));
  replace('addMembership', join(true, 0));
  replace('dropMembership', join(false, 0));
  replace('addSourceSpecificMembership', join(true, 1));
  replace('dropSourceSpecificMembership', join(false, 1));
  replace('bufferSize', ({ bufferBytes }, [size, isForReceiving]) => {
    if (size) bufferBytes[Number(isForReceiving)] = 2 * Number(size);
    return bufferBytes[Number(isForReceiving)];
  });
  replace('open', () => world.refuse('opens a descriptor as a UDP socket'));
  for (const name of options) replace(name, () => 0);
  world.member.replaceBeneath(prototype, 'close', (close, handle, args) => {
    const id = sockets.get(handle)?.id;
    if (id !== undefined && world.remove(id)) world.line.tell({ kind: 'close', id, isReset: false });
    return Reflect.apply(close, handle, args);
  });
}

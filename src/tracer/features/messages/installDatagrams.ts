// Records the UDP datagrams that this thread sends and receives, with their size and the peer's address.

import { guarded, type RegisterPatch, replaceFunction } from '../../base/patchMethod.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import { defineEndpoint, type MessageRecorder, noPorts } from './messageRecorder.ts';
import { DatagramNames } from './names/datagramNames.ts';
import type { MessageNames } from './names/messageNames.ts';
import { type Address, formatAddress } from './socketIdentity.ts';

interface DatagramHandle {
  getsockname(into: Address): number;
  getpeername(into: Address): number;
}

/** With more peers per socket, the endpoints are forgotten and defined again when needed. */
const maxPeers = 65_536;

/** Records every UDP socket that is created after this call. */
export function installDatagrams(
  recorder: MessageRecorder,
  resources: AsyncResources,
  registerPatch: RegisterPatch,
  messageNames: MessageNames | undefined,
): void {
  const names = messageNames && new DatagramNames(messageNames);
  const sockets = new WeakMap<object, DatagramSocket>();
  let isPatched = false;
  resources.onInit(['UDPWRAP'], (_asyncId, _type, handle) => {
    sockets.set(handle, new DatagramSocket(handle as DatagramHandle, recorder));
    if (isPatched) return;
    isPatched = true;
    const prototype = Object.getPrototypeOf(handle) as object;
    patchSending(prototype, sockets, recorder, registerPatch, names);
    names?.patch(process.getBuiltinModule('node:dgram').Socket.prototype, registerPatch);
    patchBinding(prototype, sockets, registerPatch);
    patchReceiving(prototype, sockets, registerPatch);
    patchClosing(Object.getPrototypeOf(prototype) as object, sockets, registerPatch);
  });
}

/** A UDP socket, with one endpoint per peer address. */
class DatagramSocket {
  readonly #handle: DatagramHandle;
  readonly #recorder: MessageRecorder;
  readonly #endpoints = new Map<string, number>();

  constructor(handle: DatagramHandle, recorder: MessageRecorder) {
    this.#handle = handle;
    this.#recorder = recorder;
  }

  /** An endpoint without a peer says from when on datagrams can arrive. */
  recordBind(): void {
    this.#endpoints.set('', defineEndpoint(this.#recorder, 'udp', `${formatAddress(addressOf(this.#handle, 'getsockname'))}>`));
  }

  /** `peer`: undefined if the socket is connected. */
  recordSend(timeNs: number, bytes: number, peer: Address | undefined): void {
    this.#recorder.begin().send(timeNs, this.#endpoint(peer ?? addressOf(this.#handle, 'getpeername')), bytes, noPorts);
  }

  recordReceive(bytes: number, peer: Address): void {
    this.#recorder.begin().receive(this.#recorder.now(), this.#endpoint(peer), bytes, noPorts);
  }

  recordClose(): void {
    const time = this.#recorder.now();
    for (const endpoint of this.#endpoints.values()) this.#recorder.begin().endpointClosed(time, endpoint);
    this.#endpoints.clear();
  }

  #endpoint(peer: Address): number {
    const text = formatAddress(peer);
    const known = this.#endpoints.get(text);
    if (known !== undefined) return known;
    if (this.#endpoints.size >= maxPeers) this.#endpoints.clear();
    const endpoint = defineEndpoint(this.#recorder, 'udp', `${formatAddress(addressOf(this.#handle, 'getsockname'))}>${text}`);
    this.#endpoints.set(text, endpoint);
    return endpoint;
  }
}

function addressOf(handle: DatagramHandle, which: 'getsockname' | 'getpeername'): Address {
  const address: Address = {};
  handle[which](address);
  return address;
}

type Sockets = WeakMap<object, DatagramSocket>;

function patchBinding(prototype: object, sockets: Sockets, registerPatch: RegisterPatch): void {
  const patch = (name: string): unknown =>
    replaceFunction(prototype, name, registerPatch, () => ({
      apply(target, handle: object, args) {
        const result: unknown = Reflect.apply(target, handle, args);
        if (result === 0) guarded(() => sockets.get(handle)?.recordBind());
        return result;
      },
    }));
  patch('bind');
  patch('bind6');
}

/** The arguments of `send`: request, buffers, buffer count, port and address (unless connected), whether there is a callback. */
function patchSending(
  prototype: object,
  sockets: Sockets,
  recorder: MessageRecorder,
  registerPatch: RegisterPatch,
  names: DatagramNames | undefined,
): void {
  const patch = (name: string): unknown =>
    replaceFunction(prototype, name, registerPatch, () => ({
      apply(target, handle: object, args: unknown[]) {
        const time = recorder.now();
        const result: unknown = Reflect.apply(target, handle, args as never[]);
        guarded(() => {
          if (typeof result !== 'number' || result < 0) return;
          const peer = args.length > 4 ? { port: args[3] as number, address: args[4] as string } : undefined;
          const socket = sockets.get(handle);
          const bytes = totalByteLength(args[1] as readonly Uint8Array[]);
          socket?.recordSend(time, bytes, peer);
          if (socket !== undefined) names?.record(args[1] as readonly Uint8Array[], bytes, peer?.port);
        });
        return result;
      },
    }));
  patch('send');
  patch('send6');
}

function totalByteLength(buffers: readonly Uint8Array[]): number {
  let bytes = 0;
  for (let index = 0; index < buffers.length; index++) bytes += buffers[index]!.byteLength;
  return bytes;
}

/** Only the handle's `onmessage` callback receives the sender's address. It is replaced before the first datagram can arrive. */
function patchReceiving(prototype: object, sockets: Sockets, registerPatch: RegisterPatch): void {
  const replaced = new WeakSet<object>();
  replaceFunction(prototype, 'recvStart', registerPatch, () => ({
    apply(target, handle: object, args) {
      const socket = sockets.get(handle);
      if (socket !== undefined && !replaced.has(handle)) {
        replaced.add(handle);
        guarded(() => observeDatagrams(handle, socket, registerPatch));
      }
      return Reflect.apply(target, handle, args);
    },
  }));
}

/** While listeners run, `onmessage` is reset to its original value, because V8 uses the property to name the method in stacks. */
function observeDatagrams(handle: object, socket: DatagramSocket, registerPatch: RegisterPatch): void {
  const original: unknown = Reflect.get(handle, 'onmessage');
  const replacement = replaceFunction(handle, 'onmessage', registerPatch, () => ({
    apply(target, self, args: unknown[]) {
      guarded(() => {
        const bytes = args[0];
        if (typeof bytes === 'number' && bytes >= 0 && args[2] !== undefined) socket.recordReceive(bytes, args[3] as Address);
      });
      Reflect.set(handle, 'onmessage', original);
      try {
        return Reflect.apply(target, self, args as never[]);
      } finally {
        if (Reflect.get(handle, 'onmessage') === original) Reflect.set(handle, 'onmessage', replacement);
      }
    },
  }));
}

function patchClosing(prototype: object, sockets: Sockets, registerPatch: RegisterPatch): void {
  replaceFunction(prototype, 'close', registerPatch, () => ({
    apply(target, handle: object, args) {
      const socket = sockets.get(handle);
      if (socket !== undefined) guarded(() => socket.recordClose());
      return Reflect.apply(target, handle, args);
    },
  }));
}

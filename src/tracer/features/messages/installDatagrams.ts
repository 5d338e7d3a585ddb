// Records the UDP datagrams that this thread sends and receives, with their size and the peer's address.

import { guarded } from '../../base/guard.ts';
import { getPrototypeOf } from '../../base/intrinsics.ts';
import { intercept, type Observer, observe } from '../../base/patch.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { observeClassOf } from '../../sources/sockets.ts';
import { defineEndpoint, noPorts } from './endpoints.ts';
import { DatagramNames } from './names/datagramNames.ts';
import { namesOf } from './names/naming.ts';
import { type Address, formatAddress } from './socketIdentity.ts';

interface DatagramHandle {
  getsockname(into: Address): number;
  getpeername(into: Address): number;
}

/** With more peers per socket, the endpoints are forgotten and defined again when needed. */
const maxPeers = 65_536;

export const datagrams: Feature = { name: 'datagrams', level: 'watch', start: installDatagrams };

/** Records every UDP socket that is created after this call. */
function installDatagrams(tracer: Tracer): Listening {
  const [{ recorder, resources }, messageNames] = [tracer, namesOf(tracer)];
  const names = messageNames && new DatagramNames(messageNames);
  const sockets = new WeakMap<object, DatagramSocket>();
  let isPatched = false;
  resources.onInit('datagrams', ['UDPWRAP'], (_asyncId, _type, handle) => {
    sockets.set(handle, new DatagramSocket(handle as DatagramHandle, recorder));
    if (isPatched) return;
    isPatched = true;
    observeHandles(getPrototypeOf(handle), sockets, recorder, names);
    names?.patch(process.getBuiltinModule('node:dgram').Socket.prototype);
  });
  return { handleClosing: (handle) => sockets.get(handle)?.recordClose() };
}

/** A UDP socket, with one endpoint per peer address. */
class DatagramSocket {
  readonly #handle: DatagramHandle;
  readonly #recorder: Recorder;
  readonly #endpoints = new Map<string, number>();

  constructor(handle: DatagramHandle, recorder: Recorder) {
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

function observeHandles(prototype: object, sockets: Sockets, recorder: Recorder, names: DatagramNames | undefined): void {
  let sentNs = 0;
  const onBind: Observer = { after: (handle, _args, result) => result === 0 && sockets.get(handle)?.recordBind() };
  /** The arguments of `send`: request, buffers, buffer count, port and address (unless connected), whether there is a callback. */
  const onSend: Observer = {
    before() {
      sentNs = recorder.now();
    },
    after(handle, args, result) {
      const socket = sockets.get(handle);
      if (socket === undefined || typeof result !== 'number' || result < 0) return;
      const peer = args.length > 4 ? { port: args[3] as number, address: args[4] as string } : undefined;
      const bytes = totalByteLength(args[1] as readonly Uint8Array[]);
      socket.recordSend(sentNs, bytes, peer);
      names?.record(args[1] as readonly Uint8Array[], bytes, peer?.port);
    },
  };
  observe('datagrams', prototype, 'bind', onBind);
  observe('datagrams', prototype, 'bind6', onBind);
  observe('datagrams', prototype, 'send', onSend);
  observe('datagrams', prototype, 'send6', onSend);
  observeClassOf(prototype, recorder);
  // Only the handle's `onmessage` callback receives the sender's address. It is replaced before the first datagram can arrive.
  const replaced = new WeakSet<object>();
  observe('datagrams', prototype, 'recvStart', {
    before: (handle) =>
      sockets.has(handle) && !replaced.has(handle) && replaced.add(handle) && observeDatagrams(handle, sockets.get(handle)!),
  });
}

function totalByteLength(buffers: readonly Uint8Array[]): number {
  let bytes = 0;
  for (let index = 0; index < buffers.length; index++) bytes += buffers[index]!.byteLength;
  return bytes;
}

/** While listeners run, `onmessage` is reset to its original value, because V8 uses the property to name the method in stacks. */
function observeDatagrams(handle: object, socket: DatagramSocket): void {
  const original: unknown = Reflect.get(handle, 'onmessage');
  const replacement = intercept(handle, 'onmessage', (target, self, args) => {
    guarded('datagrams', () => {
      const bytes = args[0];
      if (typeof bytes === 'number' && bytes >= 0 && args[2] !== undefined) socket.recordReceive(bytes, args[3] as Address);
    });
    Reflect.set(handle, 'onmessage', original);
    try {
      return Reflect.apply(target, self, args);
    } finally {
      if (Reflect.get(handle, 'onmessage') === original) Reflect.set(handle, 'onmessage', replacement);
    }
  });
}

// Records the UDP datagrams that this thread sends and receives, with their size and the peer's address.

import { makeRoom } from '../../base/refusals.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Feature } from '../../sources/feature.ts';
import type { Address } from '../../sources/topics.ts';
import { defineEndpoint, noPorts } from './endpoints.ts';
import { DatagramNames } from './names/datagramNames.ts';
import { namesOf } from './names/naming.ts';
import { WaitingDatagrams } from './names/waitingDatagrams.ts';
import { commonSiteOf, sendSitesOf } from './sendSites.ts';
import { formatAddress } from './socketIdentity.ts';

interface DatagramHandle {
  getsockname(into: Address): number;
  getpeername(into: Address): number;
}

/** With more peers per socket, the endpoints are forgotten and defined again when needed. */
const maxPeers = 65_536;

export const datagramMessages: Feature = {
  name: 'datagrams',
  level: 'watch',
  start(tracer) {
    const messageNames = namesOf(tracer);
    const names = messageNames && new DatagramNames(messageNames);
    const [sites, waitingSites] = [sendSitesOf(tracer), new WaitingDatagrams<number>()];
    const sockets = new WeakMap<object, DatagramSocket>();
    const socketOf = (handle: object): DatagramSocket =>
      sockets.get(handle) ?? sockets.set(handle, new DatagramSocket(handle as DatagramHandle, tracer.recorder)).get(handle)!;
    return {
      datagramBound: (handle) => socketOf(handle).recordBind(),
      datagramSending(args) {
        names?.remember(args);
        if (tracer.recorder.hasFullDetail) waitingSites.add(args, sites.current('datagram'), commonSiteOf);
      },
      datagramSent(handle, timeNs, buffers, peer) {
        let bytes = 0;
        for (let index = 0; index < buffers.length; index++) bytes += buffers[index]!.byteLength;
        socketOf(handle).recordSend(timeNs, bytes, peer);
        sites.record(waitingSites.take(bytes, peer?.port) ?? 0);
        names?.record(buffers, bytes, peer?.port);
      },
      datagramReceived: (handle, bytes, peer) => socketOf(handle).recordReceive(bytes, peer),
      handleClosing: (handle) => sockets.get(handle)?.recordClose(),
    };
  },
};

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
    makeRoom(this.#endpoints, maxPeers, null);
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

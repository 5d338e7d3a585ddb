// Records each message of a WebSocket as a handoff.
//
// A connection delivers its messages in order. So the id of a message is its number in its direction, together with the random value of
// the handshake, which also passes a proxy. Its length is a part of the id too, in case a sender writes frames without `send`.

import { SafeWeakMap } from '../../base/intrinsics.ts';
import { util } from '../../base/nodeUtil.ts';
import { layerOfRequest } from '../messages/names/engineIoNames.ts';
import { normalizePath, urlPathOf } from '../requests/frameworkRoutes.ts';
import type { Handling } from './handling.ts';
import type { Handoffs } from './handoffs.ts';
import type { CallObserver, Id, LibraryTraits } from './items.ts';
import { observeListeners } from './listenerCalls.ts';

type Side = 'server' | 'client';

interface Connection {
  readonly side: Side;
  readonly channel: string;
  /** Node's client reports it only after its event `open`. */
  accept: string | undefined;
  /** Each identifies a send that was made before that. */
  readonly early: (() => void)[];
  sent: number;
  received: number;
  /** Of the earlier fragments of the message that is being sent. */
  fragmentBytes: number;
  /** Whether a library queues its messages, and starts their handlings itself. */
  isQueued: boolean;
}

interface Arrival {
  readonly connection: Connection;
  readonly start: () => Handling;
  /** Undefined if the handling has not started. */
  readonly observer: Required<CallObserver> | undefined;
}

export const webSocketTraits: LibraryTraits = { name: 'WebSocket', kind: 'event', hasOwnMessages: true };

/** In Node.js 22, the client never reports its handshake. */
const maxEarlySends = 1000;

/** The message whose listeners are running. */
let arrival: Arrival | undefined;

/** For a library that queues messages. The later ones of this connection get no handling at their arrival, and it gets their starts. */
export function deferArrival(): (() => Handling) | undefined {
  if (arrival === undefined) return undefined;
  arrival.connection.isQueued = true;
  return arrival.observer === undefined ? arrival.start : undefined;
}

export class SocketMessages {
  readonly #handoffs: Handoffs;
  readonly #connections = new SafeWeakMap<object, Connection>();

  constructor(handoffs: Handoffs) {
    this.#handoffs = handoffs;
  }

  /** Socket.IO and MQTT have handlers of their own. */
  open(webSocket: object, side: Side, url: string, protocol: unknown): void {
    if (layerOfRequest(url.toLowerCase()) !== 'none' || protocol === 'mqtt' || protocol === 'mqttv3.1') return;
    const channel = `WS ${normalizePath(urlPathOf(url))}`;
    this.#connections.set(webSocket, {
      side,
      channel,
      accept: undefined,
      early: [],
      sent: 0,
      received: 0,
      fragmentBytes: 0,
      isQueued: false,
    });
  }

  accept(webSocket: object, accept: string | undefined): void {
    const connection = this.#connections.get(webSocket);
    if (connection === undefined) return;
    connection.accept = accept ?? '';
    for (const identify of connection.early.splice(0)) identify();
  }

  send(webSocket: object, data: unknown, isLast: boolean): void {
    const connection = this.#connections.get(webSocket);
    if (connection === undefined) return;
    connection.fragmentBytes += sizeOf(data);
    if (!isLast) return;
    const { channel, side, fragmentBytes: bytes } = connection;
    const number = ++connection.sent;
    connection.fragmentBytes = 0;

    const readId = (): Id | undefined => idOf(connection, side, number, bytes);
    const awaitsId = connection.accept === undefined && number <= maxEarlySends;
    const sent = this.#handoffs.send({ channel, id: readId(), awaitsId, isUnique: true });
    if (awaitsId) connection.early.push(() => sent?.identify(readId()));
  }

  /** `listener`: undefined if there is none, and null if it is unknown. */
  receive(webSocket: object, data: unknown, listener: unknown): void {
    const connection = this.#connections.get(webSocket);
    if (connection === undefined) return;
    const id = idOf(connection, connection.side === 'server' ? 'client' : 'server', ++connection.received, sizeOf(data));
    if (listener === undefined) return;
    // A listener of an earlier message has emitted this one itself, or has thrown an error that something has caught.
    const interrupted = takeObserver();
    interrupted?.returned(undefined);
    interrupted?.lost();

    const items = [{ channel: connection.channel, id, attempt: 1 }];
    const start = (): Handling => this.#handoffs.handle({ items, handler: connection.isQueued ? undefined : listener });
    arrival = { connection, start, observer: connection.isQueued ? undefined : observeListeners(this.#handoffs, start()) };
  }

  /** The listeners have returned. */
  received(): void {
    const observer = takeObserver();
    if (observer !== undefined) this.#handoffs.settlements.follow(observer.returned(undefined), observer);
  }

  /** The error of a listener has reached the event loop. */
  fail(error: unknown): void {
    const observer = takeObserver();
    observer?.returned(undefined);
    observer?.rejected(error);
  }
}

function takeObserver(): Arrival['observer'] {
  const observer = arrival?.observer;
  arrival = undefined;
  return observer;
}

function idOf({ accept }: Connection, sender: Side, number: number, bytes: number): Id | undefined {
  return accept ? [accept, sender, number, bytes] : undefined;
}

/** In bytes. With the `binaryType` "fragments", ws passes a list. */
function sizeOf(data: unknown): number {
  if (typeof data === 'string' || typeof data === 'number') return Buffer.byteLength(`${data}`);
  if (ArrayBuffer.isView(data) || util.types.isAnyArrayBuffer(data)) return data.byteLength;
  if (util.types.isProxy(data)) return 0;
  if (Array.isArray(data)) return data.reduce((sum: number, each) => sum + (ArrayBuffer.isView(each) ? each.byteLength : 1), 0);
  return data instanceof Blob ? data.size : 0;
}

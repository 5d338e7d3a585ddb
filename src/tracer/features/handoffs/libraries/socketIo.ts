// Socket.IO, both the server and the client. An event that asks for an acknowledgment has an id, and any other only its payload.

import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { util } from '../../../base/nodeUtil.ts';
import { dataProperty } from '../../../base/properties.ts';
import type { Handoffs } from '../handoffs.ts';
import type { CallObserver, Id, Item } from '../items.ts';
import type { Library, Point } from '../library.ts';
import { jsonPayloadOf } from '../payloads.ts';

interface Socket {
  readonly id?: string;
  /** The client has the name, and the server an object. */
  readonly nsp: string | { readonly name: string; readonly _ids: number };
  readonly ids?: number;
  readonly flags?: { readonly fromQueue?: boolean };
  readonly _opts?: { readonly retries?: number };
  readonly _events?: object;
  readonly _callbacks?: object;
}

interface Packet {
  readonly id?: number;
  readonly data?: readonly unknown[];
}

type Receiver = 'server' | 'client';

const server = /\/socket\.io\/dist\/socket\.js$/;
const client = /\/socket\.io-client\/build\/[\w-]+\/socket\.js$/;
/** By the arguments of an event, as they were before any middleware. */
const arrived = new SafeWeakMap<object, { readonly item: Item; readonly ack: number | undefined }>();
/** The handlings whose listener is not async. They last until they acknowledge their event. */
const endsAtAck = new WeakSet<object>();
const acknowledged = new WeakSet<object>();

export const socketIo: Library = {
  name: 'Socket.IO',
  kind: 'event',
  hasOwnMessages: true,
  hasDataInChannels: true,
  packages: { 'socket.io': ['4.5', '5'], 'socket.io-client': ['4.5', '5'] },
  points: [
    ...pointsOf(server, 'server', 'client'),
    ...pointsOf(client, 'client', 'server'),
    {
      file: /\/socket\.io\/dist\/broadcast-operator\.js$/,
      inside: /emit/,
      values: 'this.adapter?.nsp, ev, args',
      start(handoffs, [nsp, event, args]: [Socket['nsp'] | undefined, unknown, readonly unknown[]]) {
        if (nsp !== undefined) handoffs.send(itemOf(handoffs, { nsp }, 'client', [event, ...args], undefined));
      },
    },
  ],
};

function pointsOf(file: RegExp, side: Receiver, peer: Receiver): readonly Point[] {
  return [
    {
      file,
      inside: /emit/,
      values: 'this, ev, args',
      start(handoffs, [socket, event, args]: [Socket, unknown, readonly unknown[]]) {
        // With `retries`, the client emits the event again for each try.
        if (socket.flags?.fromQueue) return;
        const hasAck = typeof args.at(-1) === 'function' && !socket._opts?.retries;
        const nextAck = typeof socket.nsp === 'string' ? socket.ids : socket.nsp._ids;
        handoffs.send(itemOf(handoffs, socket, peer, [event, ...args], hasAck ? nextAck : undefined));
      },
    },
    {
      file,
      inside: /onevent/,
      values: 'this, packet',
      start(handoffs, [socket, { id, data }]: [Socket, Packet]) {
        if (data !== undefined) arrived.set(data, { item: itemOf(handoffs, socket, side, data, id), ack: id });
      },
    },
    {
      file,
      inside: /dispatch|emitEvent/,
      call: /super\.emit(?:Untyped)?\.apply/,
      start: (handoffs, _, [socket, data]: [Socket, readonly unknown[]]) => handle(handoffs, socket, side, data),
    },
    {
      file,
      inside: /ack/,
      call: /self\.packet/,
      values: 'self, id',
      start(handoffs, [socket, id]: [Socket, number]) {
        const handling = handoffs.find(socket, id);
        if (handling !== undefined) acknowledged.add(handling);
        if (handling !== undefined && endsAtAck.has(handling)) handling.fulfilled();
      },
    },
  ];
}

/** An emitter drops what its listeners return. But the promise of an async listener is the first one that its call creates. */
function handle(handoffs: Handoffs, socket: Socket, side: Receiver, data: readonly unknown[]): CallObserver | undefined {
  const event = arrived.get(data);
  const listeners = side === 'server' ? dataProperty(socket._events, `${data[0]}`) : dataProperty(socket._callbacks, `$${data[0]}`);
  const first: unknown = Array.isArray(listeners) ? listeners[0] : listeners;
  if (event === undefined || typeof first !== 'function') return undefined;
  const { listener, fn } = first as { readonly listener?: unknown; readonly fn?: unknown };
  const handler = listener ?? fn ?? first;
  const handling = handoffs.handle({
    items: [{ ...event.item, attempt: 1 }],
    subscriber: side === 'client' ? socket : undefined,
    handler,
    ...(event.ack !== undefined && { key: [socket, event.ack] }),
  });
  const promiseOf = util.types.isAsyncFunction(handler) ? handoffs.settlements.captureNext() : undefined;
  const returned = (): unknown => {
    const promise = promiseOf?.();
    handling.returned();
    if (promise !== undefined || event.ack === undefined || acknowledged.has(handling)) return promise ?? true;
    endsAtAck.add(handling);
    return null;
  };
  return { returned, fulfilled: () => handling.fulfilled(), rejected: (error) => handling.rejected(error), lost: () => handling.lost() };
}

function itemOf(handoffs: Handoffs, { id, nsp }: Socket, receiver: Receiver, data: readonly unknown[], ack: number | undefined): Item {
  const [event, ...args] = typeof data.at(-1) === 'function' ? data.slice(0, -1) : data;
  const ofAck: Id | undefined = ack === undefined || id === undefined ? undefined : [id, ack];
  return {
    channel: typeof event === 'string' || typeof event === 'number' ? `${event}` : '',
    scope: `${receiver} ${typeof nsp === 'string' ? nsp : nsp.name}`,
    id: ofAck,
    payload: handoffs.hashesPayloads ? jsonPayloadOf(args) : undefined,
  };
}

// The source of the messages of WebSockets: those of the package ws, and those of Node's own client.
//
// The classes of ws are recognized by their methods, and not by their files, because servers often ship a minified copy of it.

import { subscribe } from '../base/guard.ts';
import { getOwnPropertyDescriptor, getPrototypeOf, isProxy, SafeWeakMap, SafeWeakSet } from '../base/intrinsics.ts';
import { type Observer, observe, observeSubclass } from '../base/patch.ts';
import { dataProperty, definerOf, isObject } from '../base/properties.ts';
import type { Feature } from './feature.ts';
import { topicOf } from './topics.ts';

const name = 'WebSockets';
const acceptHeader = 'sec-websocket-accept';
const open = 1;
const unknownVersion =
  'The messages of a WebSocket and their handlers are not recorded, because its version of ws differs from those that Trace Concurrency knows.';

interface NodeWebSocket {
  readonly url: string;
  readonly protocol: string;
  readonly readyState: number;
}

/** By socket: what its server or client has seen of the handshake. */
const handshakes = new SafeWeakMap<object, { readonly key: string; readonly url: string }>();
/** By the object with which ws writes the frames of a WebSocket. */
const bySender = new SafeWeakMap<object, object>();
const patched = new SafeWeakSet<object>();

export const webSocketSource: Feature = {
  name,
  level: 'watch',
  start({ recorder }) {
    subscribe(name, 'undici:websocket:open', ({ websocket, handshakeResponse }) => {
      const accept = dataProperty(dataProperty(handshakeResponse, 'headers'), acceptHeader);
      if (isObject(websocket)) topicOf('webSocketAccepted').publish(websocket, typeof accept === 'string' ? accept : undefined);
    });
    return {
      emitterClassAdded(prototype) {
        patchOnce(classWith(prototype, 'completeUpgrade', 'handleUpgrade'), observeServers);
        patchOnce(classWith(prototype, 'setSocket', 'emitClose'), (own) => observeSockets(own, () => recorder.note(unknownVersion)));
      },
      callCreated({ upgrade }) {
        if (upgrade === 'websocket') patchOnce(nodeClass(), observeNodeClients);
      },
    };
  },
};

function classWith(prototype: object, method: string, otherMethod: string): object | undefined {
  const definer = definerOf(prototype, method);
  return dataProperty(definer, otherMethod) === undefined ? undefined : definer;
}

/** Undefined if the program has replaced the global. */
function nodeClass(): object | undefined {
  const global: unknown = getOwnPropertyDescriptor(globalThis, 'WebSocket')?.value;
  const prototype: unknown = typeof global === 'function' ? getOwnPropertyDescriptor(global, 'prototype')?.value : undefined;
  return isObject(prototype) && getPrototypeOf(prototype) === EventTarget.prototype ? prototype : undefined;
}

function patchOnce(prototype: object | undefined, patch: (prototype: object) => void): void {
  if (prototype === undefined || patched.has(prototype)) return;
  patched.add(prototype);
  patch(prototype);
}

function observeServers(prototype: object): void {
  observe(name, prototype, 'completeUpgrade', {
    raisesLimit: true,
    // Version 7 starts with the key, and version 8 with the extensions. Both end with the request, the socket, its first bytes and a callback.
    before(_server, args) {
      const request = args[args.length - 4];
      const socket = args[args.length - 3];
      const key = typeof args[0] === 'string' ? args[0] : args[1];
      const url = dataProperty(request, 'url');
      if (typeof key === 'string' && typeof url === 'string' && isObject(socket)) handshakes.set(socket, { key, url });
    },
  });
}

function observeSockets(prototype: object, onUnknown: () => void): void {
  const responses = new SafeWeakMap<object, unknown>();
  const openSocket = (webSocket: object, socket: unknown): void => {
    const atServer = handshakes.get(socket as object);
    const url = atServer?.url ?? dataProperty(webSocket, '_url');
    const sender = dataProperty(webSocket, '_sender');
    if (typeof url !== 'string' || !isObject(sender)) return onUnknown();
    bySender.set(sender, webSocket);
    patchOnce(getPrototypeOf(sender), observeSenders);
    topicOf('webSocketOpening').publish(webSocket, atServer ? 'server' : 'client', url, dataProperty(webSocket, '_protocol'));
    topicOf('webSocketAccepted').publish(webSocket, atServer ? acceptOf(atServer.key) : acceptIn(responses.get(webSocket)));
    responses.delete(webSocket);
  };
  observeSubclass(name, prototype, 'emit', {
    raisesLimit: true,
    before(webSocket, { 0: event, 1: data }) {
      if (event === 'message') topicOf('webSocketReceiving').publish(webSocket, data, listenerOfWs(webSocket));
      else if (event === 'upgrade') responses.set(webSocket, data);
      else if (event === 'open') openSocket(webSocket, dataProperty(webSocket, '_socket'));
    },
    after: (_webSocket, args) => args[0] === 'message' && topicOf('webSocketReceived').publish(),
  });
}

/** The program may call `send` of a WebSocket through a proxy, as crossws does, but its sender is always itself. */
function observeSenders(prototype: object): void {
  observe(name, prototype, 'send', {
    raisesLimit: true,
    before(sender, { 0: data, 1: options }) {
      const webSocket = bySender.get(sender);
      if (webSocket !== undefined) topicOf('webSocketSending').publish(webSocket, data, dataProperty(options, 'fin') !== false);
    },
  });
}

function listenerOfWs(webSocket: object): unknown {
  const listeners = dataProperty(dataProperty(webSocket, '_events'), 'message');
  const first: unknown = Array.isArray(listeners) ? listeners[0] : listeners;
  // `once` wraps its listener.
  const wrapped = isObject(first) && !isProxy(first) ? getOwnPropertyDescriptor(first, 'listener')?.value : undefined;
  return wrapped ?? first;
}

function observeNodeClients(prototype: object): void {
  const onEvent: Observer<NodeWebSocket> = {
    raisesLimit: true,
    before(webSocket, { 0: event }) {
      const type = typeOf(event);
      if (type === 'open') topicOf('webSocketOpening').publish(webSocket, 'client', webSocket.url, webSocket.protocol);
      if (type === 'message') topicOf('webSocketReceiving').publish(webSocket, (event as MessageEvent).data, null);
    },
    after: (_webSocket, { 0: event }) => typeOf(event) === 'message' && topicOf('webSocketReceived').publish(),
  };
  observeSubclass(name, prototype, 'dispatchEvent', onEvent as Observer);
  observe<NodeWebSocket>(name, prototype, 'send', {
    raisesLimit: true,
    before: (webSocket, args) => webSocket.readyState === open && topicOf('webSocketSending').publish(webSocket, args[0], true),
  });
}

function typeOf(event: unknown): string {
  return !isProxy(event) && event instanceof Event ? event.type : '';
}

/** RFC 6455, section 4.2.2. */
function acceptOf(key: string): string {
  return process.getBuiltinModule('node:crypto').hash('sha1', `${key}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`, 'base64');
}

function acceptIn(response: unknown): string | undefined {
  const headers = (dataProperty(response, 'rawHeaders') ?? []) as readonly string[];
  const at = headers.findIndex((each) => each.toLowerCase() === acceptHeader);
  return at < 0 ? undefined : headers[at + 1];
}

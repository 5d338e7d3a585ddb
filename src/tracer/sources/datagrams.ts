// The source of the events of UDP sockets. They are patched when the first one is created.

import { subscribe } from '../base/guard.ts';
import { apply, getPrototypeOf } from '../base/intrinsics.ts';
import { intercept, type Observer, observe } from '../base/patch.ts';
import { dataProperty, definerOf, getSymbolProperty, ownerOf } from '../base/properties.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { Feature } from './feature.ts';
import { observeClassOf } from './sockets.ts';
import { type Address, topicOf } from './topics.ts';

const name = 'UDP sockets';
/** The handles that were created while the async hook was enabled. Only those have events. */
const followed = new WeakSet<object>();
const boundSockets = new WeakSet<object>();

export const datagramSource: Feature = {
  name,
  level: 'watch',
  start({ recorder, resources }) {
    let isPatched = false;
    resources.onInit(name, ['UDPWRAP'], (_asyncId, _type, handle) => {
      followed.add(handle);
      if (isPatched) return;
      isPatched = true;
      observeHandles(getPrototypeOf(handle), recorder);
      const { prototype } = process.getBuiltinModule('node:dgram').Socket;
      observe(name, prototype, 'send', {
        before: (socket, args) => isRepeatedByNode(socket, args) || topicOf('datagramSending').publish(args),
      });
    });
    // `send` and `connect` bind a socket by themselves, with null in place of a callback.
    const onBind: Observer = { before: (socket, args) => args[1] !== null && boundSockets.add(socket) };
    subscribe(name, 'udp.socket', ({ socket }) => observe(name, definerOf(socket as object, 'bind'), 'bind', onBind));
  },
};

/** By socket: its calls of `send` that wait for it to be bound. */
const queuedSends = new WeakMap<object, number>();
const boundState = 2;

/** Once a socket is bound, Node.js calls `send` again for each earlier call, with a list of buffers. */
function isRepeatedByNode(socket: object, args: readonly unknown[]): boolean {
  const { bindState = boundState, queue } = (getSymbolProperty(socket, 'state symbol') ?? {}) as {
    readonly bindState?: number;
    readonly queue?: unknown;
  };
  const queued = queuedSends.get(socket) ?? 0;
  const isRepeated = bindState === boundState && queued > 0 && queue === undefined && Array.isArray(args[0]);
  if (bindState !== boundState || isRepeated) queuedSends.set(socket, queued + (isRepeated ? -1 : 1));
  return isRepeated;
}

/** UDP has no `listen`, so a server is a socket that the program binds and reads. This takes the handle of any socket. */
export function isDatagramServer(handle: object): boolean {
  const socket = ownerOf(handle);
  return boundSockets.has(socket as object) && dataProperty(dataProperty(socket, '_events'), 'message') !== undefined;
}

function observeHandles(prototype: object, recorder: Recorder): void {
  let sentNs = 0;
  const onBind: Observer = {
    after: (handle, _args, result) => result === 0 && followed.has(handle) && topicOf('datagramBound').publish(handle),
  };
  /** The arguments of `send`: request, buffers, buffer count, port and address (unless connected), whether there is a callback. */
  const onSend: Observer = {
    before() {
      sentNs = recorder.now();
    },
    after(handle, args, result) {
      if (!followed.has(handle) || typeof result !== 'number' || result < 0) return;
      const peer = args.length > 4 ? { port: args[3] as number, address: args[4] as string } : undefined;
      topicOf('datagramSent').publish(handle, sentNs, args[1] as readonly Uint8Array[], peer);
    },
  };
  observe(name, prototype, 'bind', onBind);
  observe(name, prototype, 'bind6', onBind);
  observe(name, prototype, 'send', onSend);
  observe(name, prototype, 'send6', onSend);
  observeClassOf(prototype, recorder);
  const receivers = new WeakSet<object>();
  observe(name, prototype, 'recvStart', {
    before: (handle) => followed.has(handle) && !receivers.has(handle) && receivers.add(handle) && observeReceives(handle),
  });
}

/**
 * Only the callback `onmessage` gets the address of the sender. While listeners run, it is reset to its original value, because V8 uses the
 * property to name the method in stacks.
 */
function observeReceives(handle: { onmessage?: unknown }): void {
  const original = handle.onmessage;
  const replacement = intercept(handle, 'onmessage', (target, self, args) => {
    const bytes = args[0];
    if (typeof bytes === 'number' && bytes >= 0 && args[2] !== undefined)
      topicOf('datagramReceived').publish(handle, bytes, args[3] as Address);
    handle.onmessage = original;
    try {
      return apply(target, self, args);
    } finally {
      if (handle.onmessage === original) handle.onmessage = replacement;
    }
  });
}

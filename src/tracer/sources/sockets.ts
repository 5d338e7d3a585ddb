// The source of the events of servers, sockets and pipes, and of their native handles.

import { subscribe } from '../base/guard.ts';
import { getPrototypeOf, hasOwn, SafeWeakMap } from '../base/intrinsics.ts';
import { type Observer, observe } from '../base/patch.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { Feature } from './feature.ts';
import { topicOf } from './topics.ts';
import { type WriteMethod, writeSizes } from './writeSizes.ts';

const name = 'sockets';
const connectTimes = new SafeWeakMap<object, number>();

export const socketSource: Feature = {
  name,
  level: 'watch',
  start({ recorder: { clock } }) {
    const { prototype } = process.getBuiltinModule('node:net').Socket;
    const writing = topicOf('socketWriting');
    observe(name, prototype, 'connect', {
      raisesLimit: true,
      before(socket) {
        connectTimes.set(
          socket,
          clock.keepingReading(() => clock.read()),
        );
        topicOf('socketConnecting').publish(socket);
      },
    });
    observe(name, prototype, '_writeGeneric', { before: (socket, args) => writing.publish(socket, args[0] === true, args[1], args[2]) });
    subscribe(name, 'tracing:net.server.listen:asyncStart', ({ server, options }) =>
      topicOf('listenCalled').publish(server as object, options),
    );
    subscribe(name, 'tracing:net.server.listen:error', ({ server, error }) => topicOf('listenFailed').publish(server as object, error));
    subscribe(name, 'tracing:net.server.listen:asyncEnd', ({ server }) => topicOf('serverListening').publish(server as object));
  },
};

/** When `connect` of the socket was last called; 0 if that is unknown. */
export function connectTimeOf(socket: object | null | undefined): number {
  return connectTimes.get(socket!) ?? 0;
}

const patched = new WeakSet<object>();

/** Node.js does not expose the classes of its handles, so their events start when a feature has met an instance. */
export function observeClassOf(handle: object, recorder: Recorder): void {
  const owner: object | null = getPrototypeOf(handle);
  if (owner === null || owner === Object.prototype || patched.has(owner)) return;
  patched.add(owner);
  const observers = createObservers(recorder);
  for (const method in observers) if (hasOwn(owner, method)) observe(name, owner, method, observers[method]!);
  observeClassOf(owner, recorder);
}

function createObservers(recorder: Recorder): Record<string, Observer> {
  const writing = topicOf('handleWriting');
  const shutdown: Observer = { before: (handle) => topicOf('handleEnding').publish(handle) };
  const close: Observer = {
    before(handle) {
      topicOf('handleClosing').publish(handle);
      topicOf('handleEnding').publish(handle);
    },
  };
  const open: Observer = { after: (handle, { 0: fd }) => typeof fd === 'number' && topicOf('handleOpened').publish(handle, fd) };
  let calledNs = -1;
  const connect: Observer = {
    before(_handle, args) {
      // For the client of a Unix socket, only this call contains the path.
      calledNs = typeof args[1] === 'string' && args.length === 2 ? recorder.now() : -1;
    },
    after: (handle, args) => calledNs >= 0 && topicOf('pipeConnected').publish(handle, args[1] as string, calledNs),
  };
  const observers: Record<string, Observer> = { __proto__: null as never, close, reset: close, shutdown, connect, open };
  for (const method in writeSizes)
    if (hasOwn(writeSizes, method))
      observers[method] = { before: (handle, args) => writing.publish(handle, method as WriteMethod, args[1], args[2] === true) };
  return observers;
}

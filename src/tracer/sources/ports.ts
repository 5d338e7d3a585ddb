// The source of the events of message ports and broadcast channels. It needs no async hooks.

import { type BroadcastChannel, type MessageChannel, MessagePort } from 'node:worker_threads';
import { apply, getPrototypeOf, hasOwn } from '../base/intrinsics.ts';
import { workerThreads } from '../base/nodeModules.ts';
import { intercept, type Method, observe, observeNew } from '../base/patch.ts';
import { lowerLimit, raiseLimit } from '../base/stackTraceLimit.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { Feature } from './feature.ts';
import { topicOf } from './topics.ts';

const name = 'ports';

// Node registers both symbols, because it uses them in every context.
const dispatch = Symbol.for('nodejs.internal.kHybridDispatch');
const receivingPorts = Symbol.for('nodejs.internal.kCurrentlyReceivingPorts');

// Captured at startup, because the program may replace them.
const { hasRef, ref, unref } = MessagePort.prototype as unknown as Record<'hasRef' | 'ref' | 'unref', (this: object) => boolean>;

const noPorts: readonly object[] = [];

export const portSource: Feature = {
  name,
  level: 'watch',
  start({ recorder }) {
    observeLife();
    observeNew<MessageChannel>(name, workerThreads, 'MessageChannel', (channel) => topicOf('messageChannelCreated').publish(channel));
    observePosts(MessagePort.prototype, false, recorder);
    observePosts(workerThreads.BroadcastChannel.prototype, true, recorder);
    observeNew<BroadcastChannel>(name, workerThreads, 'BroadcastChannel', (channel) => topicOf('broadcastChannelCreated').publish(channel));
    const before = (): boolean => topicOf('copying').publish();
    observe(name, workerThreads, 'receiveMessageOnPort', {
      before,
      after: (_self, args, taken) =>
        taken !== undefined && topicOf('messageTaken').publish(args[0] as object, (taken as { readonly message: unknown }).message),
    });
    observe(name, globalThis, 'structuredClone', { before, after: (_self, args) => topicOf('cloned').publish(args[1]) });
    observe(name, workerThreads, 'moveMessagePortToContext', {
      after: (_self, args, copy) => topicOf('portMoved').publish(args[0] as object, copy as object),
    });
  },
};

function observeLife(): void {
  const { prototype } = MessagePort;
  const receiving = topicOf('portReceiving');
  observe(name, getPrototypeOf(prototype), 'on', {
    // The constructor adds this listener before it adds that property.
    before: (port, args) =>
      args[0] === 'newListener' && port instanceof MessagePort && !hasOwn(port, receivingPorts) && topicOf('portCreated').publish(port),
  });
  observe<{ readonly [receivingPorts]?: readonly object[] }>(name, prototype, dispatch, {
    before(port, args) {
      // The program can dispatch events too: `emit` passes two arguments, and `dispatchEvent` an event as the third.
      if (args.length === 3 && args[2] === undefined) receiving.publish(port, port[receivingPorts] ?? noPorts, args[0]);
      else if (args[1] === 'close' && !isOpen(port)) topicOf('portClosed').publish(port);
    },
  });
}

function observePosts(prototype: object, isBroadcast: boolean, recorder: Recorder): void {
  const [posting, posted] = [topicOf('posting'), topicOf('posted')];
  // By this name, CPU samples count the serializing for the caller: see `isWrapperName`.
  const wrapper = {
    method(post: Method, sender: object, args: unknown[]): unknown {
      const isFollowed = posting.publish(sender, isBroadcast, args[0]);
      const calledNs = isFollowed ? recorder.now() : 0;
      const limit = raiseLimit();
      let isSent = false;
      try {
        const result = apply(post, sender, args);
        isSent = true;
        return result;
      } finally {
        lowerLimit(limit);
        if (isFollowed) posted.publish(sender, isBroadcast, args, calledNs, isSent);
      }
    },
  };
  intercept(prototype, 'postMessage', wrapper.method);
}

/** Detects a closed port by the fact that `ref` has no effect on it. Restores the state of an open one. */
export function isOpen(port: object): boolean {
  if (hasRef.call(port)) return true;
  ref.call(port);
  if (!hasRef.call(port)) return false;
  unref.call(port);
  return true;
}

// Patches ports and broadcast channels to record their creation, their messages, and transfers within the thread.

import type { BroadcastChannel, MessageChannel } from 'node:worker_threads';
import { guarded } from '../../base/guard.ts';
import { apply } from '../../base/intrinsics.ts';
import { workerThreads } from '../../base/nodeModules.ts';
import { intercept, observe, observeNew } from '../../base/patch.ts';
import { dataProperty, getSymbolProperty } from '../../base/properties.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { isOpen, observePorts } from '../../sources/portEvents.ts';
import type { RecordedResources } from '../../tasks/asyncResources.ts';
import { sharedBuffersOf } from '../synchronization/installSynchronization.ts';
import { defineEndpoint, noPorts } from './endpoints.ts';
import { followOwnStdio, followParent, followWorkers } from './installWorkers.ts';
import { linksOf } from './links.ts';
import { listenersOf } from './listeners.ts';
import { namesOf } from './names/naming.ts';
import { nameInValue } from './names/valueNames.ts';
import { asyncIdOf, Ports } from './ports.ts';
import { describeThreadMessage } from './threadMessages.ts';
import { transferredPorts } from './transferList.ts';

export const portMessages: Feature = { name: 'ports', level: 'watch', start: installPorts };

function installPorts(tracer: Tracer): Listening {
  const { recorder, resources, launch } = tracer;
  const ports = new Ports(recorder, listenersOf(tracer));
  observePorts(ports);
  let channels = 0;
  observeNew<MessageChannel>('ports', workerThreads, 'MessageChannel', ({ port1, port2 }) => {
    if (recorder.isSuppressed) return;
    ports.takeNewPorts();
    const key = `${workerThreads.threadId}.${++channels}`;
    ports.follow(port1, defineEndpoint(recorder, 'messagePort', `${key}a`));
    ports.follow(port2, defineEndpoint(recorder, 'messagePort', `${key}b`));
  });
  patchPostMessage(ports, tracer);
  patchReceiveMessageOnPort(ports);
  patchStructuredClone(ports);
  installContextMoves(ports, resources);
  installBroadcast(ports, tracer);
  followParent(ports, recorder);
  if (launch.givenStdio?.length) followOwnStdio(ports, resources.current(), launch.givenStdio, recorder);
  return { workerCreated: followWorkers(ports, recorder, sharedBuffersOf(tracer)) };
}

interface Posting {
  endpointOf(port: object): number | undefined;
  /** Writes the record of the send. @returns the message of the program */
  record(endpoint: number, time: number, args: readonly unknown[]): unknown;
}

/**
 * If `postMessage` throws, for example because a value can't be cloned, nothing is sent. The send is therefore recorded afterwards.
 * The receiver can terminate a worker before that, so a worker first announces its message.
 */
function interceptPosts(prototype: object, ports: Ports, tracer: Tracer, { endpointOf, record }: Posting): void {
  const [{ recorder }, names] = [tracer, namesOf(tracer)];
  const announce = (endpoint: number, message: unknown): void =>
    names ? names.announce(names.orSender(nameInValue(message, names), endpoint), endpoint) : recorder.announceMessage(endpoint, '');
  const onSent = (endpoint: number, time: number, args: readonly unknown[], isAnnounced: boolean): void => {
    const message = record(endpoint, time, args);
    if (!isAnnounced) names?.record(names.orSender(nameInValue(message, names), endpoint), 0);
  };
  intercept(prototype, 'postMessage', (target, port, args) => {
    const endpoint = endpointOf(port);
    if (endpoint === undefined) return apply(target, port, args);
    const time = recorder.now();
    const isAnnounced = !workerThreads.isMainThread && !ports.isThreadChannel(endpoint);
    if (isAnnounced) guarded('messages', announce, endpoint, args[0]);
    let isSent = false;
    try {
      const result = apply(target, port, args);
      isSent = true;
      guarded('messages', onSent, endpoint, time, args, isAnnounced);
      return result;
    } finally {
      if (isAnnounced && !isSent) guarded('messages', () => recorder.announceMessage(0, ''));
    }
  });
}

function patchPostMessage(ports: Ports, tracer: Tracer): void {
  const [{ recorder }, memory] = [tracer, sharedBuffersOf(tracer)];
  interceptPosts(workerThreads.MessagePort.prototype, ports, tracer, {
    endpointOf: (port) => ports.endpointOf(port) ?? ports.recognize(port),
    record(endpoint, time, { 0: value, 1: transferList }) {
      const code = ports.isThreadChannel(endpoint) ? describeThreadMessage(value, ports, recorder) : 0;
      const moving = transferredPorts(transferList);
      const moved = moving.length === 0 ? noPorts : ports.release(moving);
      const message = code === 0 ? value : dataProperty(value, 'value');
      memory?.sending(message);
      recorder.begin(moved.length * 2).send(time, endpoint, code, moved);
      ports.takeNewPorts(); // Discards the ports that Node creates to transfer a stream.
      return message;
    },
  });
}

function installBroadcast(ports: Ports, tracer: Tracer): void {
  const [{ recorder }, names, links] = [tracer, namesOf(tracer), linksOf(tracer)];
  const endpoints = new WeakMap<object, number>();
  interceptPosts(workerThreads.BroadcastChannel.prototype, ports, tracer, {
    endpointOf: (channel) => endpoints.get(channel),
    record(endpoint, time, { 0: message }) {
      // The order of two posts is certain only if the first returned before the second started, so the duration is recorded.
      const duration = Math.ceil(recorder.now() - time);
      sharedBuffersOf(tracer)?.sending(message);
      recorder.begin().send(time, endpoint, duration, noPorts);
      return message;
    },
  });
  observeNew<BroadcastChannel>('ports', workerThreads, 'BroadcastChannel', (channel) => {
    ports.takeNewPorts();
    const port = getSymbolProperty(channel, 'kHandle');
    if (typeof port !== 'object' || port === null) return;
    // The name can be data, so channels are paired by a hash of it.
    const [hash, shown] = [links.keyOf(channel.name), names?.ofTopic('', channel.name) ?? ''];
    // The key contains a time at which the channel was open, because the `endpoint` record has none.
    const endpoint = defineEndpoint(recorder, 'broadcastChannel', `${Math.ceil(recorder.now())}#${hash} ${shown}`);
    endpoints.set(channel, endpoint);
    ports.watchReceives(port, endpoint); // Sends are recorded by the patch of `postMessage` above.
  });
}

function patchReceiveMessageOnPort(ports: Ports): void {
  observe('ports', workerThreads, 'receiveMessageOnPort', {
    before: () => ports.takeNewPorts(),
    after(_self, args, taken) {
      if (taken === undefined) return;
      // The argument can also be a BroadcastChannel, which has a port inside.
      const endpoint = ports.endpointOf(args[0]!) ?? ports.receiverOf(getSymbolProperty(args[0]!, 'kHandle') as object);
      if (endpoint !== undefined) ports.received(endpoint, ports.takeNewPorts());
    },
  });
}

/** `structuredClone` replaces ports by new ones, which keep their endpoints. */
function patchStructuredClone(ports: Ports): void {
  const followCopies = (before: readonly object[]): void => {
    const after = ports.takeNewPorts();
    const released = ports.release(before);
    for (let index = 0; index < released.length; index++) {
      const endpoint = released[index]!;
      const port = after[index];
      if (port !== undefined && endpoint !== 0) ports.follow(port, endpoint);
    }
  };
  observe('ports', globalThis, 'structuredClone', {
    before: () => ports.takeNewPorts(),
    after: (_self, args) => followCopies(transferredPorts(args[1])),
  });
}

/** A port in another context has a prototype of its own, so only the async hook reports its messages. */
function installContextMoves(ports: Ports, resources: RecordedResources): void {
  const followCopy = (original: object, port: object): void => {
    const endpoint = ports.release([original])[0]!;
    if (endpoint === 0) return;
    ports.follow(port, endpoint);
    const asyncId = asyncIdOf(port);
    const onCallback = (): void => {
      if (isOpen(port)) return ports.receiving(port, []);
      resources.unwatch(asyncId);
      ports.closed(port);
    };
    resources.watch(asyncId, () => guarded('messages', onCallback));
  };
  observe('ports', workerThreads, 'moveMessagePortToContext', { after: (_self, args, port) => followCopy(args[0]!, port as object) });
}

// Patches the MessagePort API to record new channels, sent and received messages, and ports that are transferred within the thread.

import type { MessageChannel } from 'node:worker_threads';
import { guarded } from '../../base/guard.ts';
import { workerThreads } from '../../base/nodeModules.ts';
import { intercept, observe, observeNew } from '../../base/patch.ts';
import { dataProperty, getSymbolProperty } from '../../base/properties.ts';
import { isOpen, observePorts } from '../../sources/portEvents.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import { defineEndpoint, type MessageRecorder, noPorts, type SharedMemoryTracker } from './messageRecorder.ts';
import type { MessageNames } from './names/messageNames.ts';
import { nameInValue } from './names/valueNames.ts';
import { asyncIdOf, type Ports } from './ports.ts';
import { describeThreadMessage } from './threadMessages.ts';
import { transferredPorts } from './transferList.ts';

export function installPorts(ports: Ports, recorder: MessageRecorder, memory: SharedMemoryTracker, names: MessageNames | undefined): void {
  observePorts(ports);
  let channels = 0;
  observeNew<MessageChannel>('ports', workerThreads, 'MessageChannel', ({ port1, port2 }) => {
    if (recorder.isSuppressed) return;
    ports.takeNewPorts();
    const key = `${workerThreads.threadId}.${++channels}`;
    ports.follow(port1, defineEndpoint(recorder, 'messagePort', `${key}a`));
    ports.follow(port2, defineEndpoint(recorder, 'messagePort', `${key}b`));
  });
  patchPostMessage(ports, recorder, memory, names);
  patchReceiveMessageOnPort(ports);
  patchStructuredClone(ports);
}

/**
 * If `postMessage` throws, for example because a value can't be cloned, nothing is sent. The send is therefore recorded afterwards.
 * The receiver can terminate a worker before that, so a worker first announces its message.
 */
function patchPostMessage(ports: Ports, recorder: MessageRecorder, memory: SharedMemoryTracker, names: MessageNames | undefined): void {
  const recordSend = (endpoint: number, time: number, args: readonly unknown[], isAnnounced: boolean): void => {
    const value = args[0];
    const isThreadChannel = ports.isThreadChannel(endpoint);
    const code = isThreadChannel ? describeThreadMessage(value, ports, recorder) : 0;
    const moving = transferredPorts(args[1]);
    const moved = moving.length === 0 ? noPorts : ports.release(moving);
    const message = code === 0 ? value : dataProperty(value, 'value');
    memory.sending(message);
    recorder.begin(moved.length * 2).send(time, endpoint, code, moved);
    if (!isAnnounced) names?.record(names.orSender(nameInValue(message, names), endpoint), 0);
    ports.takeNewPorts(); // Discards the ports that Node creates to transfer a stream.
  };
  intercept(workerThreads.MessagePort.prototype, 'postMessage', (target, port, args) => {
    const endpoint = ports.endpointOf(port) ?? ports.recognize(port);
    if (endpoint === undefined) return Reflect.apply(target, port, args);
    const time = recorder.now();
    const isAnnounced = !workerThreads.isMainThread && !ports.isThreadChannel(endpoint);
    if (isAnnounced)
      guarded('messages', () =>
        names ? names.announce(names.orSender(nameInValue(args[0], names), endpoint), endpoint) : recorder.announceMessage(endpoint, ''),
      );
    let isSent = false;
    try {
      const result = Reflect.apply(target, port, args);
      isSent = true;
      guarded('messages', () => recordSend(endpoint, time, args, isAnnounced));
      return result;
    } finally {
      if (isAnnounced && !isSent) guarded('messages', () => recorder.announceMessage(0, ''));
    }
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
export function installContextMoves(ports: Ports, resources: AsyncResources): void {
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

// Patches the MessagePort API to record new channels, sent and received messages, and ports that are transferred within the thread.

import type { MessageChannel } from 'node:worker_threads';
import { workerThreads } from '../../base/nodeModules.ts';
import { getSymbolProperty, guarded, type RegisterPatch, replaceFunction } from '../../base/patchMethod.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import { defineEndpoint, type MessageRecorder, noPorts, type SharedMemoryTracker } from './messageRecorder.ts';
import type { MessageNames } from './names/messageNames.ts';
import { nameInValue } from './names/valueNames.ts';
import { patchClass } from './patchClass.ts';
import { isOpen, observePorts } from '../../sources/portEvents.ts';
import { asyncIdOf, type Ports } from './ports.ts';
import { describeThreadMessage } from './threadMessages.ts';
import { dataProperty, transferredPorts } from './transferList.ts';

export function installPorts(
  ports: Ports,
  recorder: MessageRecorder,
  registerPatch: RegisterPatch,
  memory: SharedMemoryTracker,
  names: MessageNames | undefined,
): void {
  observePorts(ports, registerPatch);
  let channels = 0;
  patchClass<MessageChannel>([workerThreads, globalThis], 'MessageChannel', registerPatch, ({ port1, port2 }) => {
    if (recorder.isSuppressed) return;
    ports.takeNewPorts();
    const key = `${workerThreads.threadId}.${++channels}`;
    ports.follow(port1, defineEndpoint(recorder, 'messagePort', `${key}a`));
    ports.follow(port2, defineEndpoint(recorder, 'messagePort', `${key}b`));
  });
  patchPostMessage(ports, recorder, registerPatch, memory, names);
  patchReceiveMessageOnPort(ports, registerPatch);
  patchStructuredClone(ports, registerPatch);
}

/**
 * If `postMessage` throws, for example because a value can't be cloned, nothing is sent. The send is therefore recorded afterwards.
 * The receiver can terminate a worker before that, so a worker first announces its message.
 */
function patchPostMessage(
  ports: Ports,
  recorder: MessageRecorder,
  registerPatch: RegisterPatch,
  memory: SharedMemoryTracker,
  names: MessageNames | undefined,
): void {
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
  replaceFunction(workerThreads.MessagePort.prototype, 'postMessage', registerPatch, () => ({
    apply(target, port: object, args) {
      const endpoint = ports.endpointOf(port) ?? ports.recognize(port);
      if (endpoint === undefined) return Reflect.apply(target, port, args);
      const time = recorder.now();
      const isAnnounced = !workerThreads.isMainThread && !ports.isThreadChannel(endpoint);
      if (isAnnounced)
        guarded(() =>
          names ? names.announce(names.orSender(nameInValue(args[0], names), endpoint), endpoint) : recorder.announceMessage(endpoint, ''),
        );
      let isSent = false;
      try {
        const result = Reflect.apply(target, port, args);
        isSent = true;
        guarded(() => recordSend(endpoint, time, args, isAnnounced));
        return result;
      } finally {
        if (isAnnounced && !isSent) guarded(() => recorder.announceMessage(0, ''));
      }
    },
  }));
}

function patchReceiveMessageOnPort(ports: Ports, registerPatch: RegisterPatch): void {
  replaceFunction(workerThreads, 'receiveMessageOnPort', registerPatch, () => ({
    apply(target, self, args) {
      ports.takeNewPorts();
      const taken = Reflect.apply(target, self, args);
      if (taken === undefined) return taken;
      // The argument can also be a BroadcastChannel, which has a port inside.
      const endpoint = ports.endpointOf(args[0]!) ?? ports.receiverOf(getSymbolProperty(args[0]!, 'kHandle') as object);
      if (endpoint !== undefined) guarded(() => ports.received(endpoint, ports.takeNewPorts()));
      return taken;
    },
  }));
}

/** `structuredClone` replaces ports by new ones, which keep their endpoints. */
function patchStructuredClone(ports: Ports, registerPatch: RegisterPatch): void {
  const followCopies = (before: readonly object[]): void => {
    const after = ports.takeNewPorts();
    const released = ports.release(before);
    for (let index = 0; index < released.length; index++) {
      const endpoint = released[index]!;
      const port = after[index];
      if (port !== undefined && endpoint !== 0) ports.follow(port, endpoint);
    }
  };
  replaceFunction(globalThis, 'structuredClone', registerPatch, () => ({
    apply(target, self, args) {
      ports.takeNewPorts();
      const result = Reflect.apply(target, self, args);
      guarded(() => followCopies(transferredPorts(args[1])));
      return result;
    },
  }));
}

/** A port in another context has a prototype of its own, so only the async hook reports its messages. */
export function installContextMoves(ports: Ports, resources: AsyncResources, registerPatch: RegisterPatch): void {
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
    resources.watch(asyncId, () => guarded(onCallback));
  };
  replaceFunction(workerThreads, 'moveMessagePortToContext', registerPatch, () => ({
    apply(target, self, args) {
      const result = Reflect.apply(target, self, args);
      guarded(() => followCopy(args[0]!, result));
      return result;
    },
  }));
}

// Records the messages that this thread sends and receives on BroadcastChannels.

import type * as workerThreads from 'node:worker_threads';
import { getSymbolProperty, guarded, type RegisterPatch, replaceFunction } from '../patching/patchMethod.ts';
import { defineEndpoint, type MessageRecorder, type SharedMemoryTracker } from './messageRecorder.ts';
import { patchClass } from './patchClass.ts';
import type { Ports } from './ports.ts';

export function installBroadcast(
  threads: typeof workerThreads,
  ports: Ports,
  recorder: MessageRecorder,
  registerPatch: RegisterPatch,
  memory: SharedMemoryTracker,
): void {
  const endpoints = new WeakMap<object, number>();
  replaceFunction(threads.BroadcastChannel.prototype, 'postMessage', registerPatch, () => ({
    apply(target, channel: object, args) {
      const endpoint = endpoints.get(channel);
      if (endpoint === undefined) return Reflect.apply(target, channel, args);
      const time = recorder.now();
      const result = Reflect.apply(target, channel, args);
      // The order of two posts is certain only if the first returned before the second started, so the duration is recorded.
      guarded(() => {
        const duration = Math.ceil(recorder.now() - time);
        memory.sending(args[0]);
        recorder.begin().send(time, endpoint, duration, []);
      });
      return result;
    },
  }));
  patchClass<workerThreads.BroadcastChannel>([threads, globalThis], 'BroadcastChannel', registerPatch, (channel) => {
    ports.takeNewPorts();
    const port = getSymbolProperty(channel, 'kHandle');
    if (typeof port !== 'object' || port === null) return;
    // The key contains a time at which the channel was open, because the `endpoint` record has none.
    const endpoint = defineEndpoint(recorder, 'broadcastChannel', `${Math.ceil(recorder.now())} ${channel.name}`);
    endpoints.set(channel, endpoint);
    ports.watchReceives(port, endpoint); // Sends are recorded by the patch of `postMessage` above.
  });
}

// Installs the recording of messages for all transports: ports, broadcast channels, sockets, pipes and IPC channels.

import type { ChildProcess } from 'node:child_process';
import type { BroadcastChannel } from 'node:worker_threads';
import type { StdioStream } from '../../../model/wire/nodePorts.ts';
import { childProcess, workerThreads } from '../../base/nodeModules.ts';
import { getSymbolProperty, guarded, patchMethod, type RegisterPatch, replaceFunction } from '../../base/patchMethod.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import { installDatagrams } from './installDatagrams.ts';
import { installHttp2 } from './installHttp2.ts';
import { installContextMoves, installPorts } from './installPorts.ts';
import { type FollowedStreams, installStreams, type StreamDependencies } from './installStreams.ts';
import { followOwnStdio, followParent, installWorkers } from './installWorkers.ts';
import type { SharedMemoryTracker } from './messageRecorder.ts';
import { defineEndpoint } from './messageRecorder.ts';
import { nameInValue } from './names/valueNames.ts';
import { patchClass } from './patchClass.ts';
import { childPipeIdentity } from './pipeIdentity.ts';
import { Ports } from './ports.ts';
import type { StreamHandle, Streams } from './streams.ts';

export interface MessageDependencies extends StreamDependencies {
  readonly memory: SharedMemoryTracker;
  /** In a worker, the standard streams that its creator requested. */
  readonly givenStdio: readonly StdioStream[];
}

interface Channel extends StreamHandle {
  onread(...args: unknown[]): unknown;
}

type Hook = Pick<AsyncResources, 'isEnabled'>;

/** To be called before any code of the program and before `syncBuiltinESMExports`. A transport that can't be patched is skipped. */
export function installMessages(dependencies: MessageDependencies): FollowedStreams | undefined {
  const { recorder, resources, registerPatch, memory, listeners, givenStdio, names } = dependencies;
  guarded(() => {
    const ports = new Ports(recorder, listeners);
    installPorts(ports, recorder, registerPatch, memory, names);
    installContextMoves(ports, resources, registerPatch);
    installBroadcast(ports, dependencies);
    installWorkers(ports, recorder, registerPatch, memory);
    followParent(ports, recorder);
    if (givenStdio.length > 0) followOwnStdio(ports, resources.current(), givenStdio, recorder, registerPatch);
  });
  let streams: FollowedStreams | undefined;
  guarded(() => {
    const followed = installStreams(dependencies);
    streams = followed;
    installIpc(followed, resources, registerPatch);
    followParentProcess(followed, resources);
    guarded(() => installHttp2(followed, recorder, resources, registerPatch, names));
  });
  guarded(() => installDatagrams(recorder, resources, registerPatch, names));
  return streams;
}

/** Records the messages that this thread sends and receives on BroadcastChannels. */
function installBroadcast(ports: Ports, { recorder, registerPatch, memory, names, links }: MessageDependencies): void {
  const endpoints = new WeakMap<object, number>();
  replaceFunction(workerThreads.BroadcastChannel.prototype, 'postMessage', registerPatch, () => ({
    apply(target, channel: object, args) {
      const endpoint = endpoints.get(channel);
      if (endpoint === undefined) return Reflect.apply(target, channel, args);
      const time = recorder.now();
      // As on a port, a worker first announces its message, because the receiver can terminate it before the call returns.
      const isAnnounced = !workerThreads.isMainThread;
      if (isAnnounced)
        guarded(() =>
          names ? names.announce(names.orSender(nameInValue(args[0], names), endpoint), endpoint) : recorder.announceMessage(endpoint, ''),
        );
      let isSent = false;
      try {
        const result = Reflect.apply(target, channel, args);
        isSent = true;
        // The order of two posts is certain only if the first returned before the second started, so the duration is recorded.
        guarded(() => {
          const duration = Math.ceil(recorder.now() - time);
          memory.sending(args[0]);
          recorder.begin().send(time, endpoint, duration, []);
          if (!isAnnounced) names?.record(names.orSender(nameInValue(args[0], names), endpoint), 0);
        });
        return result;
      } finally {
        if (isAnnounced && !isSent) guarded(() => recorder.announceMessage(0, ''));
      }
    },
  }));
  patchClass<BroadcastChannel>([workerThreads, globalThis], 'BroadcastChannel', registerPatch, (channel) => {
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

/** Identifies the stdio pipes and the IPC channel of each child. Their keys contain the child's pid, which is known after `spawn`. */
function installIpc(followed: FollowedStreams, hook: Hook, registerPatch: RegisterPatch): void {
  patchMethod(childProcess.ChildProcess.prototype, 'spawn', registerPatch, (self, _args, proceed) => {
    const result = proceed();
    guarded(() => {
      const child = self as ChildProcess;
      const channel = channelOf(child);
      if (child.pid === undefined) return;
      if (channel !== undefined) followChannel(channel, `${child.pid}p`, followed, hook);
      followStdio(child, child.pid, followed.streams);
    });
    return result;
  });
}

/** Records all pipes, even if this process doesn't use them, because they may be passed to another child. */
function followStdio(child: ChildProcess, pid: number, streams: Streams): void {
  for (let fd = 0; fd < (child.stdio?.length ?? 0); fd++) {
    const handle = (child.stdio[fd] as { readonly _handle?: StreamHandle } | null | undefined)?._handle;
    const stream = handle && streams.of(handle);
    if (stream === undefined || stream.identity !== null) continue;
    streams.identify(stream, childPipeIdentity(pid, fd, stream.handle));
    streams.ensureIdentified(stream);
  }
}

/** The child's side, where the channel was created before the tracer started. */
function followParentProcess(followed: FollowedStreams, hook: Hook): void {
  const channel = channelOf(process);
  if (channel !== undefined) followChannel(channel, `${process.pid}c`, followed, hook);
}

/** While the async hook is disabled, only the channel's callback reports reads. */
function followChannel(channel: Channel, key: string, { streams, patch }: FollowedStreams, hook: Hook): void {
  patch(channel);
  const stream = streams.follow(channel, channel.getAsyncId());
  streams.identify(stream, { transport: 'ipc', key });
  const { onread } = channel;
  let start = channel.bytesRead;
  channel.onread = function onChannelRead(this: unknown, ...args: unknown[]): unknown {
    if (!hook.isEnabled) guarded(() => streams.reading(stream, start));
    start = channel.bytesRead;
    return Reflect.apply(onread, this, args);
  };
}

function channelOf(owner: object): Channel | undefined {
  const channel = getSymbolProperty(owner, 'kChannelHandle');
  return typeof channel === 'object' && channel !== null ? (channel as Channel) : undefined;
}

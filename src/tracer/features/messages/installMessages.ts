// Installs the recording of messages for all transports: ports, broadcast channels, sockets, pipes and IPC channels.

import type { ChildProcess } from 'node:child_process';
import type { BroadcastChannel } from 'node:worker_threads';
import { guarded } from '../../base/guard.ts';
import { childProcess, workerThreads } from '../../base/nodeModules.ts';
import { intercept, observe, observeNew } from '../../base/patch.ts';
import { getSymbolProperty } from '../../base/properties.ts';
import { type Feature, shared, type Tracer } from '../../sources/feature.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import { sharedBuffersOf } from '../synchronization/installSynchronization.ts';
import { installHttp2 } from './installHttp2.ts';
import { installContextMoves, installPorts } from './installPorts.ts';
import { type FollowedStreams, installStreams } from './installStreams.ts';
import { followOwnStdio, followParent, followWorkers } from './installWorkers.ts';
import { Links } from './links.ts';
import { Listeners } from './listeners.ts';
import type { SharedMemoryTracker } from './messageRecorder.ts';
import { defineEndpoint } from './messageRecorder.ts';
import { namesOf } from './names/naming.ts';
import { nameInValue } from './names/valueNames.ts';
import { childPipeIdentity } from './pipeIdentity.ts';
import { Ports } from './ports.ts';
import type { StreamHandle, Streams } from './streams.ts';

interface Channel extends StreamHandle {
  onread(...args: unknown[]): unknown;
}

type Hook = Pick<AsyncResources, 'isEnabled'>;

export const linksOf: (tracer: Tracer) => Links = shared(({ recorder, contract }) => new Links(recorder, contract.linkSecret));
export const listenersOf: (tracer: Tracer) => Listeners = shared(({ recorder }) => new Listeners(recorder));
export const socketsOf: (tracer: Tracer) => FollowedStreams = shared((tracer) =>
  installStreams(tracer, listenersOf(tracer), linksOf(tracer)),
);

export const portMessages: Feature = {
  name: 'ports',
  level: 'watch',
  start(tracer) {
    const { recorder, resources, launch } = tracer;
    const memory: SharedMemoryTracker = sharedBuffersOf(tracer) ?? { sending: () => {}, startingWorker: () => {} };
    const ports = new Ports(recorder, listenersOf(tracer));
    installPorts(ports, recorder, memory, namesOf(tracer));
    installContextMoves(ports, resources);
    installBroadcast(ports, tracer, memory);
    followParent(ports, recorder);
    if (launch.givenStdio?.length) followOwnStdio(ports, resources.current(), launch.givenStdio, recorder);
    return { workerCreated: followWorkers(ports, recorder, memory) };
  },
};

export const socketMessages: Feature = {
  name: 'sockets and pipes',
  level: 'watch',
  start(tracer) {
    const { recorder, resources } = tracer;
    const followed = socketsOf(tracer);
    installIpc(followed, resources);
    followParentProcess(followed, resources);
    installHttp2(followed, recorder, resources, namesOf(tracer));
    return { requestReceived: followed.onRequest };
  },
};

/** Records the messages that this thread sends and receives on BroadcastChannels. */
function installBroadcast(ports: Ports, tracer: Tracer, memory: SharedMemoryTracker): void {
  const [{ recorder }, names, links] = [tracer, namesOf(tracer), linksOf(tracer)];
  const endpoints = new WeakMap<object, number>();
  intercept(workerThreads.BroadcastChannel.prototype, 'postMessage', (target, channel, args) => {
    const endpoint = endpoints.get(channel);
    if (endpoint === undefined) return Reflect.apply(target, channel, args);
    const time = recorder.now();
    // As on a port, a worker first announces its message, because the receiver can terminate it before the call returns.
    const isAnnounced = !workerThreads.isMainThread;
    if (isAnnounced)
      guarded('messages', () =>
        names ? names.announce(names.orSender(nameInValue(args[0], names), endpoint), endpoint) : recorder.announceMessage(endpoint, ''),
      );
    let isSent = false;
    try {
      const result = Reflect.apply(target, channel, args);
      isSent = true;
      // The order of two posts is certain only if the first returned before the second started, so the duration is recorded.
      guarded('messages', () => {
        const duration = Math.ceil(recorder.now() - time);
        memory.sending(args[0]);
        recorder.begin().send(time, endpoint, duration, []);
        if (!isAnnounced) names?.record(names.orSender(nameInValue(args[0], names), endpoint), 0);
      });
      return result;
    } finally {
      if (isAnnounced && !isSent) guarded('messages', () => recorder.announceMessage(0, ''));
    }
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

/** Identifies the stdio pipes and the IPC channel of each child. Their keys contain the child's pid, which is known after `spawn`. */
function installIpc(followed: FollowedStreams, hook: Hook): void {
  observe<ChildProcess>('messages', childProcess.ChildProcess.prototype, 'spawn', {
    after(child) {
      const channel = channelOf(child);
      if (child.pid === undefined) return;
      if (channel !== undefined) followChannel(channel, `${child.pid}p`, followed, hook);
      followStdio(child, child.pid, followed.streams);
    },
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
    if (!hook.isEnabled) guarded('messages', () => streams.reading(stream, start));
    start = channel.bytesRead;
    return Reflect.apply(onread, this, args);
  };
}

function channelOf(owner: object): Channel | undefined {
  const channel = getSymbolProperty(owner, 'kChannelHandle');
  return typeof channel === 'object' && channel !== null ? (channel as Channel) : undefined;
}

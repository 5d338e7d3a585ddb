// Identifies the connections between a process and its children: stdio pipes at the parent, and IPC channels on both sides.

import type * as childProcess from 'node:child_process';
import { getSymbolProperty, guarded, patchMethod, type RegisterPatch } from '../patching/patchMethod.ts';
import type { AsyncResources } from '../tasks/asyncResources.ts';
import type { FollowedStreams } from './installStreams.ts';
import { childPipeIdentity } from './pipeIdentity.ts';
import type { StreamHandle, Streams } from './streams.ts';

interface Channel extends StreamHandle {
  onread(...args: unknown[]): unknown;
}

type Hook = Pick<AsyncResources, 'isEnabled'>;

/** The parent's side. The keys of its channel and pipes contain the child's pid, which is known after `spawn`. */
export function installIpc(childProcesses: typeof childProcess, followed: FollowedStreams, hook: Hook, registerPatch: RegisterPatch): void {
  patchMethod(childProcesses.ChildProcess.prototype, 'spawn', registerPatch, (self, _args, proceed) => {
    const result = proceed();
    guarded(() => {
      const child = self as childProcess.ChildProcess;
      const channel = channelOf(child);
      if (child.pid === undefined) return;
      if (channel !== undefined) followChannel(channel, `${child.pid}p`, followed, hook);
      followStdio(child, child.pid, followed.streams);
    });
    return result;
  });
}

/** Records all pipes, even if this process doesn't use them, because they may be passed to another child. */
function followStdio(child: childProcess.ChildProcess, pid: number, streams: Streams): void {
  for (let fd = 0; fd < (child.stdio?.length ?? 0); fd++) {
    const handle = (child.stdio[fd] as { readonly _handle?: StreamHandle } | null | undefined)?._handle;
    const stream = handle && streams.of(handle);
    if (stream === undefined || stream.identity !== null) continue;
    streams.identify(stream, childPipeIdentity(pid, fd, stream.handle));
    streams.ensureIdentified(stream);
  }
}

/** The child's side, where the channel was created before the tracer started. */
export function followParentProcess(followed: FollowedStreams, hook: Hook): void {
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

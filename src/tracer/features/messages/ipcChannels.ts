// Identifies the IPC channel and the stdio pipes between a process and its children.

import type { ChildProcess } from 'node:child_process';
import { guarded } from '../../base/guard.ts';
import { childProcess } from '../../base/nodeModules.ts';
import { observe } from '../../base/patch.ts';
import { getSymbolProperty } from '../../base/properties.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
import { childPipeIdentity } from './pipeIdentity.ts';
import type { StreamHandle } from './stream.ts';
import { type Streams, streamsOf } from './streams.ts';

interface Channel extends StreamHandle {
  readonly writeQueueSize: number;
  onread(...args: unknown[]): unknown;
}

export const ipcChannels: Feature = {
  name: 'the channels to child processes',
  level: 'watch',
  start(tracer) {
    // The keys contain the child's pid, which is known after `spawn`.
    observe<ChildProcess>('messages', childProcess.ChildProcess.prototype, 'spawn', {
      after(child) {
        if (child.pid === undefined) return;
        followChannel(channelOf(child), `${child.pid}p`, tracer);
        followStdio(child, child.pid, streamsOf(tracer));
      },
    });
    // The child's end of its channel is created before the tracer starts.
    followChannel(channelOf(process), `${process.pid}c`, tracer);
  },
};

/** Records all pipes, even if this process doesn't use them, because they may be passed to another child. */
function followStdio(child: ChildProcess, pid: number, streams: Streams): void {
  for (let fd = 0; fd < (child.stdio?.length ?? 0); fd++) {
    const handle = (child.stdio[fd] as { readonly _handle?: StreamHandle } | null | undefined)?._handle;
    const stream = streams.of(handle);
    if (stream === undefined || stream.identity !== null) continue;
    streams.identify(stream, childPipeIdentity(pid, fd, stream.handle));
    streams.ensureIdentified(stream);
  }
}

/** While the async hook is disabled, only the channel's callback reports reads. */
function followChannel(channel: Channel | undefined, key: string, tracer: Tracer): void {
  if (channel === undefined) return;
  const streams = streamsOf(tracer);
  const stream = streams.follow(channel, channel.getAsyncId());
  streams.identify(stream, { transport: 'ipc', key });
  const { onread } = channel;
  let start = channel.bytesRead;
  channel.onread = function onChannelRead(this: unknown, ...args: unknown[]): unknown {
    if (!tracer.resources.isEnabled) guarded('messages', () => streams.reading(stream, start));
    start = channel.bytesRead;
    return Reflect.apply(onread, this, args);
  };
}

export function channelOf(owner: object): Channel | undefined {
  const channel = getSymbolProperty(owner, 'kChannelHandle');
  return typeof channel === 'object' && channel !== null ? (channel as Channel) : undefined;
}

// Identifies the IPC channel and the stdio pipes between a process and its children.

import type { ChildProcess } from 'node:child_process';
import type { Feature } from '../../sources/feature.ts';
import { listenersOf } from './listeners.ts';
import { childPipeIdentity } from './pipeIdentity.ts';
import type { StreamHandle } from './stream.ts';
import { type Streams, streamsOf } from './streams.ts';

export const ipcChannels: Feature = {
  name: 'the channels to child processes',
  level: 'watch',
  start(tracer) {
    const streams = streamsOf(tracer);
    return {
      channelOpened(handle, pid, isParent) {
        const channel = handle as StreamHandle;
        const stream = streams.follow(channel, channel.getAsyncId());
        stream.read = channel.bytesRead;
        streams.identify(stream, { transport: 'ipc', key: `${pid}${isParent ? 'p' : 'c'}` });
      },
      channelRead(handle, owner) {
        streams.channelRead(handle);
        listenersOf(tracer).beforeChannelRead(owner, tracer.resources);
      },
      childSpawned: (child, pid) => followStdio(child, pid, streams),
    };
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

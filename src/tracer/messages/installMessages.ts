// Installs the recording of messages for all transports: ports, broadcast channels, sockets, pipes and IPC channels.

import type { StdioStream } from '../../model/wire/nodePorts.ts';
import { childProcess, workerThreads } from '../patching/nodeModules.ts';
import { guarded } from '../patching/patchMethod.ts';
import { installBroadcast } from './installBroadcast.ts';
import { installDatagrams } from './installDatagrams.ts';
import { installHttp2 } from './installHttp2.ts';
import { followParentProcess, installIpc } from './installIpc.ts';
import { installContextMoves, installPorts } from './installPorts.ts';
import { type FollowedStreams, installStreams, type StreamDependencies } from './installStreams.ts';
import { followOwnStdio, followParent, installWorkers } from './installWorkers.ts';
import type { SharedMemoryTracker } from './messageRecorder.ts';
import { Ports } from './ports.ts';

export interface MessageDependencies extends StreamDependencies {
  readonly memory: SharedMemoryTracker;
  /** In a worker, the standard streams that its creator requested. */
  readonly givenStdio: readonly StdioStream[];
}

/** To be called before any code of the program and before `syncBuiltinESMExports`. A transport that can't be patched is skipped. */
export function installMessages(dependencies: MessageDependencies): FollowedStreams | undefined {
  const { recorder, resources, registerPatch, memory, listeners, givenStdio } = dependencies;
  guarded(() => {
    const ports = new Ports(recorder, listeners);
    installPorts(workerThreads, ports, recorder, registerPatch, memory);
    installContextMoves(workerThreads, ports, resources, registerPatch);
    installBroadcast(workerThreads, ports, recorder, registerPatch, memory);
    installWorkers(workerThreads, ports, recorder, registerPatch, memory);
    followParent(workerThreads, ports, recorder);
    if (givenStdio.length > 0) followOwnStdio(ports, resources.current(), workerThreads.threadId, givenStdio, recorder, registerPatch);
  });
  let streams: FollowedStreams | undefined;
  guarded(() => {
    const followed = installStreams(dependencies);
    streams = followed;
    installIpc(childProcess, followed, resources, registerPatch);
    followParentProcess(followed, resources);
    guarded(() => installHttp2(followed, recorder, resources, registerPatch));
  });
  guarded(() => installDatagrams(recorder, resources, registerPatch));
  return streams;
}

// Starts tracing a thread.

import { syncBuiltinESMExports } from 'node:module';
import type { TracerLink } from '../model/schedule/lockstep.ts';
import { guarded } from './base/guard.ts';
import type { Launch } from './base/takeLaunch.ts';
import { createTracer } from './createTracer.ts';
import { asyncCalls } from './features/asyncCalls.ts';
import { attachedProcess } from './features/attach/installAttached.ts';
import { outgoingCalls } from './features/calls/outgoingCalls.ts';
import { workOrigins } from './features/calls/workOrigins.ts';
import { garbageCollections } from './features/eventLoop/gcSpans.ts';
import { loopCounters } from './features/eventLoop/loopCounters.ts';
import { stallStacks } from './features/eventLoop/stallStacks.ts';
import { connectionEnds } from './features/handles/connectionEnds.ts';
import { openHandles } from './features/handles/handleOrigins.ts';
import { blockedStreams } from './features/hangs/blockedStreams.ts';
import { growingBuffers } from './features/hangs/growingBuffers.ts';
import { missedEvents } from './features/hangs/missedEvents.ts';
import { unreadResponses } from './features/hangs/watchResponses.ts';
import { listenerCounts } from './features/history/listenerCounts.ts';
import { streamHistory } from './features/history/streamHistory.ts';
import { losses } from './features/losses.ts';
import { failures } from './features/marks/failureMarks.ts';
import { output } from './features/marks/outputMarks.ts';
import { performanceMarks } from './features/marks/performanceMarks.ts';
import { connectAttempts } from './features/messages/connectAttempts.ts';
import { httpMessages } from './features/messages/httpMessages.ts';
import { datagrams } from './features/messages/installDatagrams.ts';
import { http2Messages } from './features/messages/installHttp2.ts';
import { portMessages } from './features/messages/installPorts.ts';
import { ipcChannels } from './features/messages/ipcChannels.ts';
import { socketMessages } from './features/messages/socketMessages.ts';
import { identity } from './features/nodes/followIdentity.ts';
import { annotations } from './features/nodes/installAnnotations.ts';
import { childProcesses } from './features/process/childProcesses.ts';
import { traits } from './features/process/readVariables.ts';
import { runFacts } from './features/process/runFacts.ts';
import { userChanges } from './features/process/userChange.ts';
import { workers } from './features/process/workerThreads.ts';
import { serverRequests } from './features/requests/requests.ts';
import { secondResponses } from './features/requests/secondResponses.ts';
import { retainers } from './features/retainers/retainers.ts';
import { serviceCommands } from './features/services/installServices.ts';
import { fileAccesses } from './features/synchronization/fileAccessMarks.ts';
import { fileWatchers } from './features/synchronization/fileWatchers.ts';
import { aborts } from './features/synchronization/installAborts.ts';
import { sharedMemory } from './features/synchronization/installSynchronization.ts';
import { testRunners } from './features/tests/installTests.ts';
import { timerCancels } from './features/timers/timerCancels.ts';
import { levelChanges } from './features/watch/installLevels.ts';
import type { ModuleScope } from './loading/moduleScope.ts';
import type { Recorder } from './recording/recorder.ts';
import { emitterSource } from './sources/emitters.ts';
import { type Feature, startFeature } from './sources/feature.ts';
import { fileSource } from './sources/files.ts';
import { httpClientSource } from './sources/httpClients.ts';
import { httpServerSource } from './sources/httpServers.ts';
import { processSource } from './sources/process.ts';
import { socketSource } from './sources/sockets.ts';
import { streamSource } from './sources/streams.ts';
import { topicOf } from './sources/topics.ts';
import { webStreamSource } from './sources/webStreams.ts';

/** The listeners of an event are called in this order. */
const features: readonly Feature[] = [
  processSource,
  socketSource,
  httpServerSource,
  httpClientSource,
  fileSource,
  asyncCalls,
  traits,
  runFacts,
  userChanges,
  timerCancels,
  output,
  performanceMarks,
  identity,
  annotations,
  testRunners,
  failures,
  garbageCollections,
  childProcesses,
  sharedMemory,
  fileWatchers,
  fileAccesses,
  aborts,
  workers,
  outgoingCalls,
  portMessages,
  socketMessages,
  connectAttempts,
  ipcChannels,
  httpMessages,
  http2Messages,
  serverRequests,
  datagrams,
  serviceCommands,
  openHandles,
  connectionEnds,
  unreadResponses,
  secondResponses,
  workOrigins,
  missedEvents,
  streamHistory,
  listenerCounts,
  blockedStreams,
  growingBuffers,
  streamSource,
  emitterSource,
  webStreamSource,
  stallStacks,
  losses,
  // The level changes when the others have recorded what the last turn has left.
  levelChanges,
  loopCounters,
  attachedProcess,
  // A heap snapshot is the last thing that a thread does.
  retainers,
];

/** `link`: only in a simulated cluster. */
export function startTracing(launch: Launch, scope: ModuleScope, link?: TracerLink): Recorder {
  const tracer = createTracer(launch, scope, link);
  const { recorder, loading } = tracer;
  for (const feature of features) startFeature(feature, tracer);
  const { handover } = launch;
  if (handover !== undefined) guarded('functions', () => loading?.acceptHandover(handover));
  syncBuiltinESMExports();
  // Flushed immediately, so that the trace contains the thread even if it is killed soon.
  recorder.suspendBuffering();
  // Both changes are recorded, from which readers know that this thread reports its waits.
  recorder.resumeBuffering();
  topicOf('ready').publish();
  return recorder;
}

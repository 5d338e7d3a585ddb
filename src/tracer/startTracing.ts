// Starts tracing a thread.

import { syncBuiltinESMExports } from 'node:module';
import type { TracerLink } from '../model/schedule/lockstep.ts';
import { fail, guarded } from './base/guard.ts';
import type { Launch } from './base/takeLaunch.ts';
import { createTracer, startPart } from './createTracer.ts';
import { asyncCalls } from './features/asyncCalls.ts';
import { attachedProcess } from './features/attach/installAttached.ts';
import { callers } from './features/callers/callers.ts';
import { outgoingCalls } from './features/calls/outgoingCalls.ts';
import { workOrigins } from './features/calls/workOrigins.ts';
import { failedOwners } from './features/errors/failedOwners.ts';
import { returnedRejections } from './features/errors/returnedPromises.ts';
import { garbageCollections } from './features/eventLoop/gcSpans.ts';
import { loopCounters } from './features/eventLoop/loopCounters.ts';
import { stallStacks } from './features/eventLoop/stallStacks.ts';
import { connectionEnds } from './features/handles/connectionEnds.ts';
import { openHandles } from './features/handles/handleOrigins.ts';
import { idempotencyKeys } from './features/handoffs/idempotencyKeys.ts';
import { handoffs } from './features/handoffs/installHandoffs.ts';
import { blockedStreams } from './features/hangs/blockedStreams.ts';
import { growingBuffers } from './features/hangs/growingBuffers.ts';
import { missedEvents } from './features/hangs/missedEvents.ts';
import { lateResponses } from './features/hangs/obstacles.ts';
import { unreadResponses } from './features/hangs/watchResponses.ts';
import { listenerCounts } from './features/history/listenerCounts.ts';
import { streamHistory } from './features/history/streamHistory.ts';
import { instanceHandles } from './features/instances/installInstances.ts';
import { losses } from './features/losses.ts';
import { failures } from './features/marks/failureMarks.ts';
import { output } from './features/marks/outputMarks.ts';
import { memorySharing } from './features/memory/memorySharing.ts';
import { connectAttempts } from './features/messages/connectAttempts.ts';
import { datagramMessages } from './features/messages/datagramMessages.ts';
import { http2Messages } from './features/messages/http2Messages.ts';
import { httpMessages } from './features/messages/httpMessages.ts';
import { ipcChannels } from './features/messages/ipcChannels.ts';
import { portMessages } from './features/messages/portMessages.ts';
import { socketMessages } from './features/messages/socketMessages.ts';
import { changedFields } from './features/nodes/changedFields.ts';
import { failedListens } from './features/nodes/failedListens.ts';
import { identity } from './features/nodes/followIdentity.ts';
import { annotations } from './features/nodes/installAnnotations.ts';
import { instanceLabels } from './features/nodes/instanceLabels.ts';
import { traits } from './features/process/readVariables.ts';
import { runFacts } from './features/process/runFacts.ts';
import { cpuProfile } from './features/profile/cpuProfile.ts';
import { liveAllocations } from './features/profile/liveAllocations.ts';
import { ownFailures } from './features/requests/ownFailures.ts';
import { serverRequests } from './features/requests/requests.ts';
import { secondResponses } from './features/requests/secondResponses.ts';
import { retainers } from './features/retainers/retainers.ts';
import { environmentSecrets } from './features/secrets/environmentSecrets.ts';
import { serviceCommands } from './features/services/installServices.ts';
import { sqliteCommands } from './features/services/sqlite/installSqlite.ts';
import { fileAccesses } from './features/synchronization/fileAccessMarks.ts';
import { testRunners } from './features/tests/installTests.ts';
import { runnerProcess } from './features/tests/runnerProcess.ts';
import { levelChanges } from './features/watch/installLevels.ts';
import type { ModuleScope } from './loading/moduleScope.ts';
import { recordOwnWork } from './recording/ownWork.ts';
import type { Recorder } from './recording/recorder.ts';
import { aborts } from './sources/aborts.ts';
import { addonSockets } from './sources/addonSockets.ts';
import { channelSource } from './sources/channels.ts';
import { childSource } from './sources/childProcesses.ts';
import { datagramSource } from './sources/datagrams.ts';
import { emitterSource } from './sources/emitters.ts';
import { type Feature, startFeature, type Tracer } from './sources/feature.ts';
import { fileSource } from './sources/files.ts';
import { fileWatchers } from './sources/fileWatchers.ts';
import { http2Source } from './sources/http2.ts';
import { http2ExchangeSource } from './sources/http2Exchanges.ts';
import { httpClientSource } from './sources/httpClients.ts';
import { httpServerSource } from './sources/httpServers.ts';
import { lockCells } from './sources/lockCells.ts';
import { moduleLoads } from './sources/moduleLoads.ts';
import { outputSource } from './sources/output.ts';
import { performanceMarks } from './sources/performanceMarks.ts';
import { portSource } from './sources/ports.ts';
import { processSource } from './sources/process.ts';
import { shapes } from './sources/shapes.ts';
import { sharedMemory } from './sources/sharedMemory.ts';
import { shutdownCloses } from './sources/shutdownCloses.ts';
import { socketSource } from './sources/sockets.ts';
import { streamSource } from './sources/streams.ts';
import { timerCancels } from './sources/timerCancels.ts';
import { topicOf } from './sources/topics.ts';
import { userChanges } from './sources/userChanges.ts';
import { webLocks } from './sources/webLocks.ts';
import { webSocketSource } from './sources/webSockets.ts';
import { webStreamSource } from './sources/webStreams.ts';
import { workerSource } from './sources/workers.ts';

/** The listeners of an event are called in this order. */
const features: readonly Feature[] = [
  // It looks at Node.js before the tracer has patched it.
  shapes,
  processSource,
  environmentSecrets,
  // It starts before the tracer patches emitters, and listens before a message gets its record.
  cpuProfile,
  liveAllocations,
  socketSource,
  httpServerSource,
  httpClientSource,
  outputSource,
  fileSource,
  datagramSource,
  http2Source,
  // The headers of a stream have their record before its request starts.
  http2ExchangeSource,
  webSocketSource,
  portSource,
  asyncCalls,
  // It says which node acts before a message or a line of output gets its record.
  instanceHandles,
  changedFields,
  instanceLabels,
  traits,
  runFacts,
  userChanges,
  timerCancels,
  output,
  performanceMarks,
  identity,
  annotations,
  testRunners,
  runnerProcess,
  failures,
  garbageCollections,
  childSource,
  sharedMemory,
  webLocks,
  lockCells,
  fileWatchers,
  fileAccesses,
  aborts,
  shutdownCloses,
  workerSource,
  outgoingCalls,
  portMessages,
  // The buffers of a message follow the record of its receive.
  memorySharing,
  socketMessages,
  connectAttempts,
  ipcChannels,
  // It publishes the channel to the parent when it starts.
  channelSource,
  httpMessages,
  idempotencyKeys,
  http2Messages,
  // The errors of a request precede the record of its end.
  returnedRejections,
  failedOwners,
  serverRequests,
  handoffs,
  datagramMessages,
  serviceCommands,
  sqliteCommands,
  addonSockets,
  openHandles,
  connectionEnds,
  failedListens,
  unreadResponses,
  secondResponses,
  ownFailures,
  lateResponses,
  workOrigins,
  callers,
  missedEvents,
  streamHistory,
  listenerCounts,
  blockedStreams,
  growingBuffers,
  streamSource,
  emitterSource,
  webStreamSource,
  stallStacks,
  moduleLoads,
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
  try {
    return startFeatures(createTracer(launch, scope, link), launch);
  } catch (error) {
    fail(startPart, error);
    throw error;
  }
}

function startFeatures(tracer: Tracer, { handover }: Launch): Recorder {
  const { recorder, loading } = tracer;
  for (const feature of features) startFeature(feature, tracer);
  if (handover !== undefined) guarded('functions', () => loading?.acceptHandover(handover));
  syncBuiltinESMExports();
  if (!tracer.isSimulated) recordOwnWork(recorder, 'start', recorder.startNs);
  // Flushed immediately, so that the trace contains the thread even if it is killed soon.
  recorder.suspendBuffering();
  // Both changes are recorded, from which readers know that this thread reports its waits.
  recorder.resumeBuffering();
  topicOf('ready').publish();
  return recorder;
}

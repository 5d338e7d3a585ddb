// Finds the traits of a run from which its first view follows, and the searches that fit it.

import { innerOperations } from '../analysis/activities/operations.ts';
import { servesClients } from '../analysis/activities/servers.ts';
import { ownerOf } from '../analysis/attribution/owners.ts';
import { hasSerialWrites } from '../analysis/databases/races/serialWrites.ts';
import { openingOf } from '../analysis/declared.ts';
import { serversOf } from '../analysis/launchers.ts';
import { opensInMessages } from '../analysis/nodes/aboutMessages.ts';
import { oncePerTrace } from '../analysis/oncePerTrace.ts';
import { handoffKinds } from '../model/kinds/handoffKinds.ts';
import type { TaskIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { isUserSource } from '../model/userCode.ts';
import type { Overview } from '../protocol/timelineSource.ts';
import { isDetailed } from './activities/listActivities.ts';
import { relaysMessages } from './relayedMessages.ts';
import { countActivities } from './table/tableSpans.ts';

type Traits = Pick<Overview, 'hasActivities' | 'opensInMessages' | 'hasSerialWrites'>;

/** The calls of fewer requests fit into the swim-lanes, which also show their client. */
const minRequests = 10;
/** Of the user's calls. A client that only sends has about one call for each request, and so has the simplest server. */
const minServingShare = 0.4;

/** O(spans + messages + commands + tasks). A program that has declared its view gets that one. */
export const traitsOf: (trace: Trace) => Traits = oncePerTrace((trace) => {
  const hasTests = countActivities(trace.spans).test > 0;
  const hasActivities = !openingOf(trace)?.view && (hasTests || servesClients(trace) || isWorker(trace) || isMostlyServer(trace));
  const hasRequests = countActivities(trace.spans).request > 0;
  const mayBeRelay = !openingOf(trace)?.view && !hasTests && trace.threads.length > 3;
  const isAmongNodes = opensInMessages(trace) || (mayBeRelay && relaysMessages(trace));
  return {
    ...(hasActivities && { hasActivities }),
    ...(isAmongNodes && { opensInMessages: true }),
    ...(hasRequests && hasSerialWrites(trace) && { hasSerialWrites: true }),
  };
});

/** Whether a run whose clients are traced too is about its server, and not about a client such as a crawler. */
function isMostlyServer(trace: Trace): boolean {
  const { request: requests } = countActivities(trace.spans);
  if (requests === 0 || trace.header.imported !== undefined || opensInMessages(trace)) return false;
  if (innerOperations(trace).length > 0) return true;
  if (requests < minRequests) return false;

  // The owners of a large live trace would take too long for each update.
  const isServing = (task: TaskIndex): boolean =>
    isDetailed(trace) ? ownerOf(trace, task) !== null : serversOf(trace).has(trace.tasks.thread[task]);
  const isUserLane = trace.lanes.map(({ source }) => isUserSource(trace, source));
  let calls = 0;
  let serving = 0;
  for (let task = 0; task < trace.tasks.count; task++) {
    if (!isUserLane[trace.tasks.lane[task]]) continue;
    calls++;
    if (isServing(task)) serving++;
  }
  return serving >= calls * minServingShare;
}

/** Nodes that call each other as peers are better seen in the Messages view, but jobs are not. */
function isWorker(trace: Trace): boolean {
  const counts = countActivities(trace.spans);
  return counts.job > 0 || (handoffKinds.some((kind) => counts[kind] > 0) && !opensInMessages(trace));
}

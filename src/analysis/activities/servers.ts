// Decides whether a run is that of a server: whether clients that are not traced have set its pace.

import { spanCode } from '../../model/codes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall } from '../../model/userCode.ts';
import { doPeersOutnumberClients } from '../nodes/peerRequests.ts';

/** False for a cluster that such requests only set off. O(spans + messages). */
export function servesClients(trace: Trace): boolean {
  return hasRequestsFromOutside(trace) && !doPeersOutnumberClients(trace);
}

/** Whether a client that is not traced has sent one. A trace of another tool does not tell. */
function hasRequestsFromOutside({ header, spans, messages }: Trace): boolean {
  let hasRequests = false;
  let hasTracedClient = false;
  for (let span = 0; span < spans.count; span++) {
    if (spans.lane[span] < 0) continue;
    hasRequests ||= spans.kind[span] === spanCode.request;
    hasTracedClient ||= spans.kind[span] === spanCode.outgoing;
  }
  if (!hasRequests || header.imported !== undefined) return false;
  for (let message = 0; message < messages.count; message++) {
    const isReceivedRequest = messages.route[message] !== 0 && messages.status[message] === 0 && messages.receive[message] >= 0;
    if (!isReceivedRequest) continue;
    if (messages.send[message] < 0) return true;
    hasTracedClient = true;
  }
  // Level watch leaves out messages.
  return !hasTracedClient;
}

/** Whether most of the time and most of the calls came after the last request, as in a script that waits for one login. O(spans + tasks). */
export function worksAfterRequests(trace: Trace): boolean {
  const { spans, tasks, header } = trace;
  let lastNs = 0;
  for (let span = 0; span < spans.count; span++)
    if (spans.kind[span] === spanCode.request || spans.kind[span] === spanCode.event) lastNs = Math.max(lastNs, spans.endNs.at(span));
  if (2 * lastNs > header.durationNs) return false;
  let surplus = 0;
  for (let task = 0; task < tasks.count; task++) if (isUserCall(trace, task)) surplus += tasks.createdNs.at(task) > lastNs ? 1 : -1;
  return surplus > 0;
}

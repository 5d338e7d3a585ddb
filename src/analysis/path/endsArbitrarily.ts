// Recognizes traces whose critical path says nothing.

import { servedCodes, spanCode } from '../../model/codes.ts';
import { isStop } from '../../model/contract/launch.ts';
import { localMatchings, transportTraits } from '../../model/kinds/transports.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { hasImported, runOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { transports } from '../../model/vocabulary.ts';
import { servesClients, worksAfterRequests } from '../activities/servers.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { hasTests, testsOf } from '../activities/tests.ts';
import { causesOfActivity } from '../attribution/handoffs.ts';
import { hasOnlySamples } from '../coverage.ts';
import { hasListeningThread } from '../handles/openHandles.ts';
import { opensInMessages } from '../nodes/aboutMessages.ts';
import { threadOfLastRun } from './criticalPath.ts';

/**
 * Whether the trace is a part of a run that continued, its path is mostly a server's waits for clients, or it has only samples of a server's
 * work. O(spans + messages).
 */
export function endsArbitrarily(trace: Trace): boolean {
  const { spans, messages } = trace;
  const thread = threadOfLastRun(trace);
  const header = runOf(trace, thread);
  const { trigger, ended, excerpt } = header;
  if ((trigger !== undefined && ended === null) || hasImported(trace)) return true;
  const hasRequests = (): boolean => [...spans.kind].some((kind) => servedCodes.has(kind));
  if (trigger !== undefined || excerpt !== null) return hasRequests();
  if (hasOnlySamples(trace) && hasRequests()) return true;
  if (header.isRunning && hasListeningThread(trace)) return !hasTests(trace, thread);
  if (hasTests(trace, thread)) return false;
  if ((servesClients(trace) || servesSockets(trace)) && !worksAfterRequests(trace)) return true;
  if (ended === null || ended.code === 0) return false;
  return [...messages.serverPort].some((port) => port > 0) || isIdleServer(trace, header);
}

/** Whether it has handled socket events from clients that are not traced, and is no cluster. O(spans + messages). */
function servesSockets(trace: Trace): boolean {
  const isFromOutside = (span: SpanIndex): boolean =>
    trace.spans.kind[span] === spanCode.event && causesOfActivity(trace, span)[0]?.reason === 'notTraced';
  const hasEvents = activitiesOf(trace).some((own) => own.some(isFromOutside));
  return hasEvents && [...trace.messages.serverPort].some((port) => port > 0) && !opensInMessages(trace);
}

/** Whether the run is explained by the sums of its requests, jobs or handlers, if it has any. O(spans + messages). */
export function isServer(trace: Trace): boolean {
  const { ended } = trace.header;
  return testsOf(trace).length === 0 && (endsArbitrarily(trace) || (ended !== null && isStop(ended)));
}

/** Whether the program was waiting for its first request when it was stopped. */
export function isIdleServer(trace: Trace, header: Trace['header'] = trace.header): boolean {
  const { messages } = trace;
  const hasTraffic = [...messages.transport].some((code) => !localMatchings.has(transportTraits[transports[code]]?.matching));
  return header.ended !== null && isStop(header.ended) && !hasTraffic && hasListeningThread(trace);
}

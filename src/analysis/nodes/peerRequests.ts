// Decides whether the requests from outside only set off a cluster, whose nodes then talk among themselves.
//
// Two nodes are *peers* if each sends requests to the other, or if they are copies: threads that run the same files of the user.
// A gateway and its services are neither, however many calls a request causes.

import { spanCode, transportCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource } from '../../model/userCode.ts';
import { familyKey } from '../threadNames.ts';
import { opensInMessages } from './aboutMessages.ts';
import { internalTransports, isWithCreator } from './nameMessages.ts';

/** Whether peers have sent each other more messages than requests have come from outside. Responses do not count. O(messages + spans). */
export function doPeersOutnumberClients(trace: Trace): boolean {
  if (!opensInMessages(trace)) return false;
  const { count, send, receive, route, status, transport } = trace.messages;
  const size = trace.threads.length;
  /** By sender and receiver. */
  const counts = new Map<number, number>();
  const requested = new Set<number>();
  let fromOutside = 0;
  for (let row = 0; row < count; row++) {
    const isRequest = route[row] !== 0 && status[row] === 0;
    const isHttp = transport[row] === transportCode.http || transport[row] === transportCode.http2;
    if (receive[row] < 0 || (isHttp && !isRequest) || internalTransports.has(transport[row]) || isWithCreator(trace, row)) continue;
    if (send[row] < 0) {
      fromOutside += Number(isRequest);
      continue;
    }
    const link = threadOfEvent(trace, send[row]) * size + threadOfEvent(trace, receive[row]);
    counts.set(link, (counts.get(link) ?? 0) + 1);
    if (isRequest) requested.add(link);
  }

  const files = findUserFiles(trace);
  let amongPeers = 0;
  for (const [link, messages] of counts) {
    const from = Math.floor(link / size);
    const to = link % size;
    const areCopies = files.has(from) && files.get(from) === files.get(to);
    if (from !== to && (areCopies || (requested.has(link) && requested.has(to * size + from)))) amongPeers += messages;
  }
  return amongPeers > fromOutside;
}

/** By thread: its program, and the files of the user that have its calls and its handlers. Services can share some of these, but not all. */
function findUserFiles(trace: Trace): ReadonlyMap<ThreadIndex, string> {
  const { lanes, spans, sources } = trace;
  const files = new Map<ThreadIndex, Set<number>>();
  const add = (thread: ThreadIndex, source: SourceIndex): unknown =>
    isUserSource(trace, source) && entryOf(files, thread, () => new Set()).add(sources.file[source]);
  for (const { thread, source } of lanes) add(thread, source);
  for (let span = 0; span < spans.count; span++) if (spans.kind[span] === spanCode.request) add(spans.thread[span], spans.source[span]);
  return new Map(Array.from(files, ([thread, own]) => [thread, `${familyKey(trace, thread)} ${[...own].sort()}`]));
}

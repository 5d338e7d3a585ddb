// Finds the request that a message has started in its server. It tells the handler, and the name of a message that has got no response.

import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { MessageIndex, SourceIndex, SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** A server records the name of a request in its stream only when it responds. Empty for any other message. */
export function nameOfUnanswered(trace: Trace, row: MessageIndex): string {
  const { messages, spans, strings } = trace;
  const span = messages.name[row] === 0 && messages.send[row] < 0 && messages.serverPort[row] > 0 ? requestsOf(trace).get(row) : undefined;
  return span === undefined || spans.status[span] !== 0 ? '' : strings[spans.name[span]];
}

/** 0 if it is unknown. */
export function handlerOfRequest(trace: Trace, row: MessageIndex): SourceIndex {
  const { messages, spans } = trace;
  const span = messages.route[row] !== 0 && messages.status[row] === 0 ? requestsOf(trace).get(row) : undefined;
  return span === undefined ? 0 : spans.source[span];
}

/** A request starts within the read that completes its header. A read with several requests gets none. O(n log n). */
const requestsOf = oncePerTrace((trace: Trace): ReadonlyMap<MessageIndex, SpanIndex | undefined> => {
  const { spans, messages, events } = trace;
  const readNs = (row: MessageIndex): number => events.timeNs.at(messages.receive[row]);
  const reads = new Map<ThreadIndex, MessageIndex[]>();
  for (let row = 0; row < messages.count; row++)
    if (messages.receive[row] >= 0) entryOf(reads, threadOfEvent(trace, messages.receive[row]), () => []).push(row);
  for (const own of reads.values()) own.sort((a, b) => readNs(a) - readNs(b));

  const requests = new Map<MessageIndex, SpanIndex | undefined>();
  for (let span = 0; span < spans.count; span++) {
    if (spans.kind[span] !== spanCode.request) continue;
    const own = reads.get(spans.thread[span]) ?? [];
    const row = own[countBefore(own.length, (at) => readNs(own[at]) <= spans.startNs.at(span)) - 1];
    if (row !== undefined) requests.set(row, requests.has(row) ? undefined : span);
  }
  return requests;
});

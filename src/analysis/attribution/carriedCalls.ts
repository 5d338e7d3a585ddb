// Finds the cause of a remote call that no id links, by the HTTP request or the message that has carried it.

import { spanCode, taskCode, transportCode } from '../../model/codes.ts';
import type { Receive, Send } from '../../model/trace/handoffs.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { exchangeOf } from '../activities/httpExchanges.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Owner, ownerAt, ownerOf } from './owners.ts';
import { sendBehind } from './remoteOwners.ts';
import { ownerOfStart } from './remoteWork.ts';
import { startsOf } from './startedSpans.ts';

/**
 * The handler starts within a request, and the activity that has made that request has also made the send. Undefined unless all of that
 * is recorded, and the activity has only one such send under way.
 */
export function findCarriedSend(trace: Trace, { fact }: Receive, sendsOfOwner: (owner: SpanIndex) => readonly Send[]): Send | undefined {
  if (fact.handoff !== 'rpc' || fact.idKey !== 0 || fact.payloadKey === 0) return undefined;
  const request = ownerOf(trace, fact.task);
  if (request?.basis !== 'recorded' || trace.spans.kind[request.span] !== spanCode.request) return undefined;
  const call = callsByMessage(trace).get(exchangeOf(trace, request.span)?.request ?? -1);
  const caller = call && ownerOfStart(trace, call);
  if (caller?.basis !== 'recorded') return undefined;

  const callNs = trace.spans.startNs.at(call!.span);
  const isUnderWay = ({ fact: sent, settled }: Send): boolean => sent.timeNs <= callNs && (settled?.timeNs ?? Infinity) >= callNs;
  const fitting = sendsOfOwner(caller.span).filter((send) => send.fact.payloadKey === fact.payloadKey && isUnderWay(send));
  return fitting.length === 1 ? fitting[0] : undefined;
}

/**
 * For a call from a client without a description: the request that has carried it, or else the owner of the one write that has brought it
 * through a pipe. Null if unknown.
 */
export function findCarrier(trace: Trace, { fact }: Receive): Owner | null {
  if (fact.handoff !== 'rpc' || fact.task < 0) return null;
  const request = ownerOf(trace, fact.task);
  if (request?.basis === 'recorded' && trace.spans.kind[request.span] === spanCode.request) return request;

  const { events, tasks } = trace;
  const write = sendBehind(trace, fact.task, fact.timeNs);
  if (write < 0 || events.detail[write] !== transportCode.pipe) return null;
  // A write that has waited behind another one is passed on by the callback of that one.
  if (tasks.kind[events.task[write]] === taskCode.io) return null;
  const writer = ownerAt(trace, events.task[write], events.timeNs.at(write));
  return writer?.basis === 'recorded' ? { span: writer.span, basis: 'presumed' } : null;
}

/** By the message that begins their request. */
const callsByMessage = oncePerTrace((trace) => {
  const starts = [...startsOf(trace).values()].filter(({ span }) => exchangeOf(trace, span) !== null);
  return new Map(starts.map((start) => [exchangeOf(trace, start.span)!.request, start]));
});

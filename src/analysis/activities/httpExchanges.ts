// Finds the HTTP messages of each request and outgoing call. No record connects them, but the order of the records of their thread does.
//
//     server   read of PUT /orders/27 ── request starts                 the parser runs within the read
//     client   read of 200 for PUT /orders/27 ── call is answered       the same, and the connection leads back to the request
//
// Where that order leaves a choice, as with pipelined requests, the activity gets no message.

import { eventCode, spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { EventIndex, MessageIndex, SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { requestNameIn } from '../../model/wire/responses.ts';
import { detailOf } from '../coverage.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { spansByThread } from '../spansByThread.ts';
import { routeOfRequest } from './operations.ts';
import { endOf } from './runningTests.ts';

/** The messages that begin a request and its response. `response` is −1 if it is unknown. */
export interface HttpExchange {
  readonly request: MessageIndex;
  readonly response: MessageIndex;
}

/** The named HTTP messages of one thread, each list in order of time. */
type Traffic = Record<'requestsIn' | 'requestsOut' | 'responsesIn' | 'responsesOut', MessageIndex[]>;
type Found = Map<SpanIndex, HttpExchange>;

const firstFinalStatus = 200;
/** Recorded times are rounded. */
const roundingNs = 1000;

const requestsOf = spansByThread('request');
const callsOf = spansByThread('outgoing');

/** Of a request or an outgoing call; null if unknown. O(events + messages log messages) once per trace, then O(1). */
export function exchangeOf(trace: Trace, span: SpanIndex): HttpExchange | null {
  const kind = trace.spans.kind[span];
  return kind === spanCode.request || kind === spanCode.outgoing ? (exchanges(trace).get(span) ?? null) : null;
}

/** The request of a traced server that a message has begun or answered, or else the outgoing call; −1 if unknown. */
export function activityOfMessage(trace: Trace, message: MessageIndex): SpanIndex {
  return byMessage(trace).get(message) ?? -1;
}

const byMessage = oncePerTrace((trace) => {
  const found = new Map<MessageIndex, SpanIndex>();
  for (const [span, { request, response }] of exchanges(trace))
    for (const message of [request, response])
      if (message >= 0 && (trace.spans.kind[span] === spanCode.request || !found.has(message))) found.set(message, span);
  return found;
});

const exchanges = oncePerTrace((trace): Found => {
  const found: Found = new Map();
  const answers = byThread(trace, observationsOf(trace, 'callAnswered'));
  for (const [thread, traffic] of trafficByThread(trace)) {
    const reads = readsOf(trace, thread);
    matchRequests(trace, requestsOf(trace)[thread], traffic, reads, found);
    matchCalls(trace, callsOf(trace)[thread], traffic, reads, answers.get(thread) ?? [], found);
  }
  return found;
});

function trafficByThread(trace: Trace): ReadonlyMap<ThreadIndex, Traffic> {
  const { count, route, status, send, receive } = trace.messages;
  const all = new Map<ThreadIndex, Traffic>();
  const at = (event: EventIndex): Traffic =>
    entryOf(all, threadOfEvent(trace, event), () => ({ requestsIn: [], requestsOut: [], responsesIn: [], responsesOut: [] }));
  for (let message = 0; message < count; message++) {
    if (route[message] === 0 || (status[message] > 0 && status[message] < firstFinalStatus)) continue;
    if (send[message] >= 0) at(send[message])[status[message] === 0 ? 'requestsOut' : 'responsesOut'].push(message);
    if (receive[message] >= 0) at(receive[message])[status[message] === 0 ? 'requestsIn' : 'responsesIn'].push(message);
  }
  for (const own of all.values()) {
    for (const list of [own.requestsOut, own.responsesOut]) list.sort((a, b) => send[a] - send[b]);
    for (const list of [own.requestsIn, own.responsesIn]) list.sort((a, b) => receive[a] - receive[b]);
  }
  return all;
}

/** The times of everything that a thread has received. */
function readsOf({ events, threads }: Trace, thread: ThreadIndex): readonly Nanoseconds[] {
  const reads: Nanoseconds[] = [];
  for (const { first, end } of threads[thread].eventRanges)
    for (let event = first; event < end; event++) if (events.kind[event] === eventCode.receive) reads.push(events.timeNs.at(event));
  return reads;
}

/** The only one of `received` that came with the last read up to a time, unless that read was no later than `afterNs`; otherwise −1. */
function lastRead(
  trace: Trace,
  received: readonly MessageIndex[],
  reads: readonly Nanoseconds[],
  afterNs: Nanoseconds,
  atNs: Nanoseconds,
): MessageIndex {
  const readNs = reads[countBefore(reads.length, (at) => reads[at] <= atNs) - 1] ?? Number.NaN;
  const timeAt = (at: number): Nanoseconds => (at < received.length ? receivedAt(trace, received[at]) : Number.NaN);
  const first = countBefore(received.length, (at) => timeAt(at) < readNs);
  return readNs > afterNs && timeAt(first) === readNs && timeAt(first + 1) !== readNs ? received[first] : -1;
}

function matchRequests(trace: Trace, requests: readonly SpanIndex[], traffic: Traffic, reads: readonly Nanoseconds[], found: Found): void {
  const { spans, messages, strings } = trace;
  const responses = Map.groupBy(traffic.responsesOut, (message) => requestNameIn(strings[messages.route[message]]));
  requests.forEach((span, at) => {
    const startNs = spans.startNs.at(span);
    const request = lastRead(trace, traffic.requestsIn, reads, at === 0 ? -1 : spans.startNs.at(requests[at - 1]), startNs);
    if (request < 0 || !hasMethodOf(trace, span, request)) return;
    const own = responses.get(strings[messages.route[request]]) ?? [];
    const first = countBefore(own.length, (each) => sentAt(trace, own[each]) < startNs);
    const count = countBefore(own.length, (each) => sentAt(trace, own[each]) <= endOf(trace, span)) - first;
    // Level watch leaves out reads, so the last one can be that of another request. A response of the same name confirms it.
    if (count === 0 && detailOf(trace, spans.thread[span], receivedAt(trace, request), startNs) !== 'full') return;
    found.set(span, { request, response: count === 1 ? own[first] : -1 });
  });
}

function matchCalls(
  trace: Trace,
  calls: readonly SpanIndex[],
  traffic: Traffic,
  reads: readonly Nanoseconds[],
  answers: readonly { readonly callNs: Nanoseconds; readonly timeNs: Nanoseconds }[],
  found: Found,
): void {
  const { spans, messages } = trace;
  const requestOf = requestsByResponse(trace, traffic);
  const taken = new Set<MessageIndex>();
  const add = (call: SpanIndex, request: MessageIndex | undefined, response: MessageIndex): void => {
    if (request === undefined || found.has(call) || !hasMethodOf(trace, call, request)) return;
    if (sentAt(trace, request) < spans.startNs.at(call) || (response >= 0 && messages.status[response] !== spans.status[call])) return;
    found.set(call, { request, response });
    taken.add(request);
  };
  answers.forEach(({ callNs, timeNs }, at) => {
    const [call, next] = calls.slice(...aroundStart(trace, calls, callNs));
    const response = lastRead(trace, traffic.responsesIn, reads, answers[at - 1]?.timeNs ?? -1, timeNs);
    if (call !== undefined && next === undefined) add(call, requestOf.get(response), response);
  });
  // Under load, some calls have no span, and their messages would be taken for those of others.
  if (traffic.requestsOut.length > calls.length) return;
  const responseOf = new Map(Array.from(requestOf, ([response, request]) => [request, response]));
  const others = traffic.requestsOut.filter((request) => !taken.has(request));
  for (const [call, request] of pairLoneCalls(
    trace,
    calls.filter((each) => !found.has(each)),
    others,
  ))
    add(call, request, responseOf.get(request) ?? -1);
}

/** The range of the calls that started at a time. */
function aroundStart({ spans }: Trace, calls: readonly SpanIndex[], atNs: Nanoseconds): [first: number, end: number] {
  const countUntil = (untilNs: Nanoseconds): number => countBefore(calls.length, (at) => spans.startNs.at(calls[at]) < untilNs);
  return [countUntil(atNs - roundingNs), countUntil(atNs + roundingNs)];
}

/** A response answers the last request of its name that was sent on its connection. */
function requestsByResponse(trace: Trace, { requestsOut, responsesIn }: Traffic): ReadonlyMap<MessageIndex, MessageIndex> {
  const { messages, strings } = trace;
  const sent = Map.groupBy(requestsOut, (request) => `${messages.sendSocket[request]} ${strings[messages.route[request]]}`);
  const found = new Map<MessageIndex, MessageIndex>();
  for (const response of responsesIn) {
    const socket = messages.receiveSocket[response];
    const own = sent.get(`${socket} ${requestNameIn(strings[messages.route[response]])}`) ?? [];
    const count = countBefore(own.length, (at) => messages.send[own[at]] < messages.receive[response]);
    // Only the connections of TCP can be told apart.
    if (count > 0 && (socket !== 0 || own.length === 1)) found.set(response, own[count - 1]);
  }
  return found;
}

/** For calls without a recorded answer: each request that was sent while only one of them was open, if that one has sent no other. */
function pairLoneCalls(
  trace: Trace,
  calls: readonly SpanIndex[],
  requests: readonly MessageIndex[],
): (readonly [SpanIndex, MessageIndex])[] {
  const byEnd = calls.toSorted((a, b) => endOf(trace, a) - endOf(trace, b) || 0);
  const open = new Set<SpanIndex>();
  const sentBy = new Map<SpanIndex, MessageIndex[]>();
  let [started, ended] = [0, 0];
  for (const request of requests) {
    const atNs = sentAt(trace, request);
    while (started < calls.length && trace.spans.startNs.at(calls[started]) <= atNs) open.add(calls[started++]);
    while (ended < byEnd.length && endOf(trace, byEnd[ended]) < atNs) open.delete(byEnd[ended++]);
    if (open.size === 1) entryOf(sentBy, [...open][0], () => []).push(request);
  }
  return [...sentBy].flatMap(([call, own]) => (own.length === 1 ? [[call, own[0]] as const] : []));
}

function hasMethodOf(trace: Trace, span: SpanIndex, request: MessageIndex): boolean {
  return routeOfRequest(trace, span).split(' ', 1)[0] === trace.strings[trace.messages.route[request]].split(' ', 1)[0];
}

function sentAt({ messages, events }: Trace, message: MessageIndex): Nanoseconds {
  return events.timeNs.at(messages.send[message]);
}

function receivedAt({ messages, events }: Trace, message: MessageIndex): Nanoseconds {
  return events.timeNs.at(messages.receive[message]);
}

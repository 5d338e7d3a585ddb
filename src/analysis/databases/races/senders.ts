// Finds the code that has sent a request, if that is traced too.

import type { SpanIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { exchangeOf } from '../../activities/httpExchanges.ts';
import { descendsFrom } from '../../ancestors.ts';
import { ownerAt, ownerOf, testOfCode } from '../../attribution/owners.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { spansByThread } from '../../spansByThread.ts';

export interface Sender {
  readonly task: TaskIndex;
  readonly atNs: number;
}

const outgoingCallsOf = spansByThread('outgoing');

/** By the message of its request. A pool of sockets can write that message in the context of another call. */
const outgoingCallsByMessage = oncePerTrace((trace) => {
  const calls = outgoingCallsOf(trace).flatMap((own) => Array.from(own));
  return new Map(calls.map((call) => [exchangeOf(trace, call)?.request ?? -1, call]));
});

/** Undefined if it is unknown. */
export function senderOfRequest(trace: Trace, request: SpanIndex): Sender | undefined {
  const message = request < 0 ? undefined : exchangeOf(trace, request)?.request;
  const call = message === undefined ? undefined : outgoingCallsByMessage(trace).get(message);
  const task = call === undefined ? -1 : trace.spans.task[call];
  return task < 0 ? undefined : { task, atNs: trace.spans.startNs.at(call!) };
}

/** Whether a request was sent for another one, or else by a call. One from an unknown client is presumed to be of the test that runs. */
export function isSentBy(trace: Trace, request: SpanIndex, otherRequest: SpanIndex, call: TaskIndex): boolean {
  if (request < 0) return false;
  const sender = senderOfRequest(trace, request);
  if (otherRequest >= 0) return sender !== undefined && ownerAt(trace, sender.task, sender.atNs)?.span === otherRequest;
  if (sender !== undefined) return descendsFrom(trace, sender.task, call);
  const test = testOfCode(trace, call, trace.spans.startNs.at(request));
  return test >= 0 && ownerOf(trace, call)?.span === test;
}

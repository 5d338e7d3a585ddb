// Finds the calls at both ends of each message. An end stays on the strip of its thread if its call is unknown.
//
//     await once(cook, 'message')     [callback of the port: receive] [promise job] [serve resumes]   [next callback]
//
// Node.js runs the jobs of a callback before the next callback. So the first call that runs until then has got the message.

import { exchangeOf } from '../../analysis/activities/httpExchanges.ts';
import { findAncestor } from '../../analysis/ancestors.ts';
import { sendBehind } from '../../analysis/attribution/remoteOwners.ts';
import { startsOf } from '../../analysis/attribution/startedSpans.ts';
import { arrivalsIn } from '../../analysis/blocks/arrivals.ts';
import { blockOf, nextInBlock, pointOfEvent } from '../../analysis/blocks/blocks.ts';
import { graphOf } from '../../analysis/nodes/graphOf.ts';
import { observationsOf } from '../../analysis/observations.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { effectsOf } from '../../analysis/steps/effects.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { taskCode, transportCode } from '../../model/codes.ts';
import type { EventIndex, MessageIndex, SliceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { labelOfMessage } from '../../model/trace/messageLabels.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall, isUserSource } from '../../model/userCode.ts';
import { taskCodesOf, unmatchedReasons } from '../../model/vocabulary.ts';
import { transportLabel } from '../labels.ts';

/** An end is −1 if no call is known to be there. */
export interface CallArrow {
  readonly message: MessageIndex;
  readonly name: string;
  readonly from: TaskIndex;
  readonly to: TaskIndex;
}

const callbackCodes = taskCodesOf('callback');

/** The names of the messages that the Messages view draws, and of the data in a pipe between two traced processes. */
export const arrowNamesOf: (trace: Trace) => ReadonlyMap<MessageIndex, string> = oncePerTrace((trace) => {
  const { messages, names } = graphOf(trace);
  const { transport, send, receive, name } = trace.messages;
  const found = new Map<MessageIndex, string>();
  for (let at = 0; at < messages.count; at++) {
    const [row, { text, aside }] = [messages.row[at], names[messages.name[at]]];
    const isPiped = transport[row] === transportCode.pipe && send[row] >= 0 && receive[row] >= 0;
    if (row >= 0 && (aside === undefined || isPiped)) found.set(row, trace.strings[name[row]] || text);
  }
  return found;
});

/**
 * A synchronous listener often has no task of its own. If a callback of Node.js has sent from a line of the user, has started one of
 * `calls` or has an effect such as output, then it has run such a listener, and takes its place.
 */
export function arrowsOf(index: TraceIndex, messages: readonly MessageIndex[], calls: ReadonlySet<TaskIndex>): readonly CallArrow[] {
  const { trace } = index;
  const { events, tasks } = trace;
  const { send, receive } = trace.messages;
  const arrows = messages.map((message) => arrowOf(index, message, calls));
  const withEffects = new Set(effectsOf(trace).map(({ task }) => task));
  const isOwnSend = (message: MessageIndex): boolean => isUserSource(trace, events.source[send[message]] ?? 0);
  const ownSends = arrows.filter(({ from, message }) => from < 0 && isOwnSend(message));
  const listeners = new Set([
    ...ownSends.map(({ message }) => events.task[send[message]]),
    ...Array.from(calls, (call) => tasks.parent[call]),
    ...withEffects,
  ]);
  const orListener = (call: TaskIndex, event: EventIndex): TaskIndex => {
    const task = events.task[event];
    return call < 0 && listeners.has(task) && tasks.lastSlice[task] >= 0 && !isUserCall(trace, task) ? task : call;
  };
  // A job with an effect has a lane, so it does not pass its arrow on to the call that has queued it.
  const senderOf = ({ from, message }: CallArrow): TaskIndex => {
    const task = events.task[send[message]];
    const hasOwnLane = withEffects.has(task) && !callbackCodes.has(tasks.kind[task]) && !isUserCall(trace, task);
    return hasOwnLane && isOwnSend(message) ? task : orListener(from, send[message]);
  };
  return arrows.map((arrow) => ({
    ...arrow,
    from: senderOf(arrow),
    to: orListener(arrow.to, receive[arrow.message]),
  }));
}

function arrowOf(index: TraceIndex, message: MessageIndex, calls: ReadonlySet<TaskIndex>): CallArrow {
  const { trace } = index;
  const { send, transport } = trace.messages;
  const client = clientsOf(trace).get(message);
  return {
    message,
    name: withPeer(trace, message, labelOfMessage(trace, message, arrowNamesOf(trace).get(message) || transportLabel(transport[message]))),
    from: callBehind(trace, client?.end === 'from' ? client.task : writerOf(trace, send[message], calls), calls),
    to:
      receiverOf(index, message, calls) ??
      collectorOf(trace, message, calls) ??
      callBehind(trace, client?.end === 'to' ? client.task : -1, calls),
  };
}

/** A message that settles one member of a `Promise.all` resumes no call, but it is for the call that awaits them all. */
function collectorOf(trace: Trace, message: MessageIndex, calls: ReadonlySet<TaskIndex>): TaskIndex | undefined {
  const receive = trace.messages.receive[message];
  const block = pointOfEvent(trace, receive)?.block ?? -1;
  if (block < 0 || arrivalsIn(trace, block).length > 1) return undefined;
  const members = membersBySettlerOf(trace).get(trace.events.task[receive]) ?? [];
  const settled = members.filter(({ settle, waiter }) => calls.has(waiter) && pointOfEvent(trace, settle)?.block === block);
  const waiters = new Set(settled.map(({ waiter }) => waiter));
  return waiters.size === 1 ? settled[0].waiter : undefined;
}

/** By the callback that has settled them. */
const membersBySettlerOf = oncePerTrace(({ aggregates, waits, events, tasks }) => {
  const members: { settle: EventIndex; waiter: TaskIndex }[] = [];
  for (let row = 0; row < aggregates.count; row++)
    for (let member = aggregates.firstMember[row]; member < aggregates.firstMember[row + 1]; member++) {
      const settle = aggregates.memberSettle[member];
      if (callbackCodes.has(tasks.kind[events.task[settle]])) members.push({ settle, waiter: waits.task[aggregates.wait[row]] });
    }
  return Map.groupBy(members, ({ settle }) => events.task[settle]);
});

/** A peer that was not traced has no band, so the caption names it. */
export function withPeer({ messages: { peer, reason, send }, strings }: Trace, message: MessageIndex, name: string): string {
  if (unmatchedReasons[reason[message]] !== 'peerNotTraced' || peer[message] === 0) return name;
  return `${name} ${send[message] < 0 ? '←' : '→'} ${strings[peer[message]]}`;
}

/** The task of a send, or the one that has opened its socket and written to it at once. */
function writerOf(trace: Trace, send: EventIndex, calls: ReadonlySet<TaskIndex>): TaskIndex {
  const own = trace.events.task[send] ?? -1;
  const early = callbackCodes.has(trace.tasks.kind[own]) ? earlyWritesOf(trace).get(trace.events.source[send]) : undefined;
  const writer = early === undefined ? -1 : findAncestor(trace, own, (at) => calls.has(at));
  return early?.some(({ task }) => task === writer) ? writer : own;
}

const earlyWritesOf = oncePerTrace((trace) => Map.groupBy(observationsOf(trace, 'writePutOff'), ({ source }) => source));

/** An HTTP client writes and reads in the callbacks of a connection, which any earlier call may have opened. */
const clientsOf = oncePerTrace((trace) => {
  const clients = new Map<MessageIndex, { readonly end: 'from' | 'to'; readonly task: TaskIndex; readonly startNs: Nanoseconds }>();
  for (const [span, { task }] of startsOf(trace)) {
    const exchange = exchangeOf(trace, span);
    const client = { task, startNs: trace.spans.startNs.at(span) };
    if (exchange !== null) clients.set(exchange.request, { ...client, end: 'from' }).set(exchange.response, { ...client, end: 'to' });
  }
  return clients;
});

/** When an HTTP client has made this request, whose bytes leave only once it has a connection. Undefined for other messages. */
export function timeOfRequest(trace: Trace, message: MessageIndex): Nanoseconds | undefined {
  const client = clientsOf(trace).get(message);
  return client?.end === 'from' ? client.startNs : undefined;
}

/** The call itself, or the one that has queued this job of Node.js or a package. */
function callBehind(trace: Trace, task: TaskIndex, calls: ReadonlySet<TaskIndex>): TaskIndex {
  const found = findAncestor(trace, task, (at) => calls.has(at) || callbackCodes.has(trace.tasks.kind[at]));
  return calls.has(found) ? found : -1;
}

/** The call of the user's code that has got a message, or else the task that has read it; −1 if there is neither. */
export function receivingTask(index: TraceIndex, message: MessageIndex): TaskIndex {
  const { tasks, events, messages } = index.trace;
  if (messages.receive[message] < 0) return -1;
  return receiverOf(index, message, { has: (task) => index.isUserLane[tasks.lane[task]] === 1 }) ?? events.task[messages.receive[message]];
}

function receiverOf(
  { trace, messages }: TraceIndex,
  message: MessageIndex,
  calls: Pick<ReadonlySet<TaskIndex>, 'has'>,
): TaskIndex | undefined {
  const { slices, events, tasks } = trace;
  const [send, receive] = [trace.messages.send[message], trace.messages.receive[message]];
  if (calls.has(events.task[receive])) return events.task[receive];
  const block = pointOfEvent(trace, receive)?.block ?? -1;
  const after = block < 0 ? [] : slicesAfter(trace, block, receive);
  const ran = after.filter((slice) => calls.has(slices.task[slice]));
  if (ran.length === 0) return undefined;
  const first = slices.task[ran[0]];
  const isAlone = arrivalsIn(trace, block).length <= 1 && messages.receivedBy(receive).length === 1;
  if (isAlone || ran.every((slice) => slices.task[slice] === first)) return first;
  // An IPC channel passes each message on in a tick of its own, in their order.
  const arrived = Array.from(messages.receivedBy(receive)).sort((a, b) => trace.messages.send[a] - trace.messages.send[b]);
  const ticks = after.filter(
    (slice) => tasks.kind[slices.task[slice]] === taskCode.tick && tasks.parent[slices.task[slice]] === events.task[receive],
  );
  if (trace.messages.transport[message] === transportCode.ipc && ticks.length === arrived.length) {
    const tick = slices.task[ticks[arrived.indexOf(message)]];
    return ran.map((slice) => slices.task[slice]).find((task) => tasks.parent[task] === tick);
  }
  // One callback has got several messages, and has run several calls.
  const known = ran.find((slice) => send >= 0 && sendBehind(trace, slices.task[slice], slices.startNs.at(slice)) === send);
  return known === undefined ? (callbackCodes.has(tasks.kind[first]) ? first : undefined) : slices.task[known];
}

/** From an event until the next callback of the event loop. */
function slicesAfter(trace: Trace, first: SliceIndex, event: EventIndex): readonly SliceIndex[] {
  const { slices, tasks, events } = trace;
  const found: SliceIndex[] = [];
  for (let block = first; block >= 0; block = blockOf(trace, block, 1)) {
    if (block !== first && callbackCodes.has(tasks.kind[slices.task[block]])) break;
    for (let slice = block; slice >= 0; slice = nextInBlock(trace, slice))
      if (slices.startNs.at(slice) >= events.timeNs.at(event)) found.push(slice);
  }
  return found;
}

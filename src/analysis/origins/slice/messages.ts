// Follows a value to the statement that has sent its message.

import { taskCode, transportCode } from '../../../model/codes.ts';
import { countBefore } from '../../../model/columns/binarySearch.ts';
import { entryOf } from '../../../model/entryOf.ts';
import type { EventIndex, SpanIndex } from '../../../model/trace/indexes.ts';
import { countEventsBefore, eventAt, threadOfEvent } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { exchangeOf } from '../../activities/httpExchanges.ts';
import { ownerAt } from '../../attribution/owners.ts';
import { actorOf } from '../../blocks/blocks.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { spansByThread } from '../../spansByThread.ts';
import { activityOf } from '../../values/callTree.ts';
import { rowBehind, rowDuring, rowOfTaskAt, rowThatScheduled } from '../../values/flows.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { argumentsAmong, pendingAt } from './operands.ts';
import { equalBefore } from './outside.ts';
import type { Criterion, Slicer } from './slicer.ts';

const maxScannedRows = 5000;

export function followMessage(log: ValueLog, criterion: Criterion, send: EventIndex, slicer: Slicer): true {
  const isEmpty = (part: EventIndex): boolean =>
    senderOf(log, part) < 0 || argumentsAmong(log, pendingAt(log, senderOf(log, part))).length === 0;
  const filled = [send, ...laterPartsOf(log.trace, send)].filter((part) => !isEmpty(part));
  for (const part of filled.length > 0 ? filled : [send]) followSend(log, criterion, part, slicer);
  return true;
}

/**
 * For the promise or the callback of a call that has made one outgoing HTTP call. `last`: the last row before that call.
 * @returns whether a traced server has answered
 */
export function followResponse(log: ValueLog, criterion: Criterion, last: ValueIndex, slicer: Slicer): boolean {
  const { trace, rows } = log;
  const all = outgoingOf(trace)[log.threadOf(last)];
  const [from, to] = [last, criterion.row].map((row) =>
    countBefore(all.length, (each) => trace.spans.startNs.at(all[each]) < rows.timeNs.at(row)),
  );
  const later = all.slice(from, Math.min(to, from + maxParts));
  // The request of a callback starts only with its `end()`.
  const own =
    log.spotOf(criterion.row).role === 'parameter'
      ? later.filter((span) => rows.frame[rowAtStartOf(log, span)] === rows.frame[last])
      : later.filter((span) => rowAtStartOf(log, span) === last);
  const send = own.length === 1 ? (trace.messages.send[exchangeOf(trace, own[0])?.response ?? -1] ?? -1) : -1;
  return send >= 0 && followMessage(log, criterion, send, slicer);
}

const outgoingOf = spansByThread('outgoing');
const maxParts = 20;

/** By the send of the head of an HTTP request or response: the later writes of its body, which are read through the same object. */
const partsByHead = oncePerTrace((trace) => {
  const { count, transport, send, receive, sendSocket, receiveSocket, route } = trace.messages;
  const all = Array.from({ length: count }, (_, message) => message);
  const ofHttp = all.filter(
    (each) => transport[each] === transportCode.http && send[each] >= 0 && receive[each] >= 0 && sendSocket[each] !== 0,
  );
  const [parts, open] = [new Map<EventIndex, EventIndex[]>(), new Map<string, EventIndex[]>()];
  for (const message of ofHttp.sort((a, b) => send[a] - send[b])) {
    const threads = [send, receive].map((events) => threadOfEvent(trace, events[message]));
    const connection = `${threads} ${sendSocket[message]} ${receiveSocket[message]}`;
    if (route[message] === 0) open.get(connection)?.push(send[message]);
    else
      open.set(
        connection,
        entryOf(parts, send[message], () => []),
      );
  }
  return parts;
});

function laterPartsOf(trace: Trace, head: EventIndex): readonly EventIndex[] {
  return partsByHead(trace).get(head)?.slice(0, maxParts) ?? [];
}

function followSend(log: ValueLog, criterion: Criterion, send: EventIndex, slicer: Slicer): void {
  const known = senderOf(log, send);
  const sender = known >= 0 ? known : presumedSenderOf(log, criterion, send, ownerOfSend(log, send));
  const sent = known >= 0 ? argumentsAmong(log, pendingAt(log, known)) : [sender];
  const to = sender < 0 ? criterion.subject : firstRowAfter(log, criterion.subject, sender);
  slicer.step({ type: 'message', kind: 'message', from: sender < 0 ? criterion.row : sender, to, send, sender, isKnown: known >= 0, sent });
  // Without an argument, as in `response.end()`, the fields of the receiver are what is sent.
  for (const each of sent.length > 0 ? sent : pendingAt(log, known)) slicer.depend(each, 'data');
}

/** The request or test for which a package has sent; −1 if unknown. */
export function ownerOfSend({ trace }: ValueLog, send: EventIndex): SpanIndex {
  return ownerAt(trace, actorOf(trace, send), trace.events.timeNs.at(send))?.span ?? -1;
}

/** A response is there before its body is sent. Returns the first row of its call that is not before the sender, or else the sender. */
function firstRowAfter({ rows, next }: ValueLog, start: ValueIndex, sender: ValueIndex): ValueIndex {
  let row = start;
  while (row >= 0 && rows.timeNs.at(row) < rows.timeNs.at(sender)) row = next[row];
  return row < 0 ? sender : row;
}

/** A stream writes in the next tick. Any later callback can send for other code than has started it. */
export function senderOf(log: ValueLog, send: EventIndex): ValueIndex {
  const { trace } = log;
  const [call, actor, running] = [callsBySend(trace).get(send), actorOf(trace, send), rowDuring(log, send)];
  if (call !== undefined) return rowAtStartOf(log, call);
  return running < 0 && trace.tasks.kind[actor] === taskCode.tick ? rowDuring(log, trace.tasks.createEvent[actor]) : running;
}

/** An equal value of the sender, or else the last one that its request has returned or assigned, or the call that it still awaits. */
function presumedSenderOf(log: ValueLog, { row, sought }: Criterion, send: EventIndex, activity: SpanIndex): ValueIndex {
  const last = log.rowBefore(send);
  const isOwn = (each: ValueIndex): boolean =>
    each <= last && log.threadOf(each) === log.threadOf(last) && (activity < 0 || activityOf(log, each) === activity);
  const equal = [row, sought?.row ?? row].map((each) => equalBefore(log, each, isOwn)).find((each) => each >= 0);
  if (equal !== undefined || activity < 0) return equal ?? -1;
  for (let each = last; each >= Math.max(0, last - maxScannedRows); each--) {
    const { use, role } = log.spotOf(each);
    const isHandedOver = (use === 'returned' || role === 'setField') && /^['[{]/.test(log.previewOf(each));
    if ((isHandedOver || (use === 'awaited' && !(log.next[each] >= 0 && log.next[each] <= last))) && isOwn(each)) return each;
  }
  return -1;
}

/** A connection serves many calls, so the code that writes a request says nothing about its caller. */
const callsBySend = oncePerTrace((trace) => {
  const calls = outgoingOf(trace).flat();
  return new Map(calls.map((span) => [trace.messages.send[exchangeOf(trace, span)?.request ?? -1], span]));
});

function rowAtStartOf(log: ValueLog, call: SpanIndex): ValueIndex {
  const { trace } = log;
  const [thread, task] = [trace.threads[trace.spans.thread[call]], trace.spans.task[call]];
  const own = task < 0 ? -1 : rowOfTaskAt(log, task, trace.spans.startNs.at(call));
  if (own >= 0 && log.spotOf(own).role !== 'exit')
    return log.spotOf(own).role === 'call' && log.spotOf(own).use !== 'argument' ? log.rows.previous[own] : own;
  const event = eventAt(thread, countEventsBefore(trace, thread, trace.spans.startNs.at(call)));
  return actorOf(trace, event) === task || task < 0 ? rowBehind(log, event) : rowThatScheduled(log, task);
}

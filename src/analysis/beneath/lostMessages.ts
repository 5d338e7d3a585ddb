// Describes the refused connections of the work behind a wait, and its last message that got no reply.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { EventIndex, MessageIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { isRefusal } from '../../model/trace/refusals.ts';
import { eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Thread, Trace } from '../../model/trace/trace.ts';
import { isUserCall } from '../../model/userCode.ts';
import { eventKinds, type Transport, transports } from '../../model/vocabulary.ts';
import { peerName } from '../peerNames.ts';
import { serviceWaitOf } from '../services/serviceWaits.ts';
import { isOverdue } from '../waitGraph/overdue.ts';
import { packageOfWait } from './workBeneath.ts';

/** What a thread did for one wait: the time range, and the tasks that were `started` for it. */
export interface Work {
  readonly thread: ThreadIndex;
  readonly fromNs: number;
  readonly toNs: number;
  readonly wait: WaitIndex;
  readonly started: ReadonlySet<TaskIndex>;
}

/** The socket of a message that used none. See `MessageTable.sendSocket`. */
const noSocket = 0;
const unknownChannel = 'unknown';

/** A child that fails writes its error to its output. */
export const notAnswers: ReadonlySet<Transport> = new Set(['pipe', 'workerStdio', 'ipcInternal']);

/** The messages that the thread sent or received during the work, oldest first. O(messages). */
export function messagesDuring(trace: Trace, range: Omit<Work, 'wait' | 'started'>, side: 'send' | 'receive'): MessageIndex[] {
  const { [side]: eventOf, count, transport } = trace.messages;
  const found: MessageIndex[] = [];
  for (let row = 0; row < count; row++) {
    const atNs = trace.events.timeNs.at(eventOf[row]);
    if (atNs >= range.fromNs && atNs <= range.toNs && threadOfEvent(trace, eventOf[row]) === range.thread) found.push(row);
  }
  return found.filter((row) => !notAnswers.has(transports[transport[row]])).sort((a, b) => eventOf[a] - eventOf[b]);
}

/** Counts the refused connections to the address that refused last. */
export function describeRefusals(trace: Trace, work: Work): readonly TranslatableText[] {
  const { send, peer } = trace.messages;
  const rows = messagesDuring(trace, work, 'send').filter((row) => isRefusal(trace, row) && work.started.has(trace.events.task[send[row]]));
  const [address, count] = [trace.strings[peer[rows.at(-1)!]], rows.filter((row) => peer[row] === peer[rows.at(-1)!]).length];
  if (count > 1) return [translatableText('{0} connections to {1} were refused', { count }, address)];
  return count === 0 ? [] : [translatableText('a connection to {0} was refused', address)];
}

/** Names the last message of an open wait that got no reply. A message to a thread that ended long ago takes precedence. */
export function describeSilence(trace: Trace, work: Work): readonly TranslatableText[] {
  if (work.toNs < Infinity || serviceWaitOf(trace, work.wait) !== null) return [];
  const { events, messages, strings } = trace;
  const unanswered = findUnanswered(trace, work);
  const isToEndedThread = (row: MessageIndex): boolean => {
    const receiver = receiverOf(trace, row);
    return receiver !== undefined && isOverdue(trace, work.thread, receiver.endNs);
  };
  const row = unanswered.findLast(isToEndedThread) ?? unanswered.at(-1);
  if (row === undefined) return [];

  const isOverSocket = messages.sendSocket[row] !== noSocket;
  const name = isOverSocket ? peerName(trace, messages.peer[row]) : nameOfChild(trace, threadOfEvent(trace, messages.receive[row]));
  const join = isToEndedThread(row) ? findJoin(trace, receiverOf(trace, row)!) : undefined;
  if (join === undefined) return [translatableText('a message to {0} got no reply', name)];
  return [translatableText('{0} got a message, and ended with {1} before it replied', name, strings[events.name[join]])];
}

/** The requests of the work after which nothing arrived on their channel, although a reply is overdue. */
function findUnanswered(trace: Trace, work: Work): readonly MessageIndex[] {
  const { send, receive, sendSocket, receiveSocket } = trace.messages;
  const received = messagesDuring(trace, work, 'receive');
  const lastReceives = new Map(received.map((row) => [channelOf(trace, receiveSocket[row], send[row]), receive[row]]));
  const hasReply = (row: MessageIndex): boolean => {
    // A message from an unknown sender can be the reply to any request.
    const channels = [channelOf(trace, sendSocket[row], receive[row]), unknownChannel];
    return channels.some((channel) => lastReceives.has(channel) && lastReceives.get(channel)! >= send[row]);
  };
  const isLate = (row: MessageIndex): boolean => isOverdue(trace, work.thread, trace.events.timeNs.at(send[row]));
  const waitsForPackage = packageOfWait(trace, work.wait) !== '';
  return messagesDuring(trace, work, 'send').filter(
    (row) => isRequestOf(trace, work, row, waitsForPackage) && !hasReply(row) && isLate(row),
  );
}

/** Whether the work expects a reply to a message: it went to a worker or child process, or over the socket of a TCP client. */
function isRequestOf(trace: Trace, work: Work, row: MessageIndex, waitsForPackage: boolean): boolean {
  const sender = trace.events.task[trace.messages.send[row]];
  const isSentByWork = sender === trace.waits.task[work.wait] || work.started.has(sender);
  const isToChild = receiverOf(trace, row)?.creator === work.thread;
  const isFromTcpClient = trace.messages.sendSocket[row] < 0;
  if (isSentByWork) return isToChild || isFromTcpClient;
  // A pool sends a queued job while it handles the reply to another one, so any message from a package to a child counts.
  return waitsForPackage && isToChild && !isUserCall(trace, sender);
}

/** Returns a key that a request and its reply share: their socket, or else the thread at the other end. */
function channelOf(trace: Trace, socket: number, otherEnd: EventIndex): string {
  if (socket !== noSocket) return `socket ${socket}`;
  return otherEnd < 0 ? unknownChannel : `thread ${threadOfEvent(trace, otherEnd)}`;
}

/** The thread that received a message, if the receive was recorded. */
function receiverOf(trace: Trace, row: MessageIndex): Thread | undefined {
  const event = trace.messages.receive[row];
  return event < 0 ? undefined : trace.threads[threadOfEvent(trace, event)];
}

/** The event at which the creator of a thread learned of its end. */
function findJoin({ events }: Trace, child: Thread): EventIndex | undefined {
  const effect = Array.prototype.indexOf.call(events.cause, eventAt(child, child.eventCount));
  return effect >= 0 && eventKinds[events.kind[effect]] === 'join' ? effect : undefined;
}

export function nameOfChild({ threads, lanes }: Trace, child: ThreadIndex): TranslatableText {
  const { name, parent } = lanes[threads[child].lane];
  return threads[child].threadId === 0
    ? translatableText('the child process {0}', lanes[parent]?.name ?? name)
    : translatableText('the worker {0}', name);
}

// The connections of some work that were refused, and its last message that got no reply.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { MessageIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { isRefusal } from '../../model/trace/refusals.ts';
import { eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall } from '../../model/userCode.ts';
import { eventKinds, type Transport, transports } from '../../model/vocabulary.ts';
import { serviceWaitOf } from '../services/serviceWaits.ts';
import { isOverdue } from '../waitGraph/overdue.ts';
import { packageOfWait } from './workBeneath.ts';

export interface Work {
  readonly thread: ThreadIndex;
  readonly fromNs: number;
  readonly toNs: number;
  readonly wait: WaitIndex;
  readonly started: ReadonlySet<TaskIndex>;
}

/** A child that fails writes its error to its output. */
export const notAnswers: ReadonlySet<Transport> = new Set(['pipe', 'workerStdio', 'ipcInternal']);

/** What the thread has sent or received in the time of the work, in that order. O(messages). */
export function messagesDuring(trace: Trace, range: Omit<Work, 'wait' | 'started'>, side: 'send' | 'receive'): MessageIndex[] {
  const { [side]: eventOf, count, transport } = trace.messages;
  const found: MessageIndex[] = [];
  for (let row = 0; row < count; row++) {
    const atNs = trace.events.timeNs.at(eventOf[row]);
    if (atNs >= range.fromNs && atNs <= range.toNs && threadOfEvent(trace, eventOf[row]) === range.thread) found.push(row);
  }
  return found.filter((row) => !notAnswers.has(transports[transport[row]])).sort((a, b) => eventOf[a] - eventOf[b]);
}

/** For the address that has refused last. */
export function describeRefusals(trace: Trace, work: Work): readonly TranslatableText[] {
  const { send, peer } = trace.messages;
  const rows = messagesDuring(trace, work, 'send').filter((row) => isRefusal(trace, row) && work.started.has(trace.events.task[send[row]]));
  const [address, count] = [trace.strings[peer[rows.at(-1)!]], rows.filter((row) => peer[row] === peer[rows.at(-1)!]).length];
  if (count > 1) return [translatableText('{0} connections to {1} were refused', { count }, address)];
  return count === 0 ? [] : [translatableText('a connection to {0} was refused', address)];
}

/** For an open wait. A pool sends a queued job from the reply to another one, so in a package any message to a child counts. */
export function describeSilence(trace: Trace, work: Work): readonly TranslatableText[] {
  if (work.toNs < Infinity || serviceWaitOf(trace, work.wait) !== null) return [];
  const { events, strings, threads, waits } = trace;
  const { send, receive, sendSocket, receiveSocket, peer } = trace.messages;
  const threadAt = (event: number): ThreadIndex => (event < 0 ? -1 : threadOfEvent(trace, event));
  const channelOf = (socket: number, otherEnd: number): string => (socket === 0 ? `thread ${threadAt(otherEnd)}` : `socket ${socket}`);
  const replies = new Map(messagesDuring(trace, work, 'receive').map((row) => [channelOf(receiveSocket[row], send[row]), receive[row]]));
  const isPackage = packageOfWait(trace, work.wait) !== '';
  const silent = messagesDuring(trace, work, 'send').filter((row) => {
    const [sender, isToChild] = [events.task[send[row]], threads[threadAt(receive[row])]?.creator === work.thread];
    const isStarted = sender === waits.task[work.wait] || work.started.has(sender);
    const isOwn = isStarted ? sendSocket[row] < 0 || isToChild : isPackage && isToChild && !isUserCall(trace, sender);
    const lastReply = Math.max(replies.get(channelOf(sendSocket[row], receive[row])) ?? -1, replies.get(channelOf(0, -1)) ?? -1);
    return isOwn && lastReply < send[row] && isOverdue(trace, work.thread, events.timeNs.at(send[row]));
  });
  const hasDied = (row: MessageIndex): boolean =>
    isOverdue(trace, work.thread, threads[threadAt(receive[row])]?.endNs) && receive[row] >= 0;
  const row = silent.findLast(hasDied) ?? silent.at(-1);
  if (row === undefined) return [];
  const name = sendSocket[row] === 0 ? nameOfChild(trace, threadAt(receive[row])) : strings[peer[row]];
  const child = threads[threadAt(receive[row])];
  const join = hasDied(row) ? Array.prototype.indexOf.call(events.cause, eventAt(child, child.eventCount)) : -1;
  if (eventKinds[events.kind[join]] !== 'join') return [translatableText('a message to {0} got no reply', name)];
  return [translatableText('{0} got a message, and ended with {1} before it replied', name, strings[events.name[join]])];
}

export function nameOfChild({ threads, lanes }: Trace, child: ThreadIndex): TranslatableText {
  const { name, parent } = lanes[threads[child].lane];
  return threads[child].threadId === 0
    ? translatableText('the child process {0}', lanes[parent]?.name ?? name)
    : translatableText('the worker {0}', name);
}

// Explains a wait by a worker or child process that failed or called `process.exit` before it had answered.

import { entryOf } from '../../model/entryOf.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { EventIndex, MessageIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { PendingPromise } from '../../model/trace/pendingPromise.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { transports } from '../../model/vocabulary.ts';
import { nameOfChild, notAnswers } from '../beneath/lostMessages.ts';
import { pointOfEvent, pointOfTask } from '../blocks/blocks.ts';
import { exitCallOf } from '../exitCalls.ts';
import { relatedAt } from '../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../findings/rule.ts';
import { hasOwnName } from '../nodes/nameMessages.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { sameEndNs } from '../waitGraph/addThreads.ts';
import { placeOf } from '../waitGraph/describeWaits.ts';
import { isOverdue, longWaitNs } from '../waitGraph/overdue.ts';
import type { Unsettled } from './findUnsettled.ts';

/** Keys of the threads and transports with a message of unknown origin. A child can be terminated before it has recorded its answer. */
function findUnknownSenders(trace: Trace): ReadonlySet<string> {
  const { count, send, receive, transport } = trace.messages;
  const keys = new Set<string>();
  for (let message = 0; message < count; message++)
    if (send[message] < 0 && receive[message] >= 0) keys.add(`${threadOfEvent(trace, receive[message])} ${transport[message]}`);
  return keys;
}

/** By child that has ended early: the messages from its creator that were not followed by one in return. An answer is for the oldest. */
function findUnanswered(trace: Trace): ReadonlyMap<ThreadIndex, readonly MessageIndex[]> {
  const { threads, messages } = trace;
  const hasEnded = threads.map((each, thread) => each.creator >= 0 && (hasFailed(each) || exitCallOf(trace, thread) >= 0));
  if (!hasEnded.includes(true)) return new Map();
  const unknownSenders = findUnknownSenders(trace);
  const changes: { readonly child: ThreadIndex; readonly event: EventIndex; readonly request: MessageIndex }[] = [];
  for (let message = 0; message < messages.count; message++) {
    const [send, receive] = [messages.send[message], messages.receive[message]];
    if (send < 0 || receive < 0) continue;
    const [from, to] = [threadOfEvent(trace, send), threadOfEvent(trace, receive)];
    if (threads[to].creator === from && hasEnded[to] && !unknownSenders.has(`${from} ${messages.transport[message]}`))
      changes.push({ child: to, event: receive, request: message });
    else if (threads[from].creator === to && hasEnded[from] && !notAnswers.has(transports[messages.transport[message]]))
      changes.push({ child: from, event: send, request: -1 });
  }
  const found = new Map<ThreadIndex, { readonly requests: MessageIndex[]; answered: number }>();
  for (const { child, request } of changes.sort((a, b) => a.event - b.event)) {
    const own = entryOf(found, child, () => ({ requests: [], answered: 0 }));
    if (request >= 0) own.requests.push(request);
    else own.answered = Math.min(own.requests.length, own.answered + 1);
  }
  return new Map(Array.from(found, ([child, { requests, answered }]) => [child, requests.slice(answered)]));
}

function hasFailed({ exitCode, threadId }: Trace['threads'][number]): boolean {
  return exitCode === null ? threadId === 0 : exitCode !== 0;
}

/** By the thread that has sent them, in their order. */
const lostRequests = oncePerTrace((trace) => {
  const lost = [...findUnanswered(trace)].flatMap(([child, requests]) => {
    const { creator, exitCode, endNs } = trace.threads[child];
    const isLost = isOverdue(trace, creator, endNs, exitCode === null ? sameEndNs : longWaitNs);
    return isLost ? requests.map((request) => ({ child, request, send: trace.messages.send[request] })) : [];
  });
  return Map.groupBy(
    lost.sort((a, b) => a.send - b.send),
    ({ child }) => trace.threads[child].creator,
  );
});

/** Null if no such child explains the wait. */
export function describeEndedChild(
  trace: Trace,
  { event, promise }: Unsettled,
  { name, related }: Pick<Found, 'name' | 'related'>,
): Partial<Found> | null {
  if (promise === null || (event === '' ? promise.source === 0 : event !== 'message')) return null;
  const { events, messages, strings, threads } = trace;
  const later =
    lostRequests(trace)
      .get(promise.thread)
      ?.filter(({ send }) => events.timeNs.at(send) >= promise.createdNs) ?? [];
  // A child that exits without an error may only have been told to stop.
  const own = later.find(({ send }) => isSentWith(trace, send, promise));
  const lost = own ?? later.findLast(({ child }) => hasFailed(threads[child]));
  if (lost === undefined) return null;
  const [waiter, child] = [capitalizedFunctionName(name), nameOfChild(trace, lost.child)];
  const suggestion = translatableText('Reject the pending requests when a worker or child process emits "error" or "exit".');
  const exit = events.source[exitCallOf(trace, lost.child)] ?? 0;
  if (exit === 0)
    return { message: translatableText('{0} was still waiting after {1} had ended without replying.', waiter, child), suggestion };
  const [place, request] = [
    placeOf(trace, exit),
    own !== undefined && hasOwnName(trace, own.request) ? strings[messages.name[own.request]] : '',
  ];
  return {
    message:
      request === ''
        ? translatableText('{0} was still waiting after {1} had called process.exit at {2} without replying.', waiter, child, place)
        : translatableText(
            '{0} was still waiting after {1} had called process.exit at {2} without replying to "{3}".',
            waiter,
            child,
            place,
            request,
          ),
    suggestion,
    related: relatedAt(trace, exit, translatableText('It exited here')).concat(related),
  };
}

/** Whether the creator of the promise has sent the message before it suspended. */
function isSentWith(trace: Trace, send: EventIndex, { creator, createdNs }: PendingPromise): boolean {
  return trace.events.task[send] === creator && pointOfEvent(trace, send)?.block === pointOfTask(trace, creator, createdNs)?.block;
}

// Says why a wait could not end, if the trace shows it: its event came too early, a path skipped its callback, or the worker that was to answer has ended.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { PendingPromise } from '../../model/trace/pendingPromise.ts';
import { nameOfSource } from '../../model/trace/sourceLocation.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type Transport, transports } from '../../model/vocabulary.ts';
import { relatedAt } from '../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../findings/rule.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { sameEndNs } from './addThreads.ts';
import { isLooping, placeOf } from './describeWaits.ts';
import type { Unsettled } from './findUnsettled.ts';
import { describeEmission, eventOf, missedEventOf } from './missedEvents.ts';
import { isOverdue, longWaitNs } from './overdue.ts';
import { skipBehind, sourceOfExit } from './skippedCallbacks.ts';
import { waitGraphOf } from './waitGraph.ts';

/** A child that fails writes its error to its output. */
const notAnswers: ReadonlySet<Transport> = new Set(['pipe', 'workerStdio', 'ipcInternal']);

/** Keys of the threads and transports with a message of unknown origin. A child can be terminated before it has recorded its answer. */
function findUnknownSenders(trace: Trace): ReadonlySet<string> {
  const { count, send, receive, transport } = trace.messages;
  const keys = new Set<string>();
  for (let message = 0; message < count; message++)
    if (send[message] < 0 && receive[message] >= 0) keys.add(`${threadOfEvent(trace, receive[message])} ${transport[message]}`);
  return keys;
}

/** By thread: how many messages from its creator were not followed by one in return. */
function countUnanswered(trace: Trace): Uint32Array {
  const { threads, messages } = trace;
  const unknownSenders = findUnknownSenders(trace);
  const changes: { readonly child: ThreadIndex; readonly event: EventIndex; readonly by: number }[] = [];
  for (let message = 0; message < messages.count; message++) {
    const [send, receive] = [messages.send[message], messages.receive[message]];
    if (send < 0 || receive < 0) continue;
    const [from, to] = [threadOfEvent(trace, send), threadOfEvent(trace, receive)];
    if (threads[to].creator === from && hasFailed(threads[to]) && !unknownSenders.has(`${from} ${messages.transport[message]}`))
      changes.push({ child: to, event: receive, by: 1 });
    else if (threads[from].creator === to && hasFailed(threads[from]) && !notAnswers.has(transports[messages.transport[message]]))
      changes.push({ child: from, event: send, by: -1 });
  }
  const counts = new Uint32Array(threads.length);
  for (const { child, by } of changes.sort((a, b) => a.event - b.event)) counts[child] = Math.max(0, counts[child] + by);
  return counts;
}

function hasFailed({ exitCode, threadId }: Trace['threads'][number]): boolean {
  return exitCode === null ? threadId === 0 : exitCode !== 0;
}

/** By thread: the last of its children that failed before it answered, and when it last sent a message to that child. */
const failedChildren = oncePerTrace((trace) => {
  const { threads, messages, events } = trace;
  const unanswered = countUnanswered(trace);
  const found = new Map<ThreadIndex, { readonly child: ThreadIndex; readonly sentNs: number }>();
  for (let message = 0; message < (threads.length > 1 ? messages.count : 0); message++) {
    if (messages.send[message] < 0 || messages.receive[message] < 0) continue;
    const child = threadOfEvent(trace, messages.receive[message]);
    const { creator, exitCode, endNs } = threads[child];
    if (
      unanswered[child] > 0 &&
      creator === threadOfEvent(trace, messages.send[message]) &&
      isOverdue(trace, creator, endNs, exitCode === null ? sameEndNs : longWaitNs)
    )
      found.set(creator, { child, sentNs: events.timeNs.at(messages.send[message]) });
  }
  return found;
});

export const lateListenerAdvice: TranslatableText = translatableText(
  'Add the listener before the event can be emitted, or check first whether it has happened.',
);

/** Adds the cause if it is known, and advice that fits what the call waits for. */
export function withCause(trace: Trace, unsettled: Unsettled, found: Found): Found {
  const cause = causeOf(trace, unsettled, found) ?? describeSkipBehind(trace, unsettled.promise, found);
  if (cause !== null) return { ...found, ...cause };
  return found.severity === 'information' && unsettled.event !== 'drain' ? found : { ...found, suggestion: adviceFor(unsettled) };
}

/** If only the kind of wait is known. */
export function adviceFor({ promise, event, timer }: Pick<Unsettled, 'promise' | 'event' | 'timer'>): TranslatableText {
  if (event === 'drain') return translatableText('Read the stream while it is written: pipe it to a destination, or call resume().');
  if (event !== '')
    return translatableText('Check that "{0}" is emitted on every path, and also listen for the events that can come instead.', event);
  if (timer >= 0) return translatableText('Keep the timer referenced while the program waits for it.');
  return promise?.source
    ? translatableText('Call resolve or reject on every path, also after an error.')
    : translatableText('Check what must happen before this promise can settle, such as the end of a stream, a queue or an observable.');
}

export function describeSkipBehind(
  trace: Trace,
  promise: PendingPromise | null,
  { related }: Pick<Found, 'related'>,
): Partial<Found> | null {
  const skip = promise === null ? undefined : skipBehind(trace, promise);
  if (skip === undefined) return null;
  const [source, callback] = [sourceOfExit(trace, skip), nameOfSource(trace, skip.source)];
  return {
    suggestion: translatableText(
      'The path at {0} does not call {1}. End the wait there too, also after an error.',
      placeOf(trace, source),
      callback,
    ),
    related: relatedAt(trace, source, translatableText('This path does not call {0}', callback)).concat(related),
  };
}

/** Null if unknown. */
export function causeOf(trace: Trace, unsettled: Unsettled, found: Pick<Found, 'name' | 'related'>): Partial<Found> | null {
  return describeMissedEvent(trace, unsettled, found) ?? describeFailedChild(trace, unsettled, found);
}

function describeMissedEvent(
  trace: Trace,
  { event, promise, ending, waiting }: Unsettled,
  { name, related }: Pick<Found, 'name' | 'related'>,
): Partial<Found> | null {
  // A consumer that waits for its next job has not listened during the last one.
  if (promise === null || ((ending === 'stopped' || ending === 'running') && isLooping(waitGraphOf(trace), waiting[0]))) return null;
  const listened = missedEventOf(trace, promise, event);
  if (listened === undefined) return null;
  return {
    message: translatableText(
      '{0} waits for the event "{1}", which was emitted before the listener was added.',
      capitalizedFunctionName(name),
      event || eventOf(trace, listened) || '?',
    ),
    suggestion: lateListenerAdvice,
    related: describeEmission(trace, listened).concat(related),
  };
}

function describeFailedChild(trace: Trace, { event, promise }: Unsettled, { name }: Pick<Found, 'name'>): Partial<Found> | null {
  if (promise === null || (event === '' ? promise.source === 0 : event !== 'message')) return null;
  const failed = failedChildren(trace).get(promise.thread);
  if (failed === undefined || failed.sentNs < promise.createdNs) return null;
  return {
    message: translatableText(
      '{0} was still waiting after {1} had ended without an answer.',
      capitalizedFunctionName(name),
      nameOfChild(trace, failed.child),
    ),
    suggestion: translatableText('Reject the pending requests when a worker or child process emits "error" or "exit".'),
  };
}

function nameOfChild({ threads, lanes }: Trace, child: ThreadIndex): TranslatableText {
  const { name, parent } = lanes[threads[child].lane];
  return threads[child].threadId === 0
    ? translatableText('the child process {0}', lanes[parent]?.name ?? name)
    : translatableText('the worker {0}', name);
}

// Says why a wait could not end, if the trace shows it: its event came too early, a path skipped its callback, or the worker that was to answer has ended.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { PendingPromise } from '../../model/trace/pendingPromise.ts';
import { nameOfSource } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource } from '../../model/userCode.ts';
import { withExplanation } from '../beneath/explainWait.ts';
import { relatedAt } from '../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../findings/rule.ts';
import { foreignTimersOf } from '../things/foreignTimers.ts';
import { isLooping, placeOf } from '../waitGraph/describeWaits.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import { describeClosingPool } from './closingWaits.ts';
import { waitsForDriver, waitsForWebLock } from './describeUnsettled.ts';
import { describeEndedChild } from './endedChildren.ts';
import type { Unsettled } from './findUnsettled.ts';
import { describeEmission, eventOf, missedEventOf } from './missedEvents.ts';
import { skipBehind, sourceOfExit } from './skippedCallbacks.ts';

export const lateListenerAdvice: TranslatableText = translatableText(
  'Add the listener before the event can be emitted, or check first whether it has happened.',
);

/** Adds the cause if it is known, and advice that fits what the call waits for. */
export function withCause(trace: Trace, unsettled: Unsettled, plain: Found): Found {
  const waits = [unsettled.waiting[0], ...unsettled.behind].map((node) => waitGraphOf(trace).waitOf(node));
  const own = trace.header.isDeep && waits.find((wait) => isUserSource(trace, trace.waits.source[wait]));
  const found = { ...plain, message: withExplanation(trace, plain.message, own ?? waits[0]) };
  const cause =
    causeOf(trace, unsettled, found) ??
    describeSkipBehind(trace, unsettled.promise, found) ??
    describeClosingPool(trace, waitGraphOf(trace).waitOf(unsettled.waiting[0]), found);
  if (cause !== null) return { ...found, ...cause };
  if (found.severity === 'information' && unsettled.event !== 'drain') return found;
  if (waitsForWebLock(trace, unsettled))
    return {
      ...found,
      suggestion: translatableText(
        'A request for a Web Lock does not keep its thread running. Keep a port or a timer open until the lock is granted.',
      ),
    };
  const forDriver = translatableText('Check what must happen before the call can continue, such as a signal, a message or a release.');
  return { ...found, suggestion: waitsForDriver(trace, unsettled) ? forDriver : adviceFor(unsettled) };
}

/** If only the kind of wait is known. */
export function adviceFor({ promise, event, timer }: Pick<Unsettled, 'promise' | 'event' | 'timer'>): TranslatableText {
  if (event === 'drain') return translatableText('Read the stream while it is written: pipe it to a destination, or call resume().');
  if (event !== '')
    return translatableText('Check that "{0}" is emitted on every path, and also listen for the events that can come instead.', event);
  if (timer >= 0) return translatableText('Keep the timer referenced while the program waits for it.');
  return promise?.source
    ? translatableText('Check the code that must call resolve or reject: it may still be waiting itself, or skip the call on some path.')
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
  return (
    describeMissedEvent(trace, unsettled, found) ??
    describeEndedChild(trace, unsettled, found) ??
    describeForeignTimer(trace, unsettled, found)
  );
}

function describeForeignTimer(
  trace: Trace,
  { waiting, promise, timer }: Unsettled,
  { name, related }: Pick<Found, 'name' | 'related'>,
): Partial<Found> | null {
  const wait = waitGraphOf(trace).waitOf(waiting[0]);
  // Only if the call was made for the promise, as in its executor.
  const foreign = foreignTimersOf(trace).findLast(
    (each) => each.wait === wait && promise?.creator === each.task && promise.createdNs <= each.calledNs,
  );
  if (foreign === undefined || wait < 0 || timer >= 0 || !promise?.source) return null;
  const call = nameOfSource(trace, foreign.source);
  return {
    message: translatableText(
      '{0} was still waiting, and its {1} is not the built-in one, so no timer was running.',
      capitalizedFunctionName(name),
      call,
    ),
    suggestion: translatableText('If the timers are faked, advance them, or fake only what the test needs.'),
    related: relatedAt(trace, foreign.source, translatableText('This call of {0} started no real timer', call)).concat(related),
  };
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

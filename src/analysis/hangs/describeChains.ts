// Describes the chains of `then` that never went on.

import { translatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex } from '../../model/trace/indexes.ts';
import { factsAt, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findingId, relatedAt } from '../findings/finding.ts';
import type { Found } from '../findings/rule.ts';
import { nameOfTask, placeOf } from '../waitGraph/describeWaits.ts';
import { findDeadlocks, NodeSet, waitingBehind } from '../waitGraph/reachable.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import { adviceFor, describeSkipBehind, lateListenerAdvice } from './describeCause.ts';
import { expectedSkips } from './describeSkips.ts';
import { type Chain, findChains } from './findChains.ts';
import { describeEmission, eventOf, missedEventOf } from './missedEvents.ts';
import { isBehind } from './skippedCallbacks.ts';

const maxRelated = 5;
/** The number of milliseconds in which such chains were started. */
const minPileUp = 100;

export function describeChains(trace: Trace): readonly Found[] {
  const skips = expectedSkips(trace).slice(0, 100);
  const chains = Map.groupBy(withoutDeadlocked(trace, findChains(trace)), ({ sources }) => sources[0]).values();
  // A skipped callback has a finding of its own.
  return [...chains].flatMap((alike) =>
    pilesUp(alike) || skips.some((skip) => isBehind(trace, skip, alike[0].promise)) ? [] : [describe(trace, alike)],
  );
}

/** `deadlock` reports the cause of the others. */
function withoutDeadlocked(trace: Trace, chains: readonly Chain[]): readonly Chain[] {
  if (chains.length === 0) return chains;
  const graph = waitGraphOf(trace);
  const cycles = findDeadlocks(graph).flat();
  const blocked = new Set(cycles.concat(waitingBehind(graph, cycles, new NodeSet(graph, cycles))));
  return chains.filter(({ leaf }) => !blocked.has(graph.ofPromise(leaf)));
}

/** `pending-promises-grow` reports those. */
function pilesUp(alike: readonly Chain[]): boolean {
  return new Set(alike.map(({ promise }) => Math.floor(promise.createdNs / 1e6))).size >= minPileUp;
}

function describe(trace: Trace, { 0: { promise, sources, isFinal }, length: count }: readonly Chain[]): Found {
  const location = sourceLocation(trace, sources[0]);
  const own = trace.threads[promise.thread];
  const event = factsAt(trace, promise.source).event ?? '';
  const missed = missedEventOf(trace, promise, event);
  const created = placeOf(trace, promise.source) === placeOf(trace, sources[0]) ? 0 : promise.source;
  const returned = promise.source === 0 ? describeReturned(trace, sources[0]) : null;
  const awaited =
    event !== ''
      ? translatableText('the event "{0}"', event)
      : created === 0
        ? (returned?.text ?? translatableText('a promise that never settled'))
        : translatableText('the promise created at {0}', placeOf(trace, created));
  const later = [...new Set(sources)].slice(1, maxRelated + 1);
  const found: Found = {
    id: findingId('chain', location, ''),
    severity: isFinal ? 'warning' : 'information',
    name: nameOfTask(trace, promise.creator),
    location,
    count,
    evidence: [{ kind: 'event', index: eventAt(own, own.eventCount) }],
    message: isFinal
      ? translatableText('This callback never ran: it was still waiting for {0}.', awaited)
      : translatableText('This callback was still waiting for {0} when the program was stopped.', awaited),
    ...(isFinal && { suggestion: adviceFor({ promise, event, timer: -1 }) }),
    related: relatedAt(trace, created, translatableText('The promise was created here')).concat(
      returned?.related ?? [],
      later.flatMap((source) => relatedAt(trace, source, translatableText('This callback is chained to it'))),
    ),
  };
  if (missed === undefined) return { ...found, ...describeSkipBehind(trace, promise, found) };
  return {
    ...found,
    message: translatableText(
      '{0} waits for the event "{1}", which was emitted before the listener was added.',
      translatableText('This callback'),
      eventOf(trace, missed) || event || '?',
    ),
    suggestion: lateListenerAdvice,
    related: relatedAt(trace, missed.source, translatableText('The listener was added here')).concat(
      describeEmission(trace, missed),
      found.related,
    ),
  };
}

/** The call to whose result a callback was added; null if the source does not show it. */
function describeReturned(trace: Trace, reaction: SourceIndex) {
  const [{ chainedTo, linesAbove = 0 }, own] = [factsAt(trace, reaction), sourceLocation(trace, reaction)];
  if (chainedTo === undefined || own === null) return null;
  const location = { file: own.file, line: own.line - linesAbove, column: 1 };
  return {
    text: translatableText('the promise that {0} returned at {1}', chainedTo, shortLocation(location)),
    related: linesAbove === 0 ? [] : [{ location, message: translatableText('The promise was returned here') }],
  };
}

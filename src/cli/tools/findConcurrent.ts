// The tool `find_concurrent`: the events that have no happens-before order with an event.

import { concurrentRanges } from '../../analysis/causes/concurrentRanges.ts';
import { indexClocks } from '../../analysis/clocks/clocks.ts';
import { hasUnseenSockets } from '../../analysis/unseenSockets.ts';
import { evidenceId } from '../../interchange/evidenceId.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { EventIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { taskCodesOf } from '../../model/vocabulary.ts';
import { formatCount, formatInstant, microsecond } from '../../text/format.ts';
import { sourceOfEvent } from '../../viewmodel/detail/description.ts';
import { eventPhrases } from '../../viewmodel/detail/history.ts';
import { threadPhrase } from '../../viewmodel/labels.ts';
import { joinBlocks, markdownPlace, markdownSection } from '../output/markdownText.ts';
import { fitList } from '../output/tokenBudget.ts';
import { listWaits } from './explainWait.ts';
import { phraseText } from './phraseText.ts';
import { filterRows, findEvents } from './target.ts';

const maxThreadsTokens = 2400;
const maxEventsTokens = 600;
const functionCodes = taskCodesOf('function');

/** @throws UsageError if no event matches */
export function findConcurrent(index: TraceIndex, target: string): string {
  const { trace } = index;
  const matches = findEvents(trace, target);
  const event = matches[0]!;
  const suspended = listWaits(index, findSuspended(trace, event));
  return joinBlocks(
    markdownSection(`The event, in ${threadText(index, threadOfEvent(trace, event))}`, listEvents(index, [event])),
    listThreads(index, event) || 'No event of another thread is concurrent with it.',
    markdownSection('Calls of its own thread that were suspended at that time (some may depend on it)', suspended),
    markdownSection('Other events that match', listEvents(index, matches.slice(1))),
  );
}

/** Searches only as many threads as fit into the answer. */
function listThreads(index: TraceIndex, event: EventIndex): string {
  const { trace } = index;
  const ranges = concurrentRanges(indexClocks(trace), event);
  const own = threadOfEvent(trace, event);
  const threads = filterRows(
    trace.threads.length,
    (thread) => thread !== own && ranges[thread]!.before < trace.threads[thread]!.eventCount,
  );
  const format = (thread: ThreadIndex): string => {
    const { before, concurrent } = ranges[thread]!;
    const events = Array.from({ length: concurrent }, (_, at) => eventAt(trace.threads[thread]!, before + at + 1));
    const kind = hasUnseenSockets(trace) ? 'Events whose order relative to it is unknown' : 'Concurrent events';
    const title = `${kind} in ${threadText(index, thread)}: ${formatCount(events.length)}`;
    return `${markdownSection(`${title}. This is the nearest one at each line`, listEvents(index, nearestByPlace(trace, events, event))) || title}\n`;
  };
  return fitList(threads, maxThreadsTokens, format, (count) => `Threads not searched: ${formatCount(count)}`);
}

/** One event for each source location and name. Those in user code come first, then the nearest in time. */
function nearestByPlace({ events, tasks }: Trace, candidates: readonly EventIndex[], event: EventIndex): readonly EventIndex[] {
  const distance = (other: EventIndex): number => Math.abs(events.timeNs.at(other) - events.timeNs.at(event));
  const sourceOf = (other: EventIndex): number => events.source[other] || (tasks.source[events.task[other]!] ?? 0);
  const nearest = new Map<string, EventIndex>();
  for (const other of candidates) {
    const key = `${sourceOf(other)} ${events.name[other]}`;
    const known = nearest.get(key);
    if (known === undefined || distance(other) < distance(known)) nearest.set(key, other);
  }
  return [...nearest.values()].sort((a, b) => Math.sign(sourceOf(b)) - Math.sign(sourceOf(a)) || distance(a) - distance(b));
}

/** The latest first. */
function findSuspended(trace: Trace, event: EventIndex): readonly WaitIndex[] {
  const { waits, tasks, events } = trace;
  const thread = threadOfEvent(trace, event);
  const atNs = events.timeNs.at(event);
  return filterRows(waits.count, (wait) => {
    const task = waits.task[wait]!;
    const isOtherCall = task !== events.task[event] && tasks.thread[task] === thread && functionCodes.has(tasks.kind[task]!);
    return isOtherCall && waits.startNs.at(wait) <= atNs && !(waits.endNs.at(wait) <= atNs);
  }).reverse();
}

function listEvents(index: TraceIndex, events: readonly EventIndex[]): string {
  const { trace } = index;
  return fitList(events, maxEventsTokens, (event) => {
    const text = phraseText(index, eventPhrases(index, event)) + markdownPlace(sourceOfEvent(trace, event));
    return `- ${evidenceId(trace, { kind: 'event', index: event })} at ${formatInstant(trace.events.timeNs.at(event), microsecond)}: ${text}`;
  });
}

function threadText(index: TraceIndex, thread: ThreadIndex): string {
  return phraseText(index, [threadPhrase(index.trace, thread)]);
}

// Describes the requests that had long been without a response at the end of a trace, where the wait-for graph can't: it was saved while the
// program ran, or records are missing since their start.

import { coroutineCodes } from '../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SpanIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { runOf, runsOf } from '../../model/trace/runs.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import { openWaitOf } from '../../model/trace/taskHistory.ts';
import type { ThreadGap, Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { activityOutcomes, spanKinds } from '../../model/vocabulary.ts';
import { ownerOf, tasksOfActivity } from '../attribution/owners.ts';
import { recordedGaps } from '../coverage.ts';
import { limited } from '../cutSearches.ts';
import { findingId, relatedAt } from '../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../findings/rule.ts';
import { endlessStallOf } from '../traceEnd.ts';
import { nameOfTask } from '../waitGraph/describeWaits.ts';
import { longWaitNs } from '../waitGraph/overdue.ts';

const maxRoutes = 20;
const maxChain = 8;

/** One finding for each route, the oldest first. O(spans). */
export function describeOpenRequests(trace: Trace): readonly Found[] {
  const { spans } = trace;
  if (!runsOf(trace).some(({ header }) => isEndedOrSaved(header))) return [];
  const open: SpanIndex[] = [];
  for (let span = 0; span < spans.count; span++) if (isLongOpen(trace, span)) open.push(span);
  open.sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b));
  const routes = [...Map.groupBy(open, (span) => spans.name[span]).values()];
  return limited(trace, routes, maxRoutes, 'routes with open requests').map((alike) => describe(trace, alike));
}

function isEndedOrSaved({ ended, isRunning, trigger }: Trace['header']): boolean {
  return ended !== null || (isRunning === true && trigger !== undefined);
}

/** The time in which the event loop was blocked does not count. */
function isLongOpen(trace: Trace, span: SpanIndex): boolean {
  const { spans, threads } = trace;
  if (spanKinds[spans.kind[span]] !== 'request' || activityOutcomes[spans.outcome[span]] !== 'unfinished') return false;
  const [thread, header] = [threads[spans.thread[span]], runOf(trace, spans.thread[span])];
  if (!isEndedOrSaved(header)) return false;
  const endNs = Math.min(endOf(trace, span), header.durationNs);
  const hasResponse = spans.status[span] !== 0;
  const isOpenAtEnd = endNs >= (header.ended === null ? header.durationNs : thread.endNs);
  if (hasResponse || !isOpenAtEnd || (header.ended !== null && !hasGapSinceStart(trace, span))) return false;
  return Math.min(endNs, endlessStallOf(trace, spans.thread[span])?.startNs ?? endNs) - spans.startNs.at(span) >= longWaitNs;
}

function hasGapSinceStart({ spans, threads }: Trace, span: SpanIndex): boolean {
  return (threads[spans.thread[span]].gaps.at(-1)?.toNs ?? 0) > spans.startNs.at(span);
}

function endOf({ header, spans }: Trace, span: SpanIndex): Nanoseconds {
  return Number.isNaN(spans.endNs.at(span)) ? runOf({ header }, spans.thread[span]).durationNs : spans.endNs.at(span);
}

function describe(trace: Trace, alike: readonly SpanIndex[]): Found {
  const { spans, strings } = trace;
  const [oldest] = alike;
  const route = strings[spans.name[oldest]];
  const [ns, count] = [endOf(trace, oldest) - spans.startNs.at(oldest), alike.length];
  const gaps = recordedGaps(trace, spans.thread[oldest]).filter(({ toNs }) => toNs > spans.startNs.at(oldest));
  return {
    ...describeWaits(trace, oldest, gaps.length > 0 ? [] : chainOf(trace, waitOfHandler(trace, oldest))),
    id: findingId('openRequest', null, route),
    severity: 'information',
    count,
    message:
      count === 1
        ? translatableText('{0} was still open after {1}.', route, { ns })
        : translatableText('{2} requests to {0} were still open, the oldest after {1}.', route, { ns }, { count }),
    ...(gaps.length > 0 && { suggestion: explainGaps(gaps) }),
    evidence: alike.map((index) => ({ kind: 'span', index })),
  };
}

function explainGaps(gaps: readonly ThreadGap[]): TranslatableText {
  return gaps.every(({ reason }) => reason === 'expired')
    ? translatableText(
        'The line at which the request waits is unknown, because records were dropped after it started. To get the line, record with --save-on slow-request=5s or a longer --keep.',
      )
    : translatableText('The line at which the request waits is unknown, because the recording has a gap after it started.');
}

/** Of a call that is only presumed to be for the request, only the time is stated. */
function describeWaits(trace: Trace, request: SpanIndex, chain: readonly WaitIndex[]): Pick<Found, 'name' | 'location' | 'related'> {
  const { spans, tasks, waits } = trace;
  const isCertain = chain.length > 0 && ownerOf(trace, waits.task[chain.at(-1)!])?.basis === 'recorded';
  const nameOf = (wait: WaitIndex): string => nameOfTask(trace, waits.task[wait]);
  const related = (wait: WaitIndex): Found['related'] => {
    const name = capitalizedFunctionName(nameOf(wait));
    const ns = tasks.createdNs.at(waits.task[wait]) - spans.startNs.at(request);
    const message = isCertain
      ? translatableText('{0} is waiting for it here', name)
      : translatableText('{0} was called {1} after the request arrived, and is waiting here', name, { ns });
    return relatedAt(trace, waits.source[wait], message);
  };
  if (!isCertain) return { name: '', location: null, related: chain.flatMap(related) };
  return { name: nameOf(chain[0]), location: sourceLocation(trace, waits.source[chain[0]]), related: chain.slice(1).flatMap(related) };
}

/** The long open wait of the first async function that was called for the request and has one; −1 if there is none. */
export function waitOfHandler(trace: Trace, request: SpanIndex): WaitIndex {
  const { durationNs } = runOf(trace, trace.spans.thread[request]);
  const isLong = (wait: WaitIndex): boolean => durationNs - trace.waits.startNs.at(wait) >= longWaitNs;
  const open = Array.from(tasksOfActivity(trace, request), (task) => openWaitOf(trace, task));
  return open.find((wait) => isAwait(trace, wait) && isLong(wait)) ?? -1;
}

/** The wait and those of the functions that it awaits, the innermost first. */
export function chainOf(trace: Trace, outermost: WaitIndex): readonly WaitIndex[] {
  const { awaited, source } = trace.waits;
  const chain: WaitIndex[] = [];
  for (
    let wait = outermost;
    isAwait(trace, wait) && chain.length < maxChain;
    wait = awaited[wait] < 0 ? -1 : openWaitOf(trace, awaited[wait])
  )
    chain.unshift(wait);
  // A function that has returned a promise waits at no line.
  return chain.filter((wait) => source[wait] !== 0);
}

function isAwait({ tasks, waits }: Trace, wait: WaitIndex): boolean {
  return wait >= 0 && coroutineCodes.has(tasks.kind[waits.task[wait]]);
}

// Describes the requests that were open for long at the end of a trace, where the wait-for graph can't: the program still ran, or their
// start has expired.

import type { SpanIndex, WaitIndex } from '../../model/indexes.ts';
import { sourceLocation } from '../../model/sourceLocation.ts';
import { openWaitOf } from '../../model/taskHistory.ts';
import type { Trace } from '../../model/trace.ts';
import { translatableText } from '../../model/translatableText.ts';
import { activityOutcomes, spanKinds, taskKinds } from '../../model/vocabulary.ts';
import { findingId } from '../finding.ts';
import { relatedAt } from '../relatedAt.ts';
import { capitalizedFunctionName, type Found } from '../rule.ts';
import { isSavedEnd } from '../savedEnd.ts';
import { nameOfTask } from './describeWaits.ts';
import { activityAtCreation, longWaitNs, resumedAt } from './overdue.ts';

const maxChain = 8;
/** Node.js calls the handler right after the start of a request. A function that is called later may belong to other work. */
const maxHandlerDelayNs = 20e6;

/** One finding for each route, the oldest first. O(spans), and O(tasks) if there is one. */
export function describeOpenRequests(trace: Trace): readonly Found[] {
  const { header, spans } = trace;
  if (header.ended === null && !isSavedEnd(header)) return [];
  const open: SpanIndex[] = [];
  for (let span = 0; span < spans.count; span++) if (isLongOpen(trace, span)) open.push(span);
  if (open.length === 0) return [];
  open.sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b));
  const waits = handlerWaits(trace);
  const routes = Map.groupBy(open, (span) => spans.name[span]);
  return Array.from(routes.values(), (alike) => describe(trace, alike, chainOf(trace, waits.get(alike[0]) ?? -1)));
}

function isLongOpen(trace: Trace, span: SpanIndex): boolean {
  const { header, spans, threads } = trace;
  if (spanKinds[spans.kind[span]] !== 'request' || activityOutcomes[spans.outcome[span]] !== 'unfinished') return false;
  const [thread, startNs] = [spans.thread[span], spans.startNs.at(span)];
  const endNs = endOf(trace, span);
  // It has lost its connection, or its thread has ended.
  if (endNs < (header.ended === null ? header.durationNs : threads[thread].endNs)) return false;
  // A blocked event loop is the reason for the rest.
  const stall = header.endlessStalls?.find(({ pid }) => pid === threads[thread].pid);
  return Math.min(endNs, stall?.startNs ?? endNs) - startNs >= longWaitNs && (header.ended === null || startNs < resumedAt(trace, thread));
}

function endOf({ header, spans }: Trace, span: SpanIndex): number {
  return Number.isNaN(spans.endNs.at(span)) ? header.durationNs : spans.endNs.at(span);
}

/** By request: the long open wait of the first async function that was called for it and has one. */
function handlerWaits(trace: Trace): ReadonlyMap<SpanIndex, WaitIndex> {
  const { header, spans, tasks, waits } = trace;
  const found = new Map<SpanIndex, WaitIndex>();
  for (let task = 0; task < tasks.count; task++) {
    const wait = taskKinds[tasks.kind[task]] === 'async function' && tasks.createEvent[task] >= 0 ? openWaitOf(trace, task) : -1;
    if (wait < 0 || waits.source[wait] === 0 || header.durationNs - waits.startNs.at(wait) < longWaitNs) continue;
    const span = activityAtCreation(trace, task);
    if (span >= 0 && !found.has(span) && tasks.createdNs.at(task) - spans.startNs.at(span) < maxHandlerDelayNs) found.set(span, wait);
  }
  return found;
}

/** The wait and those of the functions that it awaits, the innermost first. */
function chainOf(trace: Trace, outermost: WaitIndex): readonly WaitIndex[] {
  const { awaited, source } = trace.waits;
  const chain: WaitIndex[] = [];
  for (
    let wait = outermost;
    source[wait] > 0 && chain.length < maxChain;
    wait = awaited[wait] < 0 ? -1 : openWaitOf(trace, awaited[wait])
  ) {
    if (taskKinds[trace.tasks.kind[trace.waits.task[wait]]] === 'async function') chain.unshift(wait);
    else break;
  }
  return chain;
}

function describe(trace: Trace, alike: readonly SpanIndex[], [inner, ...callers]: readonly WaitIndex[]): Found {
  const { spans, strings, waits } = trace;
  const [oldest] = alike;
  const route = strings[spans.name[oldest]];
  const [ns, count] = [endOf(trace, oldest) - spans.startNs.at(oldest), alike.length];
  const waiterOf = (wait: WaitIndex): string => nameOfTask(trace, waits.task[wait]);
  return {
    id: findingId('openRequest', null, route),
    severity: 'information',
    name: inner === undefined ? '' : waiterOf(inner),
    location: inner === undefined ? null : sourceLocation(trace, waits.source[inner]),
    count,
    message:
      count === 1
        ? translatableText('{0} was still open after {1}.', route, { ns })
        : translatableText('{2} requests to {0} were still open, the oldest after {1}.', route, { ns }, { count }),
    ...(spans.startNs.at(oldest) < resumedAt(trace, spans.thread[oldest]) && {
      suggestion: translatableText('The trace does not have its start. To see where it waits, record with --save-on slow-request.'),
    }),
    evidence: alike.map((index) => ({ kind: 'span', index })),
    related: callers.flatMap((wait) =>
      relatedAt(trace, waits.source[wait], translatableText('{0} is waiting for it here', capitalizedFunctionName(waiterOf(wait)))),
    ),
  };
}

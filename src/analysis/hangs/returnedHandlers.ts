// Finds the requests without a response whose last async function has returned. It needs no probe, so it works for handlers of any shape.

import { outcomeCode, siteCode, taskCode } from '../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { ownerOf, tasksOfActivity } from '../attribution/owners.ts';
import { threadHas } from '../coverage.ts';
import { findingId } from '../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../findings/rule.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { isStillRunning, seenUntil } from '../traceEnd.ts';
import { nameOfTask } from '../waitGraph/describeWaits.ts';
import { longWaitNs } from '../waitGraph/overdue.ts';
import { isUnanswered, lastHandlersOf } from './unansweredRequests.ts';

const positionOf = ({ sources }: Trace, source: SourceIndex): string =>
  `${sources.file[source]}:${sources.line[source]}:${sources.column[source]}`;

/** The probe of a handler is at the position of its function. It also knows whether the response is kept for later, as in a long poll. */
const probedPositions = oncePerTrace((trace) => {
  const calls = Array.from({ length: trace.sources.count }, (_, source) => source).filter((at) => trace.sources.kind[at] === siteCode.call);
  return new Set(calls.map((source) => positionOf(trace, source)));
});

/** −1 if any code of the user may still work for the request, or a probe knows more. O(tasks of the request). */
export function returnedHandlerOf(trace: Trace, request: SpanIndex): TaskIndex {
  const { tasks, spans } = trace;
  const thread = spans.thread[request];
  if (!threadHas(trace, thread, 'level full') || !threadHas(trace, thread, 'all records')) return -1;
  let last = -1;
  for (const task of tasksOfActivity(trace, request)) {
    if (tasks.outcome[task] === outcomeCode.pending) return -1;
    if (tasks.kind[task] !== taskCode['async function'] || ownerOf(trace, task)?.basis !== 'recorded') continue;
    if (last < 0 || tasks.settledNs.at(task) >= tasks.settledNs.at(last)) last = task;
  }
  const isProbed = last >= 0 && probedPositions(trace).has(positionOf(trace, tasks.source[last]));
  const isExplained = isProbed || lastHandlersOf(trace).some(({ requests }) => requests.includes(request));
  return last < 0 || isExplained || tasks.outcome[last] !== outcomeCode.fulfilled ? -1 : last;
}

export function describeReturn(trace: Trace, handler: TaskIndex): TranslatableText {
  return translatableText(
    '{0} has returned, and none of your code is still handling its request.',
    capitalizedFunctionName(nameOfTask(trace, handler)),
  );
}

/** One finding for each handler, in threads that have ended. O(spans). */
export function describeReturnedHandlers(trace: Trace): readonly Found[] {
  const { spans, tasks, strings } = trace;
  const silentNs = (request: SpanIndex, handler: TaskIndex): Nanoseconds =>
    (spans.endNs.at(request) || seenUntil(trace, spans.thread[request])) - tasks.settledNs.at(handler);
  const found = activitiesOf(trace)
    .flatMap((own, thread) => (isStillRunning(trace, thread) ? [] : own.filter((span) => isUnanswered(trace, span))))
    .map((request) => ({ request, handler: returnedHandlerOf(trace, request) }))
    .filter(({ request, handler }) => handler >= 0 && silentNs(request, handler) >= longWaitNs);
  return Array.from(Map.groupBy(found, ({ handler }) => tasks.source[handler]).values(), (alike): Found => {
    const [{ request, handler }] = alike;
    const [name, location] = [nameOfTask(trace, handler), sourceLocation(trace, tasks.source[handler])];
    const silence = translatableText('{0} got no response for {1}.', strings[spans.name[request]], { ns: silentNs(request, handler) });
    return {
      id: findingId('returnedHandler', location, name),
      severity: 'information',
      name,
      location,
      count: alike.length,
      message: translatableText('{0} {1}', silence, describeReturn(trace, handler)),
      suggestion: translatableText(
        'Unless your code responds later on purpose, end the response yourself, or let the framework send what the handler returns.',
      ),
      evidence: alike.map(({ request: index }) => ({ kind: 'span', index })),
      related: [],
    };
  });
}

// Lists the flows of a trace. A flow is a request, job or test that nothing has caused, with all that it has caused in any process.

import { handlerCodes, spanCode } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { endOfActivity } from '../activities/endOfActivity.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { hasMixedOutcomes, outcomeOfAttempt } from '../attribution/attempts.ts';
import { activitiesCausedBy, causeOfActivity, otelSpansBelow } from '../attribution/caused.ts';
import { type Cause, sendsOfActivity } from '../attribution/handoffs.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { awaitsRetry, isCutOff, isUnfinished, whyNoHandler } from './openParts.ts';

export interface FlowExtent {
  /** The end of its last request, job or handler. */
  readonly endNs: Nanoseconds;
  /** Whether one of them failed for good. An attempt whose retry follows does not count. */
  readonly hasFailed: boolean;
  /** Whether an attempt failed and was to be retried. */
  readonly hasFailedAttempt: boolean;
  /** Whether an attempt never ended, and a later one took its place. */
  readonly hasCutAttempt: boolean;
  /** Whether one of them never ended, and nothing took its place. */
  readonly isUnfinished: boolean;
  /** Whether a job still waits for its first or next attempt. */
  readonly isQueued: boolean;
  /** Whether it has a job or a handler besides its first activity. */
  readonly hasHandlers: boolean;
}

/** The first activities of all flows: the failed, unfinished and queued ones, and then the slowest first. O(activities log activities). */
export const flowsOf: (trace: Trace) => readonly SpanIndex[] = oncePerTrace((trace) => {
  const firsts = activitiesOf(trace).flatMap((own) => own.filter((span) => causeOfActivity(trace, span) < 0));
  const ranked = [...firsts, ...otelSpansBelow(trace, -1)].map((span) => ({
    span,
    rank: rankOf(extentOfFlow(trace, span)),
    ns: durationOfFlow(trace, span),
  }));
  return ranked.sort((a, b) => a.rank - b.rank || b.ns - a.ns || a.span - b.span).map(({ span }) => span);
});

function rankOf({ hasFailed, isUnfinished, isQueued }: FlowExtent): number {
  return [hasFailed, isUnfinished, isQueued, true].indexOf(true);
}

/** The first activity of the flow that has this one. A batch belongs to several flows, and gets the flow of its first item. */
export function firstOfFlow(trace: Trace, span: SpanIndex): SpanIndex {
  const known = firstsOf(trace);
  // A damaged trace could lead back to a span.
  const passed = new Set<SpanIndex>();
  let at = span;
  for (; !known.has(at) && !passed.has(at) && causeOfActivity(trace, at) >= 0; at = causeOfActivity(trace, at)) passed.add(at);
  const first = known.get(at) ?? at;
  for (const each of passed) known.set(each, first);
  return first;
}

export function durationOfFlow(trace: Trace, span: SpanIndex): Nanoseconds {
  return extentOfFlow(trace, span).endNs - trace.spans.startNs.at(span);
}

/** Of an activity with all that it has caused. Amortized O(1), also for a chain of jobs that is deeper than the stack. */
export function extentOfFlow(trace: Trace, span: SpanIndex): FlowExtent {
  const known = extentsOf(trace);
  const entered = new Map<SpanIndex, readonly SpanIndex[]>();
  const stack = [span];
  for (let top = stack.at(-1); top !== undefined; top = stack.at(-1)) {
    if (known.has(top)) stack.pop();
    else if (entered.has(top)) known.set(top, findExtent(trace, top, entered.get(top)!));
    else {
      entered.set(top, activitiesCausedBy(trace, top));
      for (const next of entered.get(top)!) if (!entered.has(next)) stack.push(next);
    }
  }
  return known.get(span)!;
}

const firstsOf = oncePerTrace(() => new Map<SpanIndex, SpanIndex>());
const extentsOf = oncePerTrace(() => new Map<SpanIndex, FlowExtent>());

/** Of a batch, only the items of `sender` count for the sender's flow. Undefined for an activity that has led back to itself. */
function extentBelow(trace: Trace, sender: SpanIndex, span: SpanIndex): FlowExtent | undefined {
  const whole = extentsOf(trace).get(span);
  if (whole === undefined || !hasMixedOutcomes(trace, span)) return whole;
  const caused = activitiesCausedBy(trace, span);
  const below = caused.flatMap((each) => extentsOf(trace).get(each) ?? []);
  return joinExtents(trace, span, caused, below, ({ owner }) => owner?.span === sender);
}

function findExtent(trace: Trace, span: SpanIndex, caused: readonly SpanIndex[]): FlowExtent {
  const below = [...new Set(caused)].flatMap((each) => extentBelow(trace, span, each) ?? []);
  return joinExtents(trace, span, caused, below);
}

function joinExtents(
  trace: Trace,
  span: SpanIndex,
  caused: readonly SpanIndex[],
  below: readonly FlowExtent[],
  isWanted?: (cause: Cause) => boolean,
): FlowExtent {
  const { kind } = trace.spans;
  const outcome = outcomeOfAttempt(trace, span, isWanted);
  // A test that passes can expect its requests and jobs to fail.
  const hasFailedBelow = kind[span] !== spanCode.test && below.some(({ hasFailed }) => hasFailed);
  const isOpen = isUnfinished(trace, span);
  const hasQueued =
    awaitsRetry(trace, span, isWanted) || sendsOfActivity(trace, span).some((send) => whyNoHandler(trace, send) === 'queued');
  return {
    endNs: below.reduce((latest, { endNs }) => Math.max(latest, endNs), endOfActivity(trace, span)),
    hasFailed: outcome === 'failed' || hasFailedBelow,
    hasFailedAttempt: outcome === 'retried' || below.some((each) => each.hasFailedAttempt),
    hasCutAttempt: (isCutOff(trace, span) && !isOpen) || below.some((each) => each.hasCutAttempt),
    isUnfinished: isOpen || below.some((each) => each.isUnfinished),
    isQueued: hasQueued || below.some((each) => each.isQueued),
    hasHandlers: caused.some((each) => handlerCodes.has(kind[each])) || below.some(({ hasHandlers }) => hasHandlers),
  };
}

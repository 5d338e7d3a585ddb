// Answers how an attempt of a job has ended, for a batch also for each of its items.
//
// A consumer records the verdict that its library knows. Other records can correct it: a later attempt, the limit of attempts that only
// the sender knows, or a pool that could not deliver the result.

import { activityCode, servedCodes } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type ActivityOutcome, activityOutcomes } from '../../model/vocabulary.ts';
import { spanOfFact } from '../activities/taskActivities.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Cause, causesOfActivity, isDeliveredAgain } from './handoffs.ts';

/** The first of these that an item has is the outcome of its batch. */
const bySeverity: readonly ActivityOutcome[] = ['failed', 'retried', 'unfinished', 'unknown', 'skipped', 'succeeded'];

/** Returns the outcome of any activity. `isWanted` chooses among the items of a batch; if it accepts none, all count. O(its items). */
export function outcomeOfAttempt(trace: Trace, span: SpanIndex, isWanted: (cause: Cause) => boolean = () => true): ActivityOutcome {
  const causes = servedCodes.has(trace.spans.kind[span]) ? causesOfActivity(trace, span) : [];
  if (causes.length === 0) return activityOutcomes[trace.spans.outcome[span]];
  const all = entryOf(knownOutcomes(trace), span, () => causes.map((cause, item) => outcomeOfItem(trace, span, cause, item)));
  const wanted = all.filter((_, item) => isWanted(causes[item]));
  return bySeverity.find((outcome) => (wanted.length > 0 ? wanted : all).includes(outcome))!;
}

/** Whether the library has settled the items of a batch in different ways, or its senders have set different limits. */
export function hasMixedOutcomes(trace: Trace, span: SpanIndex): boolean {
  if (causesOfActivity(trace, span).length < 2 || trace.spans.outcome[span] === activityCode.succeeded) return false;
  outcomeOfAttempt(trace, span);
  return new Set(knownOutcomes(trace).get(span)).size > 1;
}

function outcomeOfItem(trace: Trace, span: SpanIndex, cause: Cause, item: number): ActivityOutcome {
  const { received, send } = cause;
  const recorded = itemOutcomesOf(trace).get(`${span} ${item}`) ?? activityOutcomes[trace.spans.outcome[span]];
  if (recorded === 'succeeded') return received.handoff === 'poolTask' && send?.settled?.failure ? 'failed' : recorded;
  if (recorded === 'unfinished' || recorded === 'skipped') return recorded;
  if (isDeliveredAgain(trace, cause)) return 'retried';
  if (recorded !== 'retried') return recorded;
  const maxAttempts = send?.fact.maxAttempts ?? 0;
  return maxAttempts > 0 && received.attempt >= maxAttempts ? 'failed' : recorded;
}

const knownOutcomes = oncePerTrace(() => new Map<SpanIndex, readonly ActivityOutcome[]>());

const itemOutcomesOf = oncePerTrace(
  (trace) => new Map(observationsOf(trace, 'batchItemEnded').map((fact) => [`${spanOfFact(trace, fact)} ${fact.item}`, fact.outcome])),
);

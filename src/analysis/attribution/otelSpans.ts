// Answers where the spans of the program's own OpenTelemetry belong: below their parents, and to the activity whose code has started them.

import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { spanOfFact } from '../activities/taskActivities.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { ownerAt } from './owners.ts';

/** −1 if it has none, or that span has no record. */
export function parentOfOtelSpan(trace: Trace, span: SpanIndex): SpanIndex {
  return startsOf(trace).get(span)?.parent ?? -1;
}

/** All that were started for a request, job or test, in the order of their starts. With −1, those without an owner. */
export function otelSpansOf(trace: Trace, owner: SpanIndex): readonly SpanIndex[] {
  return byOwner(trace).get(owner) ?? [];
}

const startsOf = oncePerTrace((trace) => {
  const starts = observationsOf(trace, 'otelSpanStarted').map((fact) => {
    const parent = spanOfFact(trace, { task: fact.task, activity: fact.parent });
    return [spanOfFact(trace, fact), { parent, owner: ownerAt(trace, fact.task, fact.timeNs)?.span ?? -1 }] as const;
  });
  return new Map(starts.filter(([span]) => span >= 0));
});

const byOwner = oncePerTrace((trace) => Map.groupBy(startsOf(trace).keys(), (span) => startsOf(trace).get(span)!.owner));

// Selects observations by kind.

import type { Observation, ObservationKind } from '../model/facts/observations.ts';
import type { TaskIndex, ThreadIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { oncePerTrace } from './oncePerTrace.ts';

const positionsByKind = oncePerTrace(({ observations }) => Map.groupBy(observations.keys(), (at) => observations[at].kind));

/** Those of one thread are in order of time. The first call takes O(observations), and later ones depend only on their result. */
export function observationsOf<Kind extends ObservationKind>(trace: Trace, ...kinds: readonly Kind[]): readonly Observation<Kind>[] {
  const positions = [...new Set(kinds)].flatMap((kind) => positionsByKind(trace).get(kind) ?? []);
  if (kinds.length > 1) positions.sort((a, b) => a - b);
  return positions.map((at) => trace.observations[at] as Observation<Kind>);
}

export function byThread<Each extends Pick<Observation, 'task'>>(
  { tasks }: Trace,
  observations: readonly Each[],
): ReadonlyMap<ThreadIndex, readonly Each[]> {
  return Map.groupBy(observations, ({ task }) => tasks.thread[task]);
}

/** By call: its `return` of a promise or a thenable. Only the first calls of a run have one. */
export const returnsOf: (trace: Trace) => ReadonlyMap<TaskIndex, Observation<'thenableReturned'>> = oncePerTrace(
  (trace) => new Map(observationsOf(trace, 'thenableReturned').map((fact) => [fact.task, fact])),
);

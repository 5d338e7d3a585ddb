// Selects observations by kind.

import type { Observation, ObservationKind } from '../model/facts/observations.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';

/** Those of one thread are in order of time. O(observations). */
export function observationsOf<Kind extends ObservationKind>(
  { observations }: Trace,
  ...kinds: readonly Kind[]
): readonly Observation<Kind>[] {
  const wanted: ReadonlySet<string> = new Set(kinds);
  return observations.filter(({ kind }) => wanted.has(kind)) as Observation<Kind>[];
}

export function byThread<Each extends Pick<Observation, 'task'>>(
  { tasks }: Trace,
  observations: readonly Each[],
): ReadonlyMap<ThreadIndex, readonly Each[]> {
  return Map.groupBy(observations, ({ task }) => tasks.thread[task]);
}

// Finds the obstacles that lasted until the end of the run, or until their victim gave up.

import type { Observation, ObstacleKind } from '../../model/facts/observations.ts';
import { obstacleKinds } from '../../model/facts/observations.ts';
import type { SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { idleTime } from '../awaits/idleTime.ts';
import { threadHas } from '../coverage.ts';
import { isProvokedByTest } from '../findings/provoked.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { reachesEnd, seenUntil } from '../traceEnd.ts';
import { isOverdue } from './overdue.ts';

/** The oldest of the obstacles of one kind, thread and site. */
export interface Obstacle {
  readonly kind: ObstacleKind;
  readonly thread: ThreadIndex;
  readonly source: SourceIndex;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  readonly count: number;
}

type ObstacleRows = readonly [start: Observation<ObstacleKind>, end?: Observation<'obstacleCleared'>];

/** Less than a second, which is a common timeout. */
const minPatienceNs = 8e8;
/** Each takes a pass over the tasks. */
const maxObstacles = 20;

/** The rows of those that were not cleared, or only when their victim gave up. */
export const openObstacles: (trace: Trace) => readonly ObstacleRows[] = oncePerTrace((trace) => {
  const { tasks } = trace;
  const last = new Map<number, ObstacleRows>();
  for (const row of observationsOf(trace, 'obstacleCleared', ...obstacleKinds)) {
    const key = tasks.thread[row.task] * 2 ** 32 + row.obstacle;
    if (row.kind !== 'obstacleCleared') last.set(key, [row]);
    else if (row.isAbandoned && last.has(key)) last.set(key, [last.get(key)![0], row]);
    else last.delete(key);
  }
  return [...last.values()];
});

/** Empty for an earlier part of a run. O(observations). */
export const lastingObstacles: (trace: Trace) => readonly Obstacle[] = oncePerTrace((trace) => {
  const lasting = openObstacles(trace).flatMap((rows) => obstacleOf(trace, rows) ?? []);
  const groups = Map.groupBy(lasting, ({ kind, thread, source }) => `${kind} ${thread} ${source}`);
  return Array.from(groups.values(), (alike) => ({ ...alike[0], count: alike.length })).slice(0, maxObstacles);
});

function obstacleOf(trace: Trace, [{ kind, source, task, timeNs: fromNs }, end]: ObstacleRows): Obstacle | null {
  const thread = trace.tasks.thread[task];

  if (source === 0 || !reachesEnd(trace, thread) || !threadHas(trace, thread, 'all records') || isProvokedByTest(trace, thread, fromNs))
    return null;
  const toNs = end === undefined ? seenUntil(trace, thread) : end.timeNs;
  const isLong = end === undefined ? isOverdue(trace, thread, fromNs) : idleTime(trace, thread, fromNs, toNs) >= minPatienceNs;
  return isLong ? { kind, thread, source, fromNs, toNs, count: 1 } : null;
}

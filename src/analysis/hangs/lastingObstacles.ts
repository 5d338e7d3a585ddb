// Finds the obstacles that lasted until the end of the run, or until their victim gave up.

import type { ObservationIndex, SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { observationKinds } from '../../model/kinds/observationKinds.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { idleTime } from '../awaits/idleTime.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { isProvokedByTest } from '../findings/provoked.ts';
import { reachesEnd, seenUntil } from '../traceEnd.ts';
import { isOverdue } from './overdue.ts';

const kinds = [
  'unreadOutput',
  'openInput',
  'unreadResponse',
  'pausedResponse',
  'unfinishedWrite',
  'unreadTransform',
  'unansweredRequest',
] as const;

export type ObstacleKind = (typeof kinds)[number];

/** The oldest of the obstacles of one kind, thread and site. */
export interface Obstacle {
  readonly kind: ObstacleKind;
  readonly thread: ThreadIndex;
  readonly source: SourceIndex;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  readonly count: number;
}

type ObstacleRows = readonly [start: ObservationIndex, end?: ObservationIndex];

/** Less than a second, which is a common timeout. */
const minPatienceNs = 8e8;
/** Each takes a pass over the tasks. */
const maxObstacles = 20;

/** The rows of those that were not cleared, or only when their victim gave up. */
export const openObstacles: (trace: Trace) => readonly ObstacleRows[] = oncePerTrace((trace) => {
  const { observations, tasks } = trace;
  const last = new Map<number, ObstacleRows>();
  for (const row of observationsOf(trace, 'obstacleCleared', ...kinds)) {
    const key = tasks.thread[observations.task[row]] * 2 ** 32 + observations.object[row];
    if (observationKinds[observations.kind[row]] !== 'obstacleCleared') last.set(key, [row]);
    else if (observations.value[row] === 1 && last.has(key)) last.set(key, [last.get(key)![0], row]);
    else last.delete(key);
  }
  return [...last.values()];
});

/** Empty for an earlier part of a run. O(observations). */
export const lastingObstacles: (trace: Trace) => readonly Obstacle[] = oncePerTrace((trace) => {
  if (!reachesEnd(trace.header)) return [];
  const lasting = openObstacles(trace).flatMap(([start, end]) => obstacleOf(trace, start, end) ?? []);
  const groups = Map.groupBy(lasting, ({ kind, thread, source }) => `${kind} ${thread} ${source}`);
  return Array.from(groups.values(), (alike) => ({ ...alike[0], count: alike.length })).slice(0, maxObstacles);
});

function obstacleOf(trace: Trace, start: ObservationIndex, end: ObservationIndex | undefined): Obstacle | null {
  const { kind, source, task, timeNs } = trace.observations;
  const thread = trace.tasks.thread[task[start]];
  const fromNs = timeNs.at(start);
  if (source[start] === 0 || trace.promises.hasGaps[thread] || isProvokedByTest(trace, fromNs)) return null;
  const toNs = end === undefined ? seenUntil(trace, thread) : timeNs.at(end);
  const isLong = end === undefined ? isOverdue(trace, thread, fromNs) : idleTime(trace, thread, fromNs, toNs) >= minPatienceNs;
  return isLong ? { kind: observationKinds[kind[start]] as ObstacleKind, thread, source: source[start], fromNs, toNs, count: 1 } : null;
}

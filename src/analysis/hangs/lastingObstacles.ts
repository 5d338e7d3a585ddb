// Finds the obstacles that lasted until the end of the run, or until their victim gave up.

import type { ObstacleKind } from '../../model/facts/observations.ts';
import type { SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { timeByState } from '../account/threadStates.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { threadHas } from '../coverage.ts';
import { isWithinLimit } from '../cutSearches.ts';
import { isProvokedByTest } from '../findings/provoked.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Blocked, blockedThingsOf, listenerOfUnreadPart } from '../things/blockedThings.ts';
import { reachesEnd, seenUntil } from '../traceEnd.ts';
import { isOverdue } from '../waitGraph/overdue.ts';
import { closingLineOf } from './closingLine.ts';

/** The oldest of the obstacles of one kind, thread and site. */
export interface Obstacle {
  /**
   * `unreadPart`: a write is stuck, because nothing reads a stream that its stream has emitted. The site is the listener.
   * `leftRequest`: the client of a request without a response has closed its connection.
   */
  readonly kind: ObstacleKind | 'unreadPart' | 'leftRequest';
  readonly thread: ThreadIndex;
  readonly source: SourceIndex;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  readonly count: number;
  readonly requestNs?: Nanoseconds;
}

/** Less than a second, which is a common timeout. */
const minPatienceNs = 8e8;
/** Each takes a pass over the tasks. */
const maxObstacles = 20;

/** Empty for an earlier part of a run. O(observations). */
export const lastingObstacles: (trace: Trace) => readonly Obstacle[] = oncePerTrace((trace) => {
  const groups = new Map<string, Obstacle & { count: number }>();
  for (const blocked of blockedThingsOf(trace)) {
    const obstacle = obstacleOf(trace, blocked);
    if (obstacle === null) continue;
    const key = `${obstacle.kind} ${obstacle.thread} ${obstacle.source}`;
    const known = groups.get(key);
    if (known !== undefined) known.count++;
    else if (isWithinLimit(trace, groups.size, maxObstacles, 'blocked streams and requests')) groups.set(key, { ...obstacle });
  }
  return [...groups.values()];
});

function obstacleOf(trace: Trace, blocked: Blocked): Obstacle | null {
  const { kind, thread, source, fromNs, abandonedNs, requestNs } = blocked;
  if (source === 0 || !reachesEnd(trace, thread) || !threadHas(trace, thread, 'all records') || isProvokedByTest(trace, thread, fromNs))
    return null;
  const toNs = abandonedNs ?? seenUntil(trace, thread);
  const isLong = abandonedNs === null ? isOverdue(trace, thread, fromNs) : timeByState(trace, thread, fromNs, toNs).idle >= minPatienceNs;
  if (!isLong) return null;
  if (hasClientLeft(trace, blocked)) return { kind: 'leftRequest', thread, source, fromNs, toNs, count: 1, requestNs };
  const listener = kind === 'stuckWrite' ? listenerOfUnreadPart(trace, blocked, toNs) : 0;
  return { kind: listener === 0 ? kind : 'unreadPart', thread, source: listener || source, fromNs, toNs, count: 1, requestNs };
}

/** The server can also have closed the connection. */
function hasClientLeft(trace: Trace, { thread, abandonedNs, requestNs }: Blocked): boolean {
  if (abandonedNs === null || requestNs === 0) return false;
  const request = activitiesOf(trace)[thread].find((span) => trace.spans.startNs.at(span) >= requestNs);
  return request !== undefined && closingLineOf(trace, request) === null;
}

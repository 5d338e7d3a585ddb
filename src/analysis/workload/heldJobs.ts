// Finds the times in which a worker of a pool holds a job: from the job's arrival until the last reply that the job has led to.

import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { unionWithin } from '../../model/trace/unionWithin.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { sendBehind } from '../attribution/remoteOwners.ts';
import { oncePerMatching } from '../oncePerTrace.ts';
import { poolMessagesOf } from './pools.ts';

/** By worker, in order of time and without overlaps. A job without a reply has no range. O(messages × log messages). */
export const heldJobsOf: (trace: Trace) => ReadonlyMap<ThreadIndex, readonly TimeRange[]> = oncePerMatching((trace) => {
  const { events } = trace;
  const messages = poolMessagesOf(trace);
  const arrivals = new Map<EventIndex, EventIndex>(messages.filter(({ isJob }) => isJob).map(({ send, receive }) => [send, receive]));
  const lastRepliesNs = new Map<EventIndex, Nanoseconds>();
  for (const { isJob, send, worker } of messages) {
    if (isJob) continue;
    const timeNs = events.timeNs.at(send);
    const arrival = arrivals.get(sendBehind(trace, events.task[send], timeNs));
    if (arrival !== undefined && threadOfEvent(trace, arrival) === worker)
      lastRepliesNs.set(arrival, Math.max(timeNs, lastRepliesNs.get(arrival) ?? 0));
  }

  const byWorker = Map.groupBy(lastRepliesNs, ([arrival]) => threadOfEvent(trace, arrival));
  const rangeOf = ([arrival, toNs]: readonly [EventIndex, Nanoseconds]): TimeRange => ({ fromNs: events.timeNs.at(arrival), toNs });
  return new Map(Array.from(byWorker, ([worker, jobs]) => [worker, unionWithin(jobs.map(rangeOf), { fromNs: 0, toNs: Infinity })]));
});

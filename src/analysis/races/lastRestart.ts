// Lets a finding with one example show that of the last restart, so that a race which an edit has not fixed stays a current finding.

import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Found } from '../findings/rule.ts';
import { familyName } from '../threadNames.ts';

/** The items that no other one follows in a later restart. */
export function ofLastRestart<Item>(trace: Trace, items: readonly Item[], taskOf: (item: Item) => TaskIndex): readonly Item[] {
  const startOf = (task: TaskIndex): number => trace.threads[trace.tasks.thread[task]].startNs;
  const latest = items.map(taskOf).reduce((one, other) => (startOf(other) > startOf(one) ? other : one));
  return items.filter((item) => !isOfLaterRestart(trace, latest, { evidence: [{ kind: 'task', index: taskOf(item) }] }));
}

/** Whether a task belongs to a later restart than the evidence, which must be tasks. */
export function isOfLaterRestart(trace: Trace, task: TaskIndex, { evidence }: Pick<Found, 'evidence'>): boolean {
  const { tasks, threads, events } = trace;
  const thread = tasks.thread[task];
  const earlier = tasks.thread[evidence[0].index];
  const lastEvents = threads[earlier]?.eventRanges.at(-1);
  if (thread === earlier || threads[thread] === undefined || lastEvents === undefined) return false;
  // The end of a process that its watcher has killed is not recorded.
  return events.timeNs.at(lastEvents.end - 1) <= threads[thread].startNs && familyName(trace, thread) === familyName(trace, earlier);
}

// Provides the activity for derived counters from threads that were replayed for their totals.

import { isPoolWork } from '../../model/kinds/resourceKinds.ts';
import type { Activity } from '../counters/derivedCounters.ts';
import type { ThreadTotals } from './threadTotals.ts';

export function activityOf(threads: readonly ThreadTotals[], durationNs: number): Activity {
  return {
    durationNs,
    eachRequest(visit) {
      for (const [thread, { replay, tasks, removed }] of threads.entries()) {
        const groups = replay.state.groups.list;
        for (let task = 0; task < tasks.length; task++) {
          if (!isPoolWork(groups[tasks.group[task]].resource)) continue;
          visit(thread, tasks.createdNs[task], tasks.endOfRequest(task));
        }
        for (let at = 0; at < removed.requests.length; at += 2) visit(thread, removed.requests[at], removed.requests[at + 1]);
      }
    },
    eachWait(visit) {
      for (const [thread, { waits }] of threads.entries()) {
        for (let at = 0; at < waits.delays.length; at += 2) visit(thread, waits.delays[at], waits.delays[at + 1]);
      }
    },
  };
}

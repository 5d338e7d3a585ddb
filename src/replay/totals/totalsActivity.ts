// Provides the activity for derived counters from threads that were replayed for their totals.

import { type Activity, isRequest } from '../counters/derivedCounters.ts';
import type { ThreadTotals } from './threadTotals.ts';

export function activityOf(threads: readonly ThreadTotals[], durationNs: number): Activity {
  return {
    durationNs,
    eachRequest(visit) {
      for (const [thread, { replay, tasks, removed }] of threads.entries()) {
        const { groups, texts } = replay.state;
        const names = groups.list.map(({ name }) => texts.strings[name]);
        for (let task = 0; task < tasks.length; task++) {
          if (!isRequest(tasks.kind[task], names[tasks.group[task]])) continue;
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

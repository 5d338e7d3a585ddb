// Orders the sections of each Web Lock.
//
//     exclusive   [ w1 ]                 [ w2 ]      r1 and r2 follow w1, and are concurrent with each other. w2 follows all three.
//     shared             [ r1    ]                   If w2 was requested before r2 ended, r2 has handed the lock over.
//     shared                [ r2      ]              If w2 steals the lock from r2, it follows only the start of r2.

import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { WebLockRequest } from '../../model/trace/webLocks.ts';
import type { EventRows } from '../rows/eventRows.ts';

/** Sets the causes of grants, and calls `handOver` for those from another thread. @returns `Trace.lockOrder`. O(requests). */
export function orderWebLocks(
  locks: readonly (readonly WebLockRequest[])[],
  threads: Trace['threads'],
  events: EventRows,
  handOver: (release: number, acquire: number) => void,
): ReadonlyMap<number, readonly number[]> {
  const order = new Map<number, readonly number[]>();
  const follow = ({ thread, webLockRequested, webLockGranted }: WebLockRequest, earlier: readonly WebLockRequest[]): void => {
    const { event, timeNs } = webLockGranted!;
    const ends = earlier.map((section) => {
      // Node.js releases the locks of a thread that ends.
      const end = section.webLockReleased?.event ?? eventAt(threads[section.thread], threads[section.thread].eventCount);
      const hasEnded = (section.webLockReleased !== undefined && !webLockRequested?.steals) || events.timeNs[end] < timeNs;
      return { section, end: hasEnded ? end : section.webLockGranted!.event };
    });
    const foreign = ends.filter(({ section }) => section.thread !== thread).map(({ end }) => end);
    if (foreign.length > 0) order.set(event, foreign);
    const last = ends.sort((a, b) => events.timeNs[a.end] - events.timeNs[b.end]).at(-1);
    const endNs = events.timeNs[last?.end ?? -1];
    if (last === undefined || endNs > timeNs || endNs < (webLockRequested?.timeNs ?? timeNs)) return;
    if (last.section.thread !== thread && last.end === last.section.webLockReleased?.event) handOver(last.end, event);
    else events.link(event, last.end);
  };
  for (const requests of locks) {
    let writer: readonly WebLockRequest[] = [];
    const readers: WebLockRequest[] = [];
    for (const request of requests.filter(({ webLockGranted }) => webLockGranted !== undefined)) {
      const { isShared } = request.webLockGranted!;
      follow(request, isShared ? writer : writer.concat(readers.splice(0)));
      if (isShared) readers.push(request);
      else writer = [request];
    }
  }
  return order;
}

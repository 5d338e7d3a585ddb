// Turns the observations of `navigator.locks` into events, and gives each request that had to wait a task.

import { eventCode, outcomeCode, reasonCode, taskCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { ThreadTasks } from '../thread/threadTasks.ts';

/** Returns the observation with its event, or with the task that holds the lock. Those of other kinds stay as they are. */
export function replayWebLock(thread: ThreadTasks, row: Observation): Observation {
  const site = row.source;
  const { events, promises, stack, tasks, nowNs } = thread;
  if (row.kind === 'webLockGranted') return { ...row, event: grant(thread, row, site) };
  if (row.kind !== 'webLockReturned' && row.kind !== 'webLockReleased') return row;
  const owner = promises.has(row.promise) ? promises.owner[row.promise] : -1;
  const task = tasks.kind[owner] === taskCode['async function'] ? owner : row.task;
  if (row.kind === 'webLockReleased') {
    const settled = promises.has(row.promise) ? promises.settleEvent[row.promise] : -1;
    return { ...row, event: events.add(nowNs, eventCode.release, task, site, settled) };
  }
  if (row.wasQueued && tasks.group[stack.task] === groupOfRequest(thread, site)) thread.finish(thread.pop()!.task, outcomeCode.finished);
  return { ...row, task };
}

function groupOfRequest({ groups }: ThreadTasks, site: number): number {
  return groups.groupOf(taskCode.io, 'locks.request()', site);
}

/** Node.js calls the callback without an async resource, so no other record says who has requested it. */
function grant(thread: ThreadTasks, { promise }: Observation<'webLockGranted'>, site: number): number {
  const { events, promises, stack, nowNs } = thread;
  if (!promises.has(promise)) return events.add(nowNs, eventCode.acquire, stack.task, site, -1);
  const task = thread.createLate(taskCode.io, groupOfRequest(thread, site), promises.creator[promise], promises.createdNs[promise]);
  const event = events.add(nowNs, eventCode.acquire, task, site, -1, thread.texts.intern('Web Lock'));
  thread.readyBy(thread.openWait(task, promises.createdNs[promise], reasonCode.start, site), event, nowNs);
  thread.wake(task);
  return event;
}

// Reconstructs who requested, held and released each lock of `navigator.locks`.

import { processLaneOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { groupWebLocks, type WebLockRequest } from '../../model/trace/webLocks.ts';
import { threadHas } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Lock, type LockUse, never } from './lock.ts';

/** Without the requests of threads in which a release may be missing. */
export const webLocksOf: (trace: Trace) => readonly Lock[] = oncePerTrace((trace) =>
  groupWebLocks(trace, (thread) => processLaneOf(trace, thread))
    .map((requests) => requests.filter(({ thread, webLockRequested }) => webLockRequested && threadHas(trace, thread, 'no gaps')))
    .filter((requests) => requests.length > 0)
    .map((requests) => createLock(trace, requests)),
);

function createLock(trace: Trace, requests: readonly WebLockRequest[]): Lock {
  const isMutex = !requests.some(
    ({ webLockRequested: asked, webLockGranted }) => asked!.mayGiveUp || asked!.steals || webLockGranted?.isShared,
  );
  const lock: Lock = { thread: requests[0].thread, uses: [], isMutex };
  const holds: LockUse[] = [];
  let wasShared = false;
  for (const request of requests) {
    const use = createUse(trace, lock, request);
    const isShared = request.webLockGranted?.isShared === true;
    // A grant ends the holds that conflict with it: the lock was stolen from them, or their thread has ended.
    if (!isShared || !wasShared) for (const hold of holds.splice(0)) hold.releasedNs = Math.min(hold.releasedNs, use.grantedNs);
    wasShared = isShared;
    holds.push(use);
    lock.uses.push(use);
  }
  lock.uses.sort((a, b) => a.requestedNs - b.requestedNs);
  return lock;
}

function createUse({ events, tasks }: Trace, lock: Lock, request: WebLockRequest): LockUse {
  const { webLockRequested: asked, webLockGranted: granted, webLockReturned: returned } = request;
  const holder = returned !== undefined && returned.task !== events.task[granted?.event ?? -1] ? returned.task : -1;
  return {
    kind: 'job',
    lock,
    source: asked!.source || (tasks.source[holder] ?? tasks.source[asked!.task]),
    requester: asked!.task,
    holder,
    promise: request.webLockQueued?.promise ?? 0,
    result: returned?.promise ?? 0,
    mayGiveUp: asked!.mayGiveUp,
    requestedNs: asked!.timeNs,
    grantedNs: granted?.timeNs ?? never,
    releasedNs: request.webLockReleased?.timeNs ?? never,
  };
}

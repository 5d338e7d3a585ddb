// Facts about a lock that follow from its uses.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { namesMutex, namesSharedLock } from '../../model/lockNames.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { openWaitOf, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { nameOfSource } from './describeWaits.ts';
import { type Lock, type LockUse, never } from './lock.ts';

export function holdersAt({ uses }: Lock, atNs: Nanoseconds): readonly LockUse[] {
  return uses.filter(({ grantedNs, releasedNs }) => grantedNs <= atNs && atNs < releasedNs);
}

/** The largest number of simultaneous holders. O(uses log uses). */
export function peakHolders({ uses }: Lock): number {
  const grants = Float64Array.from(uses, ({ grantedNs }) => grantedNs).sort();
  const releases = Float64Array.from(uses, ({ releasedNs }) => releasedNs).sort();
  let peak = 0;
  for (let granted = 0, released = 0; grants[granted] < never; granted++) {
    while (releases[released] <= grants[granted]) released++;
    peak = Math.max(peak, granted + 1 - released);
  }
  return peak;
}

/** Its name says so, and it never had two holders. */
export function isMutex(trace: Trace, lock: Lock): boolean {
  const calls = Array.from(new Set(lock.uses.map(({ source }) => source)), (source) => nameOfSource(trace, source));
  return calls.every((call) => namesMutex(call) || (call.endsWith('acquire()') && !namesSharedLock(call))) && peakHolders(lock) <= 1;
}

/** Whether the holder has ended without a release. */
export function isLeaked(trace: Trace, { kind, holder, releasedNs }: LockUse): boolean {
  return kind === 'direct' && holder >= 0 && releasedNs === never && trace.tasks.settleEvent[holder] >= 0 && openWaitOf(trace, holder) < 0;
}

/** The wait of the `await` that follows a request; −1 if there is none. */
export function waitOfRequest(trace: Trace, { requester, requestedNs }: LockUse): WaitIndex {
  const own = waitsOf(trace, requester);
  return own[countBefore(own.length, (at) => trace.waits.endNs.at(own[at]) <= requestedNs)] ?? -1;
}

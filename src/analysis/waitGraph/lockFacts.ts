// Facts about a lock that follow from its uses.

import type { ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { nameOfSource } from '../../model/trace/sourceLocation.ts';
import { openWaitOf, waitAt } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { hasWord } from '../../model/words.ts';
import { type Lock, type LockUse, never } from './lock.ts';

export function threadOfUse({ tasks }: Trace, { requester }: LockUse): ThreadIndex {
  return tasks.thread[requester];
}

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

/** It never had two holders, and made a call wait or is named like a mutex. One that is named like a pool or a queue is none. */
export function isMutex(trace: Trace, lock: Lock): boolean {
  if (lock.isMutex !== undefined) return lock.isMutex;
  const calls = [...new Set(lock.uses.map(({ source }) => source))];
  if (calls.some((call) => hasWord(nameOfSource(trace, call), 'sharedLock')) || peakHolders(lock) > 1) return false;
  const hasWaited = ({ requestedNs, grantedNs }: LockUse, at: number): boolean =>
    at > 0 && grantedNs < never && requestedNs < lock.uses[at - 1].releasedNs && lock.uses[at - 1].grantedNs < lock.uses[at - 1].releasedNs;
  const isNamed = calls.every((call) => hasWord(nameOfSource(trace, call), 'mutex') || trace.sources.facts[call].lockMethod === 'acquire');
  return isNamed || lock.uses.some(hasWaited);
}

/** Whether the holder has ended without a release. */
export function isLeaked(trace: Trace, { kind, holder, releasedNs }: LockUse): boolean {
  return kind === 'direct' && holder >= 0 && releasedNs === never && trace.tasks.settleEvent[holder] >= 0 && openWaitOf(trace, holder) < 0;
}

/** The wait of the `await` that follows a request; −1 if there is none. */
export function waitOfRequest(trace: Trace, { requester, requestedNs }: LockUse): WaitIndex {
  return waitAt(trace, requester, requestedNs);
}

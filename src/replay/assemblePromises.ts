// Collects the facts about promises from all threads.

import type { IgnoredPromise, PromiseFacts } from '../model/promiseFacts.ts';
import type { ThreadPart } from './assembleMetadata.ts';
import { findBacklogs } from './backlogs.ts';

/** O(promises). */
export function assemblePromises(parts: readonly ThreadPart[]): PromiseFacts {
  // In a gap, any promise may have been awaited or settled.
  const hasGaps = parts.map(({ replay }) => replay.gaps.hasAny);
  const whole = parts.filter((_, thread) => !hasGaps[thread]);
  return { hasGaps, ignored: whole.flatMap(ignoredPromises), backlogs: whole.flatMap(findBacklogs) };
}

/** A promise that another task has created is shared, as in a cache. */
function ignoredPromises({ replay }: ThreadPart): IgnoredPromise[] {
  const { promises } = replay.state;
  return replay.ignoredCalls
    .filter(
      ({ promise, caller }) =>
        caller >= 0 && promises.has(promise) && promises.observers[promise] === 0 && promises.creator[promise] === caller,
    )
    .map(({ promise, ...call }) => ({
      ...call,
      task: promises.owner[promise],
      settledNs: promises.settleEvent[promise] < 0 ? Number.NaN : promises.settledNs[promise],
    }));
}

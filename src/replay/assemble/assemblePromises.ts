// Collects the facts about promises from all threads.

import { type IgnoredPromise, isReturnedCall, type PromiseFacts } from '../../model/trace/promiseFacts.ts';
import type { ThreadPart } from './assembleMetadata.ts';
import { findBacklogs } from './backlogs.ts';

const maxAlternatives = 16;

/** O(promises). */
export function assemblePromises(parts: readonly ThreadPart[]): PromiseFacts {
  // In a gap and at level `watch`, any promise may have been awaited or settled.
  const whole = parts.filter(({ replay }) => !replay.gaps.hasAny && replay.levels.level === 'full');
  return { ignored: whole.flatMap(ignoredPromises), backlogs: whole.flatMap(findBacklogs) };
}

/** A promise that another task has created is shared, as in a cache. */
function ignoredPromises({ replay }: ThreadPart): IgnoredPromise[] {
  const { promises, texts } = replay.state;
  return replay.ignoredCalls.flatMap(({ promise: first, alternatives, ...call }) => {
    const isReturned = isReturnedCall(texts.sites[call.source]?.use);
    for (let promise = first; promise <= first + Math.min(alternatives, maxAlternatives) && promises.has(promise); promise++) {
      if (call.caller < 0 || promises.creator[promise] !== call.caller || (promises.observers[promise] > 0 && !isReturned)) continue;
      const settledNs = promises.settleEvent[promise] < 0 ? Number.NaN : promises.settledNs[promise];
      return [{ ...call, task: promises.owner[promise], settledNs }];
    }
    return [];
  });
}

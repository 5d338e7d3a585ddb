// Finds a lock that the failing call had requested in vain, and the call that held it.

import { translatableText } from '../../model/texts/translatableText.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { describeCaller, nounOf } from '../shared/describeUses.ts';
import { resourcesOf } from '../shared/resources.ts';
import { type Fact, factOfUses } from './fact.ts';
import { type Failure, hasExplainedHang, isOwnUse } from './failures.ts';

export function findHeldLocks(trace: Trace, failure: Failure): readonly Fact[] {
  if (hasExplainedHang(trace)) return [];
  const atNs = failure.endNs;
  return resourcesOf(trace).flatMap((lock) => {
    if (lock.kind !== 'lock') return [];
    const request = lock.uses.find((use) => use.startNs <= atNs && use.endNs > atNs && isOwnUse(trace, failure, use));
    const holder = request && lock.uses.find((use) => use.endNs <= atNs && use.releasedNs! > atNs);
    if (request === undefined || holder === undefined) return [];
    const message = translatableText(
      '{0} did not get {1}, which {2} had held for {3}.',
      describeCaller(trace, request, holder),
      nounOf(lock),
      describeCaller(trace, holder, request),
      { ns: atNs - holder.endNs },
    );
    return factOfUses(trace, message, holder, [holder, request]) ?? [];
  });
}

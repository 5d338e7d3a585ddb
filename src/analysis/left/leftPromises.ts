// The promises of the user that no call waits for: those that a library waits for in vain, and those that have outlived their request.

import { activityCode, spanCode } from '../../model/codes.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import { isReturnedCall } from '../../model/trace/promiseFacts.ts';
import { factsAt, nameOfSource, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { isUserCall } from '../../model/userCode.ts';
import { ownerAt } from '../attribution/owners.ts';
import { groupByLine, type Left, type Moment } from './left.ts';

export function leftPromises(moment: Moment): readonly Left[] {
  return [...outlivedRequests(moment), ...unsettledPromises(moment)];
}

/** A handler may leave work behind on purpose, so this is not unusual. O(ignored promises). */
function outlivedRequests({ trace, timeOf }: Moment): readonly Left[] {
  const { spans, strings, promises } = trace;
  const late = promises.ignored.flatMap(({ source, caller, task, returnedNs, settledNs }) => {
    // A call of Node.js, such as `pipeline`, can be what answers the request.
    const owner =
      task < 0 || !isUserCall(trace, task) || isReturnedCall(factsAt(trace, source).use) ? null : ownerAt(trace, caller, returnedNs);
    if (owner?.basis !== 'recorded' || spans.kind[owner.span] !== spanCode.request) return [];
    const endNs = spans.outcome[owner.span] === activityCode.unfinished ? Number.NaN : spans.endNs.at(owner.span);
    const isLate = returnedNs < endNs && endNs <= timeOf(spans.thread[owner.span]) && !(settledNs <= endNs);
    return isLate ? [{ source, request: owner.span }] : [];
  });
  return groupByLine(late, ({ source }) => sourceLocation(trace, source)).map(([location, { 0: first, length: count }]) => ({
    kind: 'dropped-promise',
    count,
    message: translatableText(
      'Nothing waited for this call of {0}, and {1} got its response before the call finished.',
      nameOfSource(trace, first.source),
      strings[spans.name[first.request]],
    ),
    location,
    related: [],
    evidence: { kind: 'span', index: first.request },
    isUnusual: false,
  }));
}

/**
 * Only in a thread that has run out of work while its code waited for a promise of a library. Otherwise the library has given up, as after a
 * timeout. A promise that the user's own code waits for has the entry or the finding of that wait.
 */
function unsettledPromises({ trace, atNs }: Moment): readonly Left[] {
  const { pendingPromises, promises, tasks, threads } = trace;
  if (atNs !== Number.POSITIVE_INFINITY || promises.unsettled.length === 0) return [];
  const awaited = new Set(pendingPromises.source);
  const { needsEnd, hasLostRace } = pendingPromises;
  const isOfLibrary = (row: number): boolean =>
    pendingPromises.source[row] === 0 && needsEnd[row] === (needsEnd[row - 1] ?? 0) && hasLostRace[row] === 0;
  const heldUp = new Set(Array.from(pendingPromises.thread).filter((thread, row) => threads[thread].isFinished && isOfLibrary(row)));
  const found = promises.unsettled.filter(({ source, creator }) => heldUp.has(tasks.thread[creator]) && !awaited.has(source));
  return groupByLine(found, ({ source }) => sourceLocation(trace, source)).map(([location, { 0: first, length: count }]) => ({
    kind: 'wait',
    count,
    message:
      count === 1
        ? translatableText('A promise that was created here never settled, and something still waits for it.')
        : translatableText('{0} promises that were created here never settled, and something still waits for them.', { count }),
    location,
    related: [],
    evidence: { kind: 'task', index: first.creator },
    isUnusual: true,
  }));
}

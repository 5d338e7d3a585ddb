// Rules out a slow line without a search for the critical path: threads that were always busy have waited for nothing slow.

import type { TimeRange } from '../../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../../model/trace/indexes.ts';
import { threadLife } from '../../../model/trace/threadLife.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { commandsOf, sentAt } from '../../attribution/commandFacts.ts';
import { busyTimeUntil } from '../../blocks/blocks.ts';
import { detailOf } from '../../coverage.ts';
import { thresholds } from './thresholds.ts';

/** For a wait that starts at this time: how long it, or its line, must take at least. It must not grow with the time. */
type MinLength = (startNs: Nanoseconds) => Nanoseconds;

/** The time of a thread is looked at in steps of this part of the shortest wait. */
const stepShare = 1 / 8;

/**
 * False only if `slowestLine` finds nothing on any path within the range. The longest wait of a slow line needs a command without a reply,
 * or a thread that was idle for half of it. O(commands + threads × log slices).
 */
export function mayHaveSlowLine(trace: Trace, range: TimeRange, minLineNs: MinLength): boolean {
  const minWaitNs: MinLength = (startNs) => minLineNs(startNs) * thresholds.minLongestPart.value;
  const mayHaveWaited = (thread: ThreadIndex): boolean =>
    detailOf(trace, thread, range.fromNs, range.toNs) !== 'full' || mayHaveIdled(trace, thread, range, minWaitNs);
  return trace.threads.some((_, thread) => mayHaveWaited(thread)) || hasSlowCommand(trace, range, minWaitNs);
}

function hasSlowCommand(trace: Trace, { fromNs, toNs }: TimeRange, minWaitNs: MinLength): boolean {
  return commandsOf(trace).some((command) => {
    const untilNs = Math.min(toNs, command.polledNs);
    return untilNs - Math.max(fromNs, sentAt(trace, command)) > minWaitNs(untilNs) / 2;
  });
}

function mayHaveIdled(trace: Trace, thread: ThreadIndex, range: TimeRange, minWaitNs: MinLength): boolean {
  const life = threadLife(trace, thread);
  if (life.toNs <= range.fromNs || life.fromNs >= range.toNs) return false;

  const times = stepsIn(range, minWaitNs);
  const freeUntilNs = times.map((atNs) => Math.min(life.toNs, Math.max(life.fromNs, atNs)) - busyTimeUntil(trace, thread, atNs));
  return times.some((startNs, start) => {
    const minNs = minWaitNs(startNs);
    // The wait can be shorter than these steps by one at each end.
    const minFreeNs = (ns: Nanoseconds): Nanoseconds => ns / 2 - minNs * stepShare;
    if (freeUntilNs.at(-1)! - freeUntilNs[start] <= minFreeNs(minNs)) return false;
    return times.some((endNs, end) => endNs - startNs >= minNs && freeUntilNs[end] - freeUntilNs[start] > minFreeNs(endNs - startNs));
  });
}

/** They cover the range. */
function stepsIn({ fromNs, toNs }: TimeRange, minWaitNs: MinLength): readonly Nanoseconds[] {
  const times = [fromNs];
  for (let atNs = fromNs; atNs < toNs; times.push(atNs)) atNs += minWaitNs(atNs) * stepShare;
  return times;
}

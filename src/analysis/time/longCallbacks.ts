// Finds the synchronous callback of the user that a thread ran for most of a time range.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { nameOfSource, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { spansByThread } from '../spansByThread.ts';

const callbacksOf = spansByThread('callback');
/** A callback gives its name to a time range only if it has taken most of it. */
const minShare = 0.5;

export interface LongCallback {
  readonly name: string;
  readonly location: SourceLocation | null;
}

/** Of nested callbacks, the innermost. O(log spans + callbacks that start in the range). */
export function longCallbackIn(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): LongCallback | undefined {
  const { startNs, endNs, source } = trace.spans;
  const own = callbacksOf(trace)[thread];
  if (own.length === 0) return undefined;
  const sums = new Map<SourceIndex, Nanoseconds>();
  const first = Math.max(0, countBefore(own.length, (at) => startNs.at(own[at]) < fromNs) - 1);
  for (let at = first; at < own.length && startNs.at(own[at]) < toNs; at++) {
    const ns = Math.min(toNs, endNs.at(own[at])) - Math.max(fromNs, startNs.at(own[at]));
    if (ns > 0) sums.set(source[own[at]], (sums.get(source[own[at]]) ?? 0) + ns);
  }
  if (sums.size === 0) return undefined;
  const [found] = [...sums].filter(([, ns]) => ns > (toNs - fromNs) * minShare).sort((a, b) => a[1] - b[1]);
  return found && { name: nameOfSource(trace, found[0]), location: sourceLocation(trace, found[0]) };
}

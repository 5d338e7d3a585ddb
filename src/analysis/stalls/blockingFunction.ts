// Names synchronous user code, which has no task, from the stacks that were sampled during stalls.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { createFrameFinder, packageOfStall, shareOfOthers } from './stallFrames.ts';

/** The stall and the time range must be nearly the same, or the function would be named for other work too. */
const minShare = 0.8;
const frameFinderOf = oncePerTrace(createFrameFinder);

const stallsByThread = oncePerTrace(({ spans }) => {
  const stalls: SpanIndex[] = [];
  for (let span = 0; span < spans.count; span++) if (spanKinds[spans.kind[span]] === 'stall') stalls.push(span);
  stalls.sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b));
  return Map.groupBy(stalls, (span) => spans.thread[span]);
});

export interface Blocker {
  readonly name: string;
  readonly location: SourceLocation | null;
  readonly isPackage?: boolean;
}

/**
 * The package, or else the innermost named function, of a stall that is about the same as this time range. O(spans + observations), then
 * O(log stalls).
 * @param isAnyFrame - whether an anonymous function counts if no frame has a name
 */
export function blockingFunction(
  trace: Trace,
  thread: ThreadIndex,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
  isAnyFrame = false,
): Blocker | undefined {
  const { startNs, endNs } = trace.spans;
  const stalls = stallsByThread(trace).get(thread) ?? [];
  const stall = stalls[countBefore(stalls.length, (at) => startNs.at(stalls[at]) <= (fromNs + toNs) / 2) - 1];
  if (stall === undefined || toNs - fromNs < (endNs.at(stall) - startNs.at(stall)) * minShare) return undefined;
  const [start, library] = [startNs.at(stall), packageOfStall(trace, stall)];
  // A stall can leave out the time in which its thread slept or was paused. The time of its package includes that.
  const end = Math.max(endNs.at(stall), Math.min(toNs, start + (library?.ns ?? 0)));
  if (Math.min(toNs, end) - Math.max(fromNs, start) < Math.max(toNs - fromNs, end - start) * minShare) return undefined;
  const frames = frameFinderOf(trace)(stall);
  if (library !== undefined) return { name: library.name, location: frames[0]?.location ?? null, isPackage: true };
  return shareOfOthers(trace, stall) > 0 ? undefined : (frames.find(({ name }) => name !== '') ?? (isAnyFrame ? frames[0] : undefined));
}

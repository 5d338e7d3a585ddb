// The time in which a thread existed.

import type { TimeRange } from './excerpt.ts';
import type { ThreadIndex } from './indexes.ts';
import type { Trace } from './trace.ts';

/** Limited to the part of the run that is loaded. */
export function threadLife({ threads, header }: Trace, thread: ThreadIndex): TimeRange {
  const { startNs, endNs, replayedNs = header.durationNs } = threads[thread]!;
  const fromNs = Math.max(startNs, header.excerpt?.fromNs ?? 0);
  return { fromNs, toNs: Math.max(fromNs, endNs < replayedNs ? endNs : replayedNs) };
}

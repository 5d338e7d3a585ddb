// Says that the heap, or memory outside of it, has kept growing.

import { threadName } from '../analysis/threadNames.ts';
import { findMemoryGrowth } from '../analysis/time/memoryGrowth.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { formatBytes, formatDuration } from '../text/format.ts';
import { t } from '../text/translate.ts';

/** Is about the thread with the largest growth, unless one is given. Null if there is none. */
export function describeMemoryGrowth(trace: Trace, thread?: ThreadIndex): string | null {
  const growth = findMemoryGrowth(trace).find((each) => thread === undefined || each.thread === thread);
  if (growth === undefined) return null;
  if (growth.kind === 'heap')
    return t(
      'In {0}, the heap kept growing: from {1} to {2} in {3}. To see which lines have allocated it, run the program with node --heap-prof.',
      threadName(trace, growth.thread),
      formatBytes(growth.fromBytes),
      formatBytes(growth.toBytes),
      formatDuration(growth.ns),
    );
  return t(
    'In {0}, memory outside the heap, such as buffers, kept growing: by {1} in {2}.',
    threadName(trace, growth.thread),
    formatBytes(growth.toBytes - growth.fromBytes),
    formatDuration(growth.ns),
  );
}

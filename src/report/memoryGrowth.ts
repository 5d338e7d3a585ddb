// Says that the heap, or memory outside of it, has kept growing.

import { threadName } from '../analysis/threadNames.ts';
import { findMemoryGrowth } from '../analysis/time/memoryGrowth.ts';
import { findLargestCollection, findPile } from '../analysis/values/piledUp.ts';
import { valueLogOf } from '../analysis/values/valueLog.ts';
import type { Observation } from '../model/facts/observations.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import { shortLocation } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import { formatBytes, formatCount, formatDuration } from '../text/format.ts';
import { t } from '../text/translate.ts';

/** Is about the thread with the largest growth, unless one is given. Null if there is none. */
export function describeMemoryGrowth(trace: Trace, thread?: ThreadIndex): string | null {
  const pile = findPile(trace, thread);
  if (pile !== undefined) return describePile(trace, pile);
  const growth = findMemoryGrowth(trace).find((each) => thread === undefined || each.thread === thread);
  if (growth === undefined) return null;
  if (growth.kind === 'heap')
    return t(
      'In {0}, the heap kept growing: from {1} to {2} in {3}.',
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

function describePile(trace: Trace, { task, timeNs, bytes, name, file, line, userFile, userLine }: Observation<'liveAllocation'>): string {
  const [thread, log] = [trace.tasks.thread[task], valueLogOf(trace)];
  const largest = log && findLargestCollection(log, thread);
  const place = shortLocation({ file, line, column: 1 });
  const sentences = [
    t(
      'In {0}, objects piled up: after {1}, about {2} were alive that {3} at {4} had allocated.',
      threadName(trace, thread),
      formatDuration(timeNs),
      formatBytes(bytes),
      name,
      place,
    ),
  ];
  if (userFile !== '' && userFile !== file)
    sentences.push(t('It was called by the function at {0}.', shortLocation({ file: userFile, line: userLine, column: 1 })));
  if (largest)
    sentences.push(
      t(
        'The largest recorded collection is {0}, which reached {1} entries at {2}.',
        log.spotOf(largest.row).name,
        formatCount(largest.size),
        shortLocation(log.locationOf(largest.row)),
      ),
    );
  return sentences.join(' ');
}

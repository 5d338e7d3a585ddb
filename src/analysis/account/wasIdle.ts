// Distinguishes a slow operation from one whose thread was unable to take its result.

import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import { mayBeInContact } from '../runContacts.ts';
import { timeByState } from './threadStates.ts';

/** Whether the thread was idle for most of the time. False if the run has a pause or gap there. O(spans). */
export function wasIdle(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): boolean {
  return !isInterrupted(trace, thread, fromNs, toNs) && timeByState(trace, thread, fromNs, toNs).idle > (toNs - fromNs) / 2;
}

/** Whether the run has a pause or gap in that time. O(spans). */
export function isInterrupted(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): boolean {
  const { spans } = trace;
  for (let span = 0; span < spans.count; span++) {
    const kind = spanKinds[spans.kind[span]];
    if (!((kind === 'paused' || kind === 'gap') && spans.startNs.at(span) < toNs && spans.endNs.at(span) > fromNs)) continue;
    // A debugger that holds a peer makes the wait longer. A gap in the records of another run does not.
    const other = spans.thread[span];
    if (kind === 'paused' ? mayBeInContact(trace, thread, other) : runOf(trace, thread) === runOf(trace, other)) return true;
  }
  return false;
}

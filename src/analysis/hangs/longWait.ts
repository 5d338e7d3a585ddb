// A wait in a running program that has lasted long enough to be listed.

import type { TranslatableText } from '../../model/texts/translatableText.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Evidence } from '../findings/finding.ts';
import { unheldTime } from '../time/heldTime.ts';
import { endlessStallOf, isStillRunning, seenUntil } from '../traceEnd.ts';
import { isOverdue } from '../waitGraph/overdue.ts';

/** The calls that wait at one line, or the requests to one route. */
export interface LongWait {
  readonly message: TranslatableText;
  readonly location: SourceLocation | null;
  readonly count: number;
  /** Of the oldest. */
  readonly ns: Nanoseconds;
  readonly evidence: Evidence;
  /** Whether it looks like a consumer, a long poll or the life of a server. The trace can't show whether such a wait will end. */
  readonly mayBeIdle: boolean;
}

/** Shorter waits are common in a healthy program, and would only fill the list. */
const minWaitNs = 2e9;
/** A wait is usual up to this multiple of the longest one that has ended at its line or route. */
export const usualFactor = 10;

/** A blocked event loop holds up all waits of its thread, and has a finding of its own. */
export function isLong(trace: Trace, thread: ThreadIndex, sinceNs: Nanoseconds): boolean {
  const stall = endlessStallOf(trace, thread);
  const ns = (stall?.startNs ?? seenUntil(trace, thread)) - sinceNs;
  return isStillRunning(trace, thread) && ns >= minWaitNs && isOverdue(trace, thread, sinceNs, minWaitNs);
}

/** Without the stops of the thread in a debugger. */
export function timeSince(trace: Trace, thread: ThreadIndex, sinceNs: Nanoseconds): Nanoseconds {
  return unheldTime(trace, thread, sinceNs, seenUntil(trace, thread));
}

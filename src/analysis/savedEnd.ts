// Recognizes a trace that was saved while the program ran.

import type { Trace } from '../model/trace.ts';

/** Whether the trace ends at the moment when it was saved. False for an earlier excerpt of it, and for a live trace. */
export function isSavedEnd({ ended, trigger, excerpt }: Trace['header']): boolean {
  return ended === null && trigger !== undefined && excerpt?.toNs === excerpt?.runNs;
}

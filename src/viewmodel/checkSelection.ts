// Validates that a selection exists in the trace.

import type { Trace } from '../model/trace/trace.ts';
import type { Selection } from '../protocol/timelineSource.ts';

/** Returns the selection itself. @throws Error if the trace has no such item */
export function checkSelection(trace: Trace, selection: Selection): Selection {
  const count = countItems(trace, selection.kind);
  if (Number.isInteger(selection.index) && selection.index >= 0 && selection.index < count) return selection;
  throw new Error(`${selection.kind} ${selection.index} is not in this trace, which has ${count}`);
}

export function countItems(trace: Trace, kind: Selection['kind']): number {
  return kind === 'lane' || kind === 'counter' ? trace.lanes.length : trace[`${kind}s`].count;
}

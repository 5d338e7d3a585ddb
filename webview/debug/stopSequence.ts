// Notices when a step of the debugger has landed in another request.

import type { Nanoseconds } from '../../src/model/units.ts';
import type { ActivityLink } from '../../src/protocol/activityTable.ts';

export interface Stop {
  /** By the clock of the program. */
  readonly timeNs: Nanoseconds;
  /** Whether a step has led to it, also if that has ended at a breakpoint. */
  readonly followsStep: boolean;
  /** The name of the paused call. */
  readonly title: string;
  /** Its request or test; null if it has none. */
  readonly activity: Pick<ActivityLink, 'span' | 'name'> | null;
}

export interface PlacedStop extends Stop {
  /** The call in which the step began, if that works for another request or test; otherwise null. */
  readonly leftCall: string | null;
}

/** `previous`: the result for the stop before. The same stop comes again when the user selects another frame. */
export function placeStop(previous: PlacedStop | null, stop: Stop): PlacedStop {
  if (previous?.timeNs === stop.timeNs) return previous;
  if (previous === null || !stop.followsStep) return { ...stop, leftCall: null };
  // The user has turned to a thread that had stopped earlier.
  if (stop.timeNs < previous.timeNs) return { ...stop, leftCall: null };
  const hasSwitched = previous.activity !== null && stop.activity !== null && previous.activity.span !== stop.activity.span;
  return { ...stop, leftCall: hasSwitched ? previous.title : null };
}

// Validates the messages that notify a view of changes to a live trace.

import { type Check, isBoolean, isIndex, isNumber, shape } from './checks.ts';
import type { TraceChange } from './liveSource.ts';

export interface ChangeMessage {
  readonly changed: TraceChange;
}

export const isChangeMessage: Check<ChangeMessage> = shape({
  changed: shape({ generation: isIndex, durationNs: isNumber, events: isIndex, live: isBoolean }),
});

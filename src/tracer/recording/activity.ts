// A named interval that the recorder has started, such as a test or a request, and its result.

import type { ActivityOutcome } from '../../model/vocabulary.ts';

export interface Activity {
  readonly id: number;
  /** Code in `spanKinds`. */
  readonly kind: number;
  readonly name: string;
}

/** See `Records.activityEnd`. */
export interface ActivityResult {
  readonly outcome: ActivityOutcome;
  readonly name?: string;
  readonly detail?: string;
  readonly status?: number;
  readonly site?: number;
  /** Of a distributed trace; empty if there is none. */
  readonly traceId?: string;
}

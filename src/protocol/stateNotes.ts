// What the side pane of the Messages view says about states and values.

import type { LikelyInvariant, LikelyValue } from '../model/trace/likelyValues.ts';
import type { Nanoseconds } from '../model/units.ts';

export interface StateChange {
  readonly point: number;
  readonly timeNs: Nanoseconds;
  readonly node: string;
  readonly from: string;
  readonly to: string;
}

export interface StateNotes {
  /** The first ones of `stateChangeCount`. */
  readonly stateChanges: readonly StateChange[];
  readonly stateChangeCount: number;
  readonly likelyValues: readonly LikelyValue[];
  readonly likelyInvariants: readonly LikelyInvariant[];
}

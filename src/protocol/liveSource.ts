// A timeline source for a live trace: it notifies the view of new data, and the view decides when to load it.

import type { ParameterChecks } from '../model/checks.ts';
import type { Nanoseconds } from '../model/units.ts';
import { sourceMethods, type TimelineSource } from './timelineSource.ts';

export interface LiveSource extends TimelineSource {
  /**
   * Notifies `listener` when there is newer data than the last `advance` returned, at most 20 times per second.
   * Returns a function that unsubscribes.
   */
  onChange(listener: (change: TraceChange) => void): () => void;
  /** Switches to a snapshot of everything recorded so far. Returns its generation, starting at 1. */
  advance(): Promise<number>;
}

export const liveSourceMethods: ParameterChecks<Omit<LiveSource, 'onChange'>> = {
  ...sourceMethods,
  advance: [],
};

/** The state of the recording. `advance` makes it available. */
export interface TraceChange {
  /** Increases with each change. */
  readonly generation: number;
  readonly durationNs: Nanoseconds;
  readonly events: number;
  /** False in the last change, after which the trace is complete. */
  readonly live: boolean;
}

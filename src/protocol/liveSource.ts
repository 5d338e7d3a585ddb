// A timeline source for a live trace: it notifies the view of new data, and the view decides when to load it.
//
// Between two calls of `advance`, all responses describe the same snapshot, so that indexes keep their meaning. After
// `advance`, `remap` converts the view's indexes to the new snapshot.

import type { RowOptions } from '../layout/rows.ts';
import type { Nanoseconds } from '../model/units.ts';
import { isIndex, listOf, type ParameterChecks, shape } from './checks.ts';
import { isRowOptions, isSelection, type Selection, sourceMethods, type TimelineSource } from './timelineSource.ts';

export interface LiveSource extends TimelineSource {
  /**
   * Notifies `listener` when there is newer data than the last `advance` returned, at most 20 times per second.
   * Returns a function that unsubscribes.
   */
  onChange(listener: (change: TraceChange) => void): () => void;
  /** Switches to a snapshot of everything recorded so far. Returns its generation, starting at 1. */
  advance(): Promise<number>;
  /** Converts indexes of the current or previous snapshot to indexes of the current one. */
  remap(refs: ViewRefs): Promise<RemappedRefs>;
}

export const liveSourceMethods: ParameterChecks<Omit<LiveSource, 'onChange'>> = {
  ...sourceMethods,
  advance: [],
  remap: [shape({ generation: isIndex, rowOptions: isRowOptions, selections: listOf(isSelection, 1000) })],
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

/** Indexes that a view keeps: row options and selections. */
export interface ViewRefs {
  /** The snapshot to which the indexes belong. */
  readonly generation: number;
  readonly rowOptions: RowOptions;
  readonly selections: readonly Selection[];
}

export interface RemappedRefs {
  /** Without lanes that no longer exist. */
  readonly rowOptions: RowOptions;
  /** In the order of the request; null for items that no longer exist. */
  readonly selections: readonly (Selection | null)[];
}

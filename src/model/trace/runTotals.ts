// The totals of a run, from which a summary is built without loading the whole trace.

import type { Nanoseconds } from '../units.ts';
import type { MessageTable, Trace } from './trace.ts';

/** Indexes of strings, sources, lanes and threads are the same as in the {@link Trace} of the same run. `eventRanges` are empty. */
export interface RunTotals extends Pick<Trace, 'header' | 'strings' | 'sources' | 'lanes' | 'threads' | 'counters'> {
  readonly counts: {
    readonly tasks: number;
    readonly slices: number;
    readonly waits: number;
    readonly events: number;
    readonly importedSpans: number;
  };
  /** By thread: total time in which any task ran. Of an excerpt, only its time range counts. */
  readonly runningNs: Float64Array;
  /** Task groups with at least one task, ordered by lane. */
  readonly groups: readonly GroupTotals[];
  /** Functions and top-level code that never settled, by group, then creation time. */
  readonly pending: readonly PendingTotals[];
  /** In no particular order. */
  readonly messages: Pick<MessageTable, 'count' | 'transport' | 'bytes' | 'reason'>;
  /** Ordered by thread, then start. */
  readonly stalls: readonly StallTotals[];
}

export interface TaskTotals {
  readonly tasks: number;
  /** Self time: excludes the time of nested tasks. */
  readonly runningNs: Nanoseconds;
  /** Includes the ready time. Open waits count up to the end of the run. */
  readonly waitingNs: Nanoseconds;
  /** Part of the waiting time in which the tasks were ready to run. Waits whose ready time is unknown count as 0. */
  readonly readyNs: Nanoseconds;
  readonly pending: number;
  readonly rejected: number;
}

export interface GroupTotals extends TaskTotals {
  /** Code in `taskKinds`: the kind of the group's first task. */
  readonly kind: number;
  /** Index into strings. */
  readonly name: number;
  /** Index into sources. */
  readonly source: number;
}

/** A task that had not settled when the run ended. */
export interface PendingTotals {
  /** Index of the group's lane. */
  readonly group: number;
  /** Index into strings. */
  readonly name: number;
  /** Index into sources. */
  readonly source: number;
  /** The open wait; null if none is known. `reason`: code in `waitReasons`; `source`: index into sources. */
  readonly wait: { readonly reason: number; readonly source: number } | null;
}

export interface StallTotals {
  readonly thread: number;
  readonly startNs: Nanoseconds;
  readonly endNs: Nanoseconds;
  /** Name of the task that ran for most of the stall, as an index into strings; 0 if no task is known. */
  readonly name: number;
}

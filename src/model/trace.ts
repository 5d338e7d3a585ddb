// A trace in memory. Tables are stored as columns (struct of arrays), which keeps millions of rows small and fast.
//
// Rows are identified by their index, which never changes while a trace grows. Tasks, slices, waits and events of all threads are in the
// order in which they were replayed: the slices and events of one thread are therefore in order of time. Other tables have no order.
// An index of −1 means "none"; a time of NaN is unknown or still in the future.

import type { CounterTable } from './counters.ts';
import type { IndexColumn } from './indexColumn.ts';
import type { RunExcerpt, WriteMode } from './launch.ts';
import type { MachineDescription, ProcessDescription, SamplerDescription } from './machine.ts';
import type { Times } from './times.ts';
import type { Nanoseconds } from './units.ts';
import type { LaneKind } from './vocabulary.ts';

export interface Trace {
  readonly header: TraceHeader;
  /** Texts of all tables. Index 0 is the empty string. */
  readonly strings: readonly string[];
  readonly sources: SourceTable;
  /** Parents come before their children. */
  readonly lanes: readonly Lane[];
  /** The lanes in the order of the timeline, without those that only an earlier snapshot of the trace had. */
  readonly laneOrder: readonly number[];
  /** By process, then start. Unlike that of its lane, the index of a thread can change while the trace grows. */
  readonly threads: readonly Thread[];
  readonly tasks: TaskTable;
  readonly slices: SliceTable;
  readonly waits: WaitTable;
  readonly aggregates: AggregateTable;
  readonly events: EventTable;
  readonly messages: MessageTable;
  readonly spans: SpanTable;
  readonly counters: CounterTable;
}

export interface TraceHeader {
  readonly runId: string;
  /** Wall-clock time of the run's start, ISO 8601. */
  readonly startedAt: string;
  readonly durationNs: Nanoseconds;
  /** Maximum difference between a recorded time and a clock reading at the same moment. */
  readonly clockErrorNs: number;
  /** Number of records that are known to be lost. */
  readonly lost: number;
  /** Upper bound for the number of lost records. Greater than `lost` if a thread was killed before it closed its segment. */
  readonly lostAtMost: number;
  /** Number of records that were dropped on purpose: recording was paused, or a limit was reached. */
  readonly dropped: number;
  /** Number of decoded records. */
  readonly records: number;
  /** Total size of the records in bytes. */
  readonly bytes: number;
  readonly command: readonly string[];
  readonly cwd: string;
  readonly level: 'light' | 'full';
  readonly machine: MachineDescription;
  /** Versions and thread pool of each traced process, ordered by start. */
  readonly processes: readonly ProcessDescription[];
  /** The sampler of OS metrics; null if it did not run. */
  readonly sampler: SamplerDescription | null;
  /** How the program ended; null while it runs, or if the launcher was killed. */
  readonly ended: { readonly code: number | null; readonly signal: string | null } | null;
  /** The time range of an excerpt; null if the whole run is loaded. */
  readonly excerpt: RunExcerpt | null;
  /** Sentences that say what is missing from the trace and why, such as damage, lost records or untraced processes. */
  readonly gaps: readonly string[];
}

/** Locations in user code. Index 0 is "none". */
export interface SourceTable {
  readonly count: number;
  /** Index into strings: absolute path or URL. */
  readonly file: Uint32Array;
  /** Starts at 1. */
  readonly line: Uint32Array;
  /** Starts at 1, in UTF-16 code units. */
  readonly column: Uint32Array;
  /** Code in siteKinds. */
  readonly kind: Uint8Array;
  /** Index into strings. */
  readonly name: Uint32Array;
}

/**
 * A node in the hierarchy of the timeline: machine, process, thread, task group. Tasks have no lanes of their own; they belong to a task
 * group.
 */
export interface Lane {
  readonly kind: LaneKind;
  readonly parent: number;
  readonly name: string;
  /** 0 for a machine. */
  readonly pid: number;
  readonly threadId: number;
  /** Index of the thread; −1 for machines, processes and system lanes. */
  readonly thread: number;
  /** Index into sources for a task group, otherwise 0. */
  readonly source: number;
}

export interface Thread {
  readonly lane: number;
  readonly pid: number;
  readonly threadId: number;
  /** Index of the thread that created this one; −1 for the first thread of the run. */
  readonly creator: number;
  readonly startNs: Nanoseconds;
  readonly endNs: Nanoseconds;
  readonly eventCount: number;
  /** See `threadEvents.ts`. */
  readonly eventRanges: readonly EventRange[];
  readonly exitCode: number | null;
  /** Whether the thread ended because nothing was left to do: not by `process.exit`, by an error, or from outside. */
  readonly isFinished: boolean;
  readonly lost: number;
  /** Whether the thread has no gaps: all its records are known up to its end or, in a live trace, up to now. */
  readonly complete: boolean;
  readonly writeMode: WriteMode;
}

export interface TaskTable {
  readonly count: number;
  /** Increases when a task of an earlier snapshot changes its group: the function of a task that started in a gap is found out later. */
  readonly revision: number;
  readonly thread: Uint16Array;
  /** Index of a lane of kind `taskGroup`. */
  readonly group: IndexColumn;
  /** Code in taskKinds. */
  readonly kind: Uint8Array;
  /** Index into strings. */
  readonly name: IndexColumn;
  /** Index into sources: the function's definition, or the call that created the task. */
  readonly source: IndexColumn;
  /** The task that was running when this one was created. */
  readonly parent: Int32Array;
  readonly createdNs: Times;
  readonly settledNs: Times;
  /** Code in outcomes. */
  readonly outcome: Uint8Array;
  readonly createEvent: Int32Array;
  readonly settleEvent: Int32Array;
  /** Leads to the earlier ones through the column `previous`. See `taskHistory.ts`. */
  readonly lastSlice: Int32Array;
  readonly lastWait: Int32Array;
}

export interface SliceTable {
  readonly count: number;
  readonly task: Int32Array;
  /** The task's row before this one. */
  readonly previous: Int32Array;
  readonly startNs: Times;
  /** The end of the trace if the slice was still running. */
  readonly endNs: Times;
  /** Position on the thread's stack, 0 at the bottom. A slice is nested in the one with the next smaller depth. */
  readonly depth: Uint16Array;
}

export interface WaitTable {
  readonly count: number;
  readonly task: Int32Array;
  /** The task's row before this one. */
  readonly previous: Int32Array;
  readonly startNs: Times;
  readonly readyNs: Times;
  readonly endNs: Times;
  /** Code in waitReasons. */
  readonly reason: Uint8Array;
  readonly source: IndexColumn;
  /** The waker: the event that made the task ready. */
  readonly wokenBy: Int32Array;
  /** The task whose promise was awaited, if known. */
  readonly awaited: Int32Array;
}

/** Waits for several promises at once, such as `await Promise.all(…)`. Ordered by wait. */
export interface AggregateTable {
  readonly count: number;
  readonly wait: Uint32Array;
  /** Code in aggregateModes. */
  readonly mode: Uint8Array;
  /** The members of row `r` are [firstMember[r], firstMember[r + 1]). Length: count + 1. */
  readonly firstMember: Uint32Array;
  /** The task that the member promise belongs to; −1 if it belongs to none. */
  readonly memberTask: Int32Array;
  /** The event that settled the member. */
  readonly memberSettle: Int32Array;
}

/** Consecutive rows [first, end) of the event table that belong to one thread. */
export interface EventRange {
  readonly first: number;
  readonly end: number;
  readonly thread: number;
  /** Number of earlier events of the thread. */
  readonly before: number;
}

export interface EventTable {
  readonly count: number;
  /** Cover all rows, in order. */
  readonly ranges: readonly EventRange[];
  readonly timeNs: Times;
  /** Code in eventKinds. */
  readonly kind: Uint8Array;
  readonly task: Int32Array;
  /** Index into strings: the text of a mark, or the name of a message or child. */
  readonly name: IndexColumn;
  readonly source: IndexColumn;
  /**
   * The event that directly caused this one: the send of a receive, the spawn of a start, the exit of a join, the settle or create of a
   * wake.
   */
  readonly cause: Int32Array;
  /** For a mark, code in markKinds; for a send or receive, code in transports; otherwise 0. */
  readonly detail: Uint8Array;
}

export interface MessageTable {
  readonly count: number;
  /** Code in transports. */
  readonly transport: Uint8Array;
  readonly send: Int32Array;
  readonly receive: Int32Array;
  /** −1 if unknown. */
  readonly bytes: Float64Array;
  /** Index into strings: for example `GET /item/17`, or the name of a channel. */
  readonly name: Uint32Array;
  /** Code in unmatchedReasons: why the send or the receive is missing. */
  readonly reason: Uint8Array;
  /** Index into strings: address of the peer, which identifies a missing endpoint. */
  readonly peer: Uint32Array;
}

export interface SpanTable {
  readonly count: number;
  readonly thread: Uint16Array;
  /** Code in spanKinds. */
  readonly kind: Uint8Array;
  readonly startNs: Times;
  readonly endNs: Times;
  readonly name: Uint32Array;
  readonly task: Int32Array;
  /** For a stall: a task that had to wait; −1 if none is known. For a server that is listening, its task. */
  readonly delayed: Int32Array;
  /** For a stall: the part of its duration in which its thread waited for a CPU, because the machine was busy. */
  readonly waitedNs: Float64Array;
}

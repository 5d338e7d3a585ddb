// A trace in memory. Tables are stored as columns (struct of arrays), which keeps millions of rows small and fast. Long because it declares every column of every table.
//
// Rows are identified by their index, which stays the same while a trace grows. The exceptions are threads, and messages and spans that
// replace one that has disappeared. Tasks, slices, waits and events of all threads are in the order in which they were replayed: the slices
// and events of one thread are therefore in order of time. Other tables have no order.
// An index of −1 means "none"; a time of NaN is unknown or still in the future.

import type { RunExcerpt, WriteMode } from '../contract/launch.ts';
import type { TraceLevel } from '../contract/levels.ts';
import type { EndlessStall } from '../contract/stackSamples.ts';
import type { Trigger } from '../contract/triggers.ts';
import type { Observation } from '../facts/observations.ts';
import type { SiteFacts } from '../facts/sites.ts';
import type { ImportOrigin } from '../stored/imported.ts';
import type { MachineDescription, ProcessDescription, SamplerDescription } from '../stored/machine.ts';
import type { MergedMachine } from '../stored/merged.ts';
import type { Nanoseconds } from '../units.ts';
import type { GapReason, LaneKind } from '../vocabulary.ts';
import type { Attribution } from './attribution.ts';
import type { Command } from './commands.ts';
import type { CounterTable } from './counters.ts';
import type { TimeRange } from './excerpt.ts';
import type {
  Column,
  EventIndex,
  LaneIndex,
  MessageIndex,
  SliceIndex,
  SourceIndex,
  SpanIndex,
  StringIndex,
  TaskIndex,
  ThreadIndex,
  WaitIndex,
} from './indexes.ts';
import type { Invariant, ThreadNode } from './nodes.ts';
import type { PendingPromiseTable } from './pendingPromise.ts';
import type { PromiseFacts } from './promiseFacts.ts';
import type { Standstill } from './standstills.ts';
import type { Times } from './times.ts';
import type { RecordedValues } from './values.ts';

/** `earliest`: the event happened at its time or later. `latest`: at its time or earlier. */
export type TimeBound = 'earliest' | 'latest';

export interface Trace {
  readonly header: TraceHeader;
  /** Texts of all tables. Index 0 is the empty string. */
  readonly strings: readonly string[];
  readonly sources: SourceTable;
  /** Parents come before their children. */
  readonly lanes: readonly Lane[];
  /** The lanes in the order of the timeline, without those that only an earlier snapshot of the trace had. */
  readonly laneOrder: readonly LaneIndex[];
  /** By process, then start. Unlike that of its lane, the index of a thread can change while the trace grows. */
  readonly threads: readonly Thread[];
  readonly tasks: TaskTable;
  readonly slices: SliceTable;
  readonly waits: WaitTable;
  readonly aggregates: AggregateTable;
  readonly promises: PromiseFacts;
  readonly events: EventTable;
  /** The events whose time was not measured. Absent if there are none. */
  readonly timeBounds?: ReadonlyMap<EventIndex, TimeBound>;
  /** By `acquire` event: the ends of the sections in other threads that precede it, whether or not it has waited for them. */
  readonly lockOrder?: ReadonlyMap<EventIndex, readonly EventIndex[]>;
  /** By thread, then by the id of a shared buffer − 1: a number that is equal for the same memory; 0 if unknown. Only if a thread has slept. */
  readonly waitedBuffers?: readonly (readonly number[])[];
  readonly messages: MessageTable;
  readonly spans: SpanTable;
  /** Set if a live trace has newer starts or ends of activities than `spans`, which are then those of this time. */
  readonly spansUntilNs?: Nanoseconds;
  /** Absent if there are none. */
  readonly commands?: readonly Command[];
  /** Absent if it would be empty. */
  readonly attribution?: Attribution;
  /** Those of one thread are in order of time. */
  readonly observations: readonly Observation[];
  /** Empty unless the trace reaches the end of the run, or the present. */
  readonly pendingPromises: PendingPromiseTable;
  readonly counters: CounterTable;
  /** Absent unless `--variables` has recorded any. */
  readonly values?: RecordedValues;
  /** The predicates that the user wants to be checked. Never part of a file. */
  readonly invariants?: readonly Invariant[];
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
  /** Whether the replay of a thread stopped early, at a damaged record or at the limit for rows. */
  readonly hasUnreadRecords: boolean;
  /** Set if the recording lacks records or detail for another reason than a level, a pause or a part that the user has chosen. */
  readonly hasLostDetail?: true;
  /** Set if a process of Node.js was not traced, or may have outlived a program that ended by itself. */
  readonly hasUnseenProcesses?: true;
  /** The paths of `--include`. Absent if there are none. */
  readonly includedPaths?: readonly string[];
  /** Set if the run was recorded with `--deep`. */
  readonly isDeep?: true;
  /** Set if the run has loaded files, and none of them was instrumented. */
  readonly isUninstrumented?: true;
  /** Set if a file of the user ran without probes because code coverage was collected. */
  readonly hasCoverage?: true;
  /** Set if the run was recorded with `--variables`. */
  readonly hasVariables?: true;
  /** The fields of messages and the variables whose values the trace holds, by `--message-fields` and `--node-state`. Absent if there are none. */
  readonly recordedValues?: readonly string[];
  /** Those of {@link recordedValues} that are fields of messages. Absent if there are none. */
  readonly valueFields?: readonly string[];
  /** The fields of the states of nodes, followed or published. Absent if there are none. */
  readonly stateFields?: readonly string[];
  /** The names of `--instances`. Absent if there are none. */
  readonly instances?: readonly string[];
  /** The names of `--node-state`. Absent if there are none. */
  readonly followedFields?: readonly string[];
  /** The names of the fields that were seen in messages, from which `--message-fields` can choose. Absent if there are none. */
  readonly messageFields?: readonly string[];
  /** The own data fields that were seen to change in the instances of `--instances`. Absent if there are none. */
  readonly changedFields?: readonly string[];
  /** Number of decoded records. */
  readonly records: number;
  /** Total size of the records in bytes. */
  readonly bytes: number;
  readonly command: readonly string[];
  readonly cwd: string;
  readonly level: TraceLevel;
  readonly machine: MachineDescription;
  /** Versions and thread pool of each traced process, ordered by start. */
  readonly processes: readonly ProcessDescription[];
  /** The sampler of OS metrics; null if it did not run. */
  readonly sampler: SamplerDescription | null;
  /** How the program ended; null while it runs, or if the launcher was killed. */
  readonly ended: { readonly code: number | null; readonly signal: string | null } | null;
  /** When the launcher began to stop the program, if it did. */
  readonly stoppedNs?: Nanoseconds;
  /** Set if the program was seen to run at the end of the trace, and nothing later was recorded yet. */
  readonly isRunning?: true;
  /** Absent if there are none. */
  readonly endlessStalls?: readonly EndlessStall[];
  /** The event that saved the trace. The run continued after it, unless `ended` is set. */
  readonly trigger?: Trigger;
  /** The time range of an excerpt; null if the whole run is loaded. */
  readonly excerpt: RunExcerpt | null;
  /** Sentences that say what is missing from the trace and why, such as damage, lost records or untraced processes. */
  readonly gaps: readonly string[];
  /** How many of the gaps only say that an option such as `--node-state` has matched nothing. */
  readonly unmatchedOptions?: number;
  /** In order of time; absent if there are none. No time or duration of the trace includes them. */
  readonly standstills?: readonly Standstill[];
  /** What the format of the stored run could not record, one sentence each. Absent if there is nothing. */
  readonly unrecorded?: readonly string[];
  /** Set if the trace was converted from the file of another tool. */
  readonly imported?: ImportOrigin;
  /** Set if the trace joins several runs. `runOf` returns the header that applies to a thread. */
  readonly merged?: MergedHeader;
}

export interface MergedHeader {
  readonly machines: readonly (MergedMachine & { readonly lane: LaneIndex })[];
  /** In the order of their threads. The times of each header are those of the trace. */
  readonly runs: readonly {
    readonly machine: number;
    readonly firstThread: ThreadIndex;
    readonly startNs: Nanoseconds;
    readonly header: TraceHeader;
  }[];
}

/** Locations in user code. Index 0 is "none". */
export interface SourceTable {
  readonly count: number;
  /** Absolute path or URL. */
  readonly file: Column<SourceIndex, StringIndex>;
  /** Starts at 1. */
  readonly line: Column<SourceIndex>;
  /** Starts at 1, in UTF-16 code units. */
  readonly column: Column<SourceIndex>;
  /** Code in siteKinds. */
  readonly kind: Column<SourceIndex>;
  readonly name: Column<SourceIndex, StringIndex>;
  readonly facts: readonly SiteFacts[];
}

/**
 * A node in the hierarchy of the timeline: machine, process, thread, task group. Tasks have no lanes of their own; they belong to a task
 * group.
 */
export interface Lane {
  readonly kind: LaneKind;
  readonly parent: LaneIndex;
  readonly name: string;
  /** 0 for a machine. */
  readonly pid: number;
  readonly threadId: number;
  /** Index of the thread; −1 for machines, processes and system lanes. */
  readonly thread: ThreadIndex;
  /** Index into sources for a task group, otherwise 0. */
  readonly source: SourceIndex;
}

export interface Thread {
  readonly lane: LaneIndex;
  readonly pid: number;
  readonly threadId: number;
  /** Index of the thread that created this one; −1 for the first thread of the run. */
  readonly creator: ThreadIndex;
  readonly startNs: Nanoseconds;
  readonly endNs: Nanoseconds;
  /** Set in the first part of a trace: the time of its last event there. What is open then may have ended at any later time. */
  readonly replayedNs?: Nanoseconds;
  readonly eventCount: number;
  /** See `threadEvents.ts`. */
  readonly eventRanges: readonly EventRange[];
  readonly exitCode: number | null;
  /** Whether the thread ended because nothing was left to do: not by `process.exit`, by an error, or from outside. */
  readonly isFinished: boolean;
  /** Set if the thread was killed in a callback that had recorded nothing for a long time: the time of its last record. */
  readonly busySinceNs?: Nanoseconds;
  /** The `for await` that has begun to wait with its last record, and so has no wait yet. */
  readonly lastLoop?: SourceIndex;
  /** Set if it has passed a `SharedArrayBuffer` to another thread. */
  readonly hasSentSharedMemory?: boolean;
  /** Set if it has loaded files, and none of them was instrumented. */
  readonly hasOnlyPackages?: boolean;
  /** Set if it is known to have instrumented a file of the user. */
  readonly hasInstrumentedFile?: boolean;
  readonly lost: number;
  /** This and the next two are read through `analysis/coverage.ts`. */
  readonly level: TraceLevel;
  /** Whether the thread has no gaps: all its records are known up to its end or, in a live trace, up to now. */
  readonly complete: boolean;
  /** In order of time. The last one ends at infinity if recording was not resumed. */
  readonly gaps: readonly ThreadGap[];
  /** In order of time, without overlaps. Only for times at level `watch`. */
  readonly unrecordedWork: readonly UnrecordedWork[];
  readonly writeMode: WriteMode;
  /** Absent if the thread has no annotations, title or address, and does not continue another one. */
  readonly node?: ThreadNode;
}

/** A time between two samples of the event loop utilization, in which the thread was busier than its slices show. */
export interface UnrecordedWork extends TimeRange {
  /** The busy time outside of slices. */
  readonly ns: Nanoseconds;
  /** Its share of the time in which no task was on the stack. */
  readonly share: number;
}

export interface ThreadGap extends TimeRange {
  readonly reason: GapReason;
}

export interface TaskTable {
  readonly count: number;
  /**
   * Increases when a task of an earlier snapshot changes its group, because the function of a task that started in a gap is found out later,
   * and when a standstill changes the times of earlier rows.
   */
  readonly revision: number;
  readonly thread: Column<TaskIndex, ThreadIndex>;
  /** Index of a lane of kind `taskGroup`. */
  readonly lane: Column<TaskIndex, LaneIndex>;
  /** See `TaskAddress.taskId`. */
  readonly id: Column<TaskIndex>;
  /** Code in taskKinds. */
  readonly kind: Column<TaskIndex>;
  readonly name: Column<TaskIndex, StringIndex>;
  /** Code in resourceKinds. See `resourceOf`. */
  readonly resource: Column<TaskIndex>;
  /** The function's definition, or the call that created the task. */
  readonly source: Column<TaskIndex, SourceIndex>;
  /** The task that was running when this one was created. */
  readonly parent: Column<TaskIndex, TaskIndex>;
  readonly createdNs: Times<TaskIndex>;
  readonly settledNs: Times<TaskIndex>;
  /** Code in outcomes. */
  readonly outcome: Column<TaskIndex>;
  /** 1 if its promise was awaited, returned, combined or given a handler. Unknown at level `watch`, in gaps, and for `for await` over an array. */
  readonly isObserved: Column<TaskIndex>;
  readonly createEvent: Column<TaskIndex, EventIndex>;
  readonly settleEvent: Column<TaskIndex, EventIndex>;
  /** Leads to the earlier ones through the column `previous`. See `taskHistory.ts`. */
  readonly lastSlice: Column<TaskIndex, SliceIndex>;
  readonly lastWait: Column<TaskIndex, WaitIndex>;
}

export interface SliceTable {
  readonly count: number;
  readonly task: Column<SliceIndex, TaskIndex>;
  /** The task's row before this one. */
  readonly previous: Column<SliceIndex, SliceIndex>;
  readonly startNs: Times<SliceIndex>;
  /** The end of the trace if the slice was still running. */
  readonly endNs: Times<SliceIndex>;
  /** Position on the thread's stack, 0 at the bottom. A slice is nested in the one with the next smaller depth. */
  readonly depth: Column<SliceIndex>;
}

interface WaitTable {
  readonly count: number;
  readonly task: Column<WaitIndex, TaskIndex>;
  /** The task's row before this one. */
  readonly previous: Column<WaitIndex, WaitIndex>;
  readonly startNs: Times<WaitIndex>;
  readonly readyNs: Times<WaitIndex>;
  readonly endNs: Times<WaitIndex>;
  /** Code in waitReasons. */
  readonly reason: Column<WaitIndex>;
  readonly source: Column<WaitIndex, SourceIndex>;
  /** The waker: the event that made the task ready. */
  readonly wokenBy: Column<WaitIndex, EventIndex>;
  /** The task whose promise was awaited, if known. */
  readonly awaited: Column<WaitIndex, TaskIndex>;
}

/** Waits for several promises at once, such as `await Promise.all(…)`. Ordered by wait. */
export interface AggregateTable {
  readonly count: number;
  readonly wait: Column<number, WaitIndex>;
  /** Code in aggregateModes. */
  readonly mode: Column<number>;
  /** The members of row `r` are [firstMember[r], firstMember[r + 1]). Length: count + 1. */
  readonly firstMember: Column<number>;
  /** The task that the member promise belongs to; −1 if it belongs to none. */
  readonly memberTask: Column<number, TaskIndex>;
  /** The event that settled the member. */
  readonly memberSettle: Column<number, EventIndex>;
}

/** Consecutive rows [first, end) of the event table that belong to one thread. */
export interface EventRange {
  readonly first: number;
  readonly end: number;
  readonly thread: ThreadIndex;
  /** Number of earlier events of the thread. */
  readonly before: number;
}

interface EventTable {
  readonly count: number;
  /** Cover all rows, in order. */
  readonly ranges: readonly EventRange[];
  readonly timeNs: Times<EventIndex>;
  /** Code in eventKinds. */
  readonly kind: Column<EventIndex>;
  readonly task: Column<EventIndex, TaskIndex>;
  /** The text of a mark, or the name of a message or child. */
  readonly name: Column<EventIndex, StringIndex>;
  readonly source: Column<EventIndex, SourceIndex>;
  /**
   * The event that directly caused this one: the send of a receive, the spawn of a start, the exit of a join, the settle or create of a
   * wake. The wake with which a server accepts a connection is caused by the create of the client's `connect`, if that is known.
   */
  readonly cause: Column<EventIndex, EventIndex>;
  /** For a mark, code in markKinds; for a send, a receive, or a wake that a `connect` caused, code in transports; otherwise 0. */
  readonly detail: Column<EventIndex>;
}

export interface MessageTable {
  readonly count: number;
  /** Code in transports. */
  readonly transport: Column<MessageIndex>;
  readonly send: Column<MessageIndex, EventIndex>;
  readonly receive: Column<MessageIndex, EventIndex>;
  /** −1 if unknown. */
  readonly bytes: Column<MessageIndex>;
  /** For example `GET /item/17`, or the name of a channel. */
  readonly name: Column<MessageIndex, StringIndex>;
  /** Code in nameOrigins. */
  readonly origin: Column<MessageIndex>;
  /** With the origin `sender`: the call after which it is named; otherwise 0. */
  readonly nameSource: Column<MessageIndex, SourceIndex>;
  /** In HTTP: its name by method, path and status, even if its body or gRPC has given it another one. Otherwise empty. */
  readonly route: Column<MessageIndex, StringIndex>;
  /** The fields of `--message-fields` as a JSON object; empty if it has none. See `labelOfMessage`. */
  readonly values: Column<MessageIndex, StringIndex>;
  /** Of an HTTP response; otherwise 0. */
  readonly status: Column<MessageIndex>;
  /** Code in unmatchedReasons: why the send or the receive is missing. */
  readonly reason: Column<MessageIndex>;
  /** Address of the peer, which identifies a missing endpoint. */
  readonly peer: Column<MessageIndex, StringIndex>;
  /** If the missing endpoint is known to be a client: the TCP port that it has connected to. Otherwise 0. */
  readonly serverPort: Column<MessageIndex>;
  /**
   * The socket of each end. Positive: the port of the TCP server that has accepted it, or the port of a UDP socket. Negative: the socket of
   * a TCP client, unique within its thread. 0 for other transports, and for an end without a record.
   */
  readonly sendSocket: Column<MessageIndex>;
  readonly receiveSocket: Column<MessageIndex>;
  /** Code in messageBases. With `key`, the peer is the broker or proxy. */
  readonly basis: Column<MessageIndex>;
}

export interface SpanTable {
  readonly count: number;
  readonly thread: Column<SpanIndex, ThreadIndex>;
  /** Code in spanKinds. */
  readonly kind: Column<SpanIndex>;
  readonly startNs: Times<SpanIndex>;
  readonly endNs: Times<SpanIndex>;
  readonly name: Column<SpanIndex, StringIndex>;
  readonly task: Column<SpanIndex, TaskIndex>;
  /** For a stall: a task that had to wait; −1 if none is known. For a server that is listening, its task. */
  readonly delayed: Column<SpanIndex, TaskIndex>;
  /** For a stall: the part of its duration in which its thread waited for a CPU, because the machine was busy. */
  readonly waitedNs: Column<SpanIndex>;
  /** For an activity, such as a test: the lane of all activities of its thread with the same kind and name. −1 for other spans. */
  readonly lane: Column<SpanIndex, LaneIndex>;
  /** Code in activityOutcomes. */
  readonly outcome: Column<SpanIndex>;
  /** For an activity: more about its outcome, such as the error. */
  readonly detail: Column<SpanIndex, StringIndex>;
  /** For a request: the status of its response; 0 if it has none. */
  readonly status: Column<SpanIndex>;
  /** For an activity: where its error was created. */
  readonly source: Column<SpanIndex, SourceIndex>;
  /** For a request: the id of its distributed trace; empty if it has none. */
  readonly traceId: Column<SpanIndex, StringIndex>;
}

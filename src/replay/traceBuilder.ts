// Builds a trace from segments, and takes snapshots of it while it grows.

import { eventCode } from '../model/codes.ts';
import { freeColumn } from '../model/columns/freeColumn.ts';
import { IntegerColumn } from '../model/columns/integerColumn.ts';
import type { RunManifest } from '../model/contract/launch.ts';
import { isUpToEnd, runsOf } from '../model/trace/runs.ts';
import { eventAt } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';
import { assembleMessages } from './assemble/assembleMessages.ts';
import type { RunMetadata, RunState, ThreadPart } from './assemble/assembleMetadata.ts';
import { assemblePendingPromises } from './assemble/assemblePendingPromises.ts';
import { assembleAggregates, assemblePromises } from './assemble/assemblePromises.ts';
import { assembleSpans } from './assemble/assembleSpans.ts';
import { LaneList } from './assemble/laneList.ts';
import { nameJobs } from './assemble/nameJobs.ts';
import { linkPassedOnLines } from './assemble/passedOnLines.ts';
import type { AssembledCounters } from './counters/assembleCounters.ts';
import { assembleCounters } from './counters/assembleCounters.ts';
import { activityOf } from './counters/derivedCounters.ts';
import { assembleAllRuns } from './machines/assembleMerged.ts';
import { compactTable, withTables } from './rows/compactTrace.ts';
import type { EventRows } from './rows/eventRows.ts';
import { noPendingPromises } from './rows/pendingPromiseRows.ts';
import { RowBudget } from './rows/rowBudget.ts';
import { createRows, type RunRows } from './rows/runRows.ts';
import type { RowTables } from './rows/viewTables.ts';
import { GroupColumns, viewTables } from './rows/viewTables.ts';
import { blameStalls } from './stalls/blameStalls.ts';
import { ProgramClock } from './standstills/programClock.ts';
import { SegmentReplay, standsForTheRest } from './thread/segmentReplay.ts';

/** The tables that depend on several threads, and are therefore built from all records each time. */
interface DerivedTables
  extends Pick<Trace, 'aggregates' | 'promises' | 'messages' | 'spans' | 'commands' | 'attribution'>,
    AssembledCounters {
  /** Those that only the messages show. */
  readonly gaps: readonly string[];
}

/** Replay writes each row once, at its final index. A snapshot is a view of these rows, and is valid until more records are replayed. */
export class TraceBuilder {
  readonly #manifest: RunManifest;
  readonly #rows: Required<RunRows>;
  readonly #segments: SegmentReplay[] = [];
  readonly #laneList = new LaneList();
  readonly #groupColumns = new GroupColumns();
  readonly #clock = new ProgramClock();
  #derived: DerivedTables | undefined;
  /** When the tables were derived, and how many activities had started or ended by then. */
  #derivedAt = { timeNs: 0, changes: 0 };
  #last: Trace | undefined;
  #isClosed = false;
  /** The open waits for a promise, and their tasks. */
  readonly #openWaits = new IntegerColumn();
  readonly #waitingTasks = new IntegerColumn();

  constructor(manifest: RunManifest, budget: RowBudget = new RowBudget()) {
    this.#rows = createRows(budget);
    this.#manifest = manifest;
  }

  /** The caller pushes all frames, including the first one. */
  addSegment(firstFrame: Uint8Array | undefined): SegmentReplay {
    const last = this.#segments.at(-1);
    const segment = last && standsForTheRest(last, this.#manifest) ? last : new SegmentReplay(this.#manifest, this.#rows, firstFrame);
    this.#segments.push(segment);
    return segment;
  }

  /** Reserves memory for the typical number of rows from `records` records, to avoid repeated reallocation. */
  reserve(records: number): void {
    const { events, tasks, slices, waits } = this.#rows;
    events.reserve(records);
    for (const rows of [tasks, slices, waits]) rows.reserve(records >> 1);
  }

  /**
   * O(rows + messages log messages). Unless `state` is `growing`, this must be the last call.
   * @param mayReuse - whether messages, spans, aggregates and counters may be those of the last snapshot. It then takes O(new rows + open
   * waits + lanes).
   * @param isFirstPart - whether the threads have further records, so that running slices don't last until the latest time of the others
   */
  snapshot(state: RunState, manifest: RunManifest = this.#manifest, mayReuse = false, isFirstPart = false): Trace {
    const { texts } = this.#rows;
    const { lanes } = this.#laneList;
    const replays = this.#segments.map(({ replay }) => replay);
    if (!mayReuse) nameJobs(replays, texts, this.#rows.observations);
    const metadata = assembleAllRuns(manifest, this.#segments, { texts, laneList: this.#laneList }, state);
    const { header, threads, parts } = metadata;
    this.#groupColumns.update(this.#rows, lanes, numberThreads(parts));
    this.#updateOpenRows(parts, isFirstPart);
    const tables = viewTables(this.#rows, this.#groupColumns);
    const reuses = mayReuse && threads.length === this.#last?.threads.length;
    if (!reuses) this.#derived = this.#derive(metadata, tables);
    const changes = parts.reduce((sum, { replay }) => sum + replay.activities.changes, 0);
    const areSpansBehind = reuses && changes > this.#derivedAt.changes;
    const { order, gaps, ...derived } = this.#derived!;
    const laneOrder = metadata.lanes.order.concat(order);
    let pending = runsOf({ header }).some((run) => isUpToEnd(run.header)) ? undefined : noPendingPromises;
    const findPending = (): Trace['pendingPromises'] => this.#findPending(metadata, tables);
    const timeBounds = new Map(parts.flatMap(({ replay }) => replay.timeBounds));
    this.#last = {
      header: { ...header, gaps: [...header.gaps, ...gaps] },
      strings: texts.strings,
      sources: texts.sourceTable(),
      lanes: [...lanes],
      laneOrder,
      threads,
      ...tables,
      ...derived,
      ...(areSpansBehind && { spansUntilNs: this.#derivedAt.timeNs }),
      ...(timeBounds.size > 0 && { timeBounds }),
      // It takes O(promises), and most snapshots of a live trace are not analyzed.
      get pendingPromises() {
        pending ??= findPending();
        return pending;
      },
    };
    const trace = this.#clock.convert(this.#last, parts);
    if (!reuses) this.#derivedAt = { timeNs: trace.header.durationNs, changes };
    return trace;
  }

  /** Like {@link snapshot}, but frees the state of the replay as early as it can, so this must be the last call. */
  close(state: RunState): Trace {
    this.#isClosed = true;
    return this.snapshot(state);
  }

  /** Like {@link close}, but compacts the tables. */
  finish(state: RunState): Trace {
    const trace = this.close(state);
    // In the order that keeps the peak lowest. The pending promises need the rows of tasks and promises.
    const [events, slices, waits] = [compactTable(trace.events, true), compactTable(trace.slices, true), compactTable(trace.waits, true)];
    const pendingPromises = compactTable(trace.pendingPromises, true);
    this.#releaseState();
    const compacted = { ...withTables(trace, { events, slices, waits, tasks: compactTable(trace.tasks, true) }), pendingPromises };
    for (const table of ['tasks', 'slices', 'waits', 'events'] as const) this.#rows[table].release();
    return compacted;
  }

  #findPending({ header, parts }: RunMetadata, tables: RowTables): Trace['pendingPromises'] {
    const waiting = this.#waitingTasks.take();
    const pending = assemblePendingPromises(header, parts, tables, waiting);
    freeColumn(waiting);
    if (this.#isClosed) this.#releaseState();
    return pending;
  }

  #releaseState(): void {
    for (const { replay } of this.#segments) replay.state.promises.release();
    this.#rows.tasks.releaseState();
    this.#waitingTasks.clear();
  }

  /** A running slice lasts until now. A waiting task can be ready, although it has not run yet. */
  #updateOpenRows(parts: readonly ThreadPart[], isFirstPart: boolean): void {
    const { tasks, waits } = this.#rows;
    for (const { replay, endNs } of parts) replay.state.extendSlices(isFirstPart ? replay.state.nowNs : endNs);
    const awaitsPromise = (wait: number): boolean => tasks.openWait[waits.task[wait]] === wait && tasks.awaited[waits.task[wait]] !== 0;
    for (const wait of this.#openWaits.drain()) if (awaitsPromise(wait)) this.#openWaits.push(wait);
    for (let wait = this.#last?.waits.count ?? 0; wait < waits.length; wait++) if (awaitsPromise(wait)) this.#openWaits.push(wait);
    this.#waitingTasks.clear();
    for (let at = 0; at < this.#openWaits.length; at++) {
      const wait = this.#openWaits.at(at);
      const task = waits.task[wait];
      parts[this.#groupColumns.thread[task]].replay.state.fillReady(task, wait);
      this.#waitingTasks.push(task);
    }
    if (this.#isClosed) this.#openWaits.clear();
  }

  #derive(metadata: RunMetadata, tables: RowTables): DerivedTables {
    const { events } = this.#rows;
    events.unlinkAll(this.#isClosed);
    linkThreads(metadata, events);
    linkPassedOnLines(
      metadata.parts.map(({ replay }) => replay.pipedLines),
      this.#rows,
    );
    const spans = assembleSpans(metadata.parts);
    blameStalls(spans, tables.tasks, tables.slices);
    const commands = metadata.parts.flatMap(({ replay }) => replay.commands.assemble());
    const activities = metadata.parts.map(({ replay }) => replay.activities.spansById());
    const claims = metadata.parts.flatMap(({ replay }, thread) => replay.claims.assemble(activities[thread]));
    const operations = metadata.parts.flatMap(({ replay }, thread) => replay.operations.assemble(activities[thread]));
    const endedCalls = new Map(metadata.parts.flatMap(({ replay }) => [...replay.endedCalls.byWait]));
    const joins = new Map(metadata.parts.flatMap(({ replay }) => [...replay.joins.byTask]));
    const hasAttribution = claims.length + endedCalls.size > 0 || activities.some(({ size }) => size > 0);
    return {
      aggregates: assembleAggregates(metadata.parts),
      promises: assemblePromises(metadata.parts),
      ...assembleMessages(metadata, this.#rows, tables, this.#derived?.messages, this.#isClosed),
      spans,
      ...(commands.length > 0 && { commands }),
      ...(hasAttribution && { attribution: { claims, activities, operations, endedCalls, joins } }),
      ...assembleCounters(metadata, activityOf(tables, metadata.header.durationNs)),
    };
  }
}

/** Writes the index of each thread into its ranges of events. Returns whether a thread had another index before. */
function numberThreads(parts: readonly ThreadPart[]): boolean {
  let haveMoved = false;
  parts.forEach(({ replay: { eventRanges } }, thread) => {
    if (eventRanges[0].thread === thread) return;
    haveMoved ||= eventRanges[0].thread >= 0;
    for (const range of eventRanges) range.thread = thread;
  });
  return haveMoved;
}

/** The cause of a thread's start is its spawn, and that of a join is the thread's exit. */
function linkThreads({ threads, joins }: RunMetadata, events: EventRows): void {
  joins.spawnedBy.forEach((spawn, thread) => {
    if (spawn !== null) events.link(eventAt(threads[thread], 1), spawn.fromEvent);
  });
  for (const { event, exited } of joins.joins) {
    const exit = eventAt(threads[exited], threads[exited].eventCount);
    if (events.kind[exit] === eventCode.exit) events.link(event, exit);
  }
}

// Replays the records of one thread. Has one method per record, hence its length.

import { eventCode, markCode, outcomeCode, outputCodes, ownerCodes, spanCode, taskCode, transportCode } from '../../model/codes.ts';
import { interruptedExitCode, type RunManifest, unsettledExitCode } from '../../model/contract/launch.ts';
import { sampledName, throttledName } from '../../model/contract/levels.ts';
import type { ThreadHeader } from '../../model/contract/threadHeader.ts';
import type { Ids, StoredValue } from '../../model/facts/fields.ts';
import { type Observation, type ObservationKind, observationTypes, obstacleKinds } from '../../model/facts/observations.ts';
import type { Site } from '../../model/facts/sites.ts';
import { recordedOrigins } from '../../model/kinds/nameOrigins.ts';
import type { SamplerDescription } from '../../model/stored/machine.ts';
import { counterScale } from '../../model/trace/counters.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { isHandoffFact } from '../../model/trace/handoffs.ts';
import type { IgnoredPromise } from '../../model/trace/promiseFacts.ts';
import type { TimeBound } from '../../model/trace/trace.ts';
import { topLevelName } from '../../model/userCode.ts';
import { isAlarm } from '../../model/vocabulary.ts';
import { encodePeerThread } from '../../model/wire/nodePorts.ts';
import { RecordReader } from '../../model/wire/readRecords.ts';
import { type Checkpoint, type Records, unknownAwaited } from '../../model/wire/records.ts';
import { sequels } from '../../model/wire/responses.ts';
import { PipedLines } from '../assemble/passedOnLines.ts';
import { SegmentCounters } from '../counters/sampledSeries.ts';
import { mapRecords } from '../machines/mappedRecords.ts';
import type { PlacedRun } from '../machines/placedRuns.ts';
import { broadcastName } from '../matching/matchBroadcasts.ts';
import { MessageOperationsBuilder } from '../matching/messageOperationsBuilder.ts';
import type { SendName } from '../matching/sendNames.ts';
import type { GrowingRange } from '../rows/eventRows.ts';
import { costOfRows, type RowBudget } from '../rows/rowBudget.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import type { RunRows } from '../rows/runRows.ts';
import { Stalls } from '../stalls/stalls.ts';
import { readStop, type Stop } from '../stalls/stops.ts';
import { SharedMemory } from '../synchronization/sharedMemory.ts';
import type { ThreadSharing } from '../synchronization/threadSharing.ts';
import { Aborts } from './aborts.ts';
import { Activities } from './activities.ts';
import { Claims } from './claims.ts';
import { Commands } from './commands.ts';
import { Coroutines } from './coroutines.ts';
import { EndedCalls } from './endedCalls.ts';
import { IdToRow } from './idToRow.ts';
import { Joins } from './joins.ts';
import { Levels, throttledNote } from './levels.ts';
import { LoopUtilization } from './loopUtilization.ts';
import { NodeFacts } from './nodeFacts.ts';
import { decodeObservation } from './observations.ts';
import { Operations } from './operations.ts';
import { Pauses } from './pauses.ts';
import { Reactions } from './reactions.ts';
import type { ReplayedActivity, ReplayedSpan } from './replayedSpan.ts';
import { createSpan } from './replayedSpan.ts';
import type { ResourceStore } from './resourceState.ts';
import { Resources } from './resources.ts';
import { SendSources } from './sendSources.ts';
import { Settling } from './settling.ts';
import { gapDescriptions, ThreadGaps } from './threadGaps.ts';
import { parseSamplerEnd, parseSamplerHeader, parseThreadHeader } from './threadHeader.ts';
import { ThreadTasks } from './threadTasks.ts';
import { ThreadTexts } from './threadTexts.ts';
import { ValueReplay } from './valueReplay.ts';

/** A thread or process that this thread created. */
export interface Spawn {
  readonly kind: 'thread' | 'process';
  readonly event: number;
  readonly timeNs: number;
  /** Thread id or pid. */
  readonly id: number;
  readonly name: string;
}

/** A child thread or process whose end this thread was notified of. */
export interface ChildExit {
  readonly kind: 'thread' | 'process';
  readonly event: number;
  readonly timeNs: number;
  readonly id: number;
  readonly code: number;
  readonly signal: string;
}

const nameCode = observationTypes.messageName.code;
const aheadCode = observationTypes.messageAhead.code;
const sendSiteCode = observationTypes.sendSite.code;
const stopCode = observationTypes.processStopped.code;
const leftOutCode = observationTypes.valueLeftOut.code;
const spotCode = observationTypes.spot.code;
const valueCode = observationTypes.value.code;
const annotationCode = observationTypes.annotation.code;
/** Shorter work of the tracer would only clutter the timeline. */
const minTracerSpanNs = 5e6;
/** The observations for which the rules keep further objects. */
const analyzedKinds: ReadonlySet<ObservationKind> = new Set(['lockRequested', 'poolUsed', 'jobQueued', 'leaseRequested', ...obstacleKinds]);
const bytesBetweenChecks = 4096;
/** Exit codes of Node.js when nothing is left to do. */
const idleExitCodes: ReadonlySet<number> = new Set([0, unsettledExitCode]);

/**
 * Replays the frames of one thread, in order. Its state can be assembled into a trace at any time between two frames.
 * O(1) per record. Needs about 100 bytes per task and 26 bytes per event.
 */
export class ThreadReplay implements Records {
  header: ThreadHeader | null = null;
  /** Description of the sampler, if the segment contains the launcher's samples instead of the records of a thread. */
  sampling: SamplerDescription | null = null;
  /** Total size of all frames that were read, including the current one. */
  bytes = 0;
  readonly gaps: ThreadGaps;
  readonly pauses: Pauses;
  readonly levels: Levels;
  readonly utilization: LoopUtilization;
  /** Maximum size of the records that are lost if the thread is killed. */
  bufferBytes = 0;
  /** Whether the thread stops buffering while it waits. Earlier releases didn't. */
  reportsWaits = false;
  /** Set if the thread closed its segment properly. */
  ended: { readonly exitCode: number; readonly lost: number } | null = null;
  readonly pipedLines: PipedLines = new PipedLines();
  #lastMark = -1;
  #calledExit = false;
  #ranOutOfWork = false;
  /** Number of its errors that may have ended it. */
  #alarms = 0;
  /** Number of tasks that were on the stack when it ended. */
  #runningAtEnd = 0;
  hasHeapSnapshot = false;
  /** Number of its stalls, gaps and observations of {@link analyzedKinds}. */
  #analyzed = 0;
  readonly budget: RowBudget;
  readonly state: ThreadTasks;
  readonly spawns: Spawn[] = [];
  readonly childExits: ChildExit[] = [];
  readonly spans: ReplayedSpan[] = [];
  readonly stops: Stop[] = [];
  readonly #sendSources = new SendSources();
  /** The times in which Node.js has loaded a part of itself. */
  readonly nodeLoads: TimeRange[] = [];
  /** The times in which a synchronous call has waited for a child process. */
  readonly syncChildren: TimeRange[] = [];
  readonly activities: Activities = new Activities();
  readonly operations: Operations;
  /** Unique notes from the tracer about what it could not record. */
  readonly notes: Set<string> = new Set();
  readonly messages: MessageOperationsBuilder;
  readonly node: NodeFacts;
  readonly values: ValueReplay;
  readonly commands: Commands;
  readonly claims: Claims = new Claims();
  readonly endedCalls: EndedCalls;
  readonly joins: Joins;
  readonly counters: SegmentCounters = new SegmentCounters();
  readonly #reader = new RecordReader();
  readonly #settling: Settling;
  readonly #coroutines: Coroutines;
  readonly #reactions: Reactions;
  readonly #resources: Resources;
  readonly #aborts: Aborts;
  readonly #stalls: Stalls = new Stalls(this.spans);
  readonly #promiseIds: IdToRow = new IdToRow();
  /** Set if the creator of a terminated worker has written its last records, which have a later time: that of its own last record. */
  #terminatedAfterNs: number | undefined;
  #checkpointAt = 0;
  /** End of the last stall. */
  #lastStallNs = 0;
  readonly #memory: SharedMemory;
  readonly sharing: ThreadSharing;
  #nextSite = 0;

  /** `promise`: its row, if the thread has no gaps. `alternatives`: how many of the next rows can be the result instead. */
  readonly ignoredCalls: (Pick<IgnoredPromise, 'source' | 'caller' | 'returnedNs'> &
    Readonly<Record<'promise' | 'alternatives', number>>)[] = [];
  readonly eventRanges: GrowingRange[] = [];
  /** Its part of `Trace.timeBounds`. */
  readonly timeBounds: [event: number, bound: TimeBound][] = [];
  readonly #ids: ThreadTexts;
  readonly #observations: RunRows['observations'];
  readonly #observedIds: Ids = { site: (id) => this.#ids.sourceOf(id), promise: (id) => this.#promiseIds.rowOf(id) };
  readonly #recordedText = (id: number): string => this.#ids.recorded(id);

  /** Set in a merged trace. */
  readonly run: PlacedRun | undefined;
  readonly #map: ((recordedNs: number) => number) | undefined;
  readonly #records: Records;

  constructor(manifest: RunManifest, rows: RunRows, messages: MessageOperationsBuilder = new MessageOperationsBuilder(), run?: PlacedRun) {
    const { level, excerpt } = run?.manifest ?? manifest;
    this.run = run;
    this.#map = run?.createMapping();
    this.#records = this.#map === undefined ? this : mapRecords(this, this.#map);
    this.gaps = new ThreadGaps(excerpt === undefined ? 'expired' : 'notLoaded');
    const state = new ThreadTasks(rows);
    this.levels = new Levels(level, rows.texts);
    this.operations = new Operations(this.activities, rows.texts);
    this.utilization = new LoopUtilization(state);
    this.#ids = new ThreadTexts(rows.texts);
    this.#observations = rows.observations;
    this.budget = rows.budget;
    this.messages = messages;
    this.node = new NodeFacts(state, rows.observations !== undefined);
    this.values = new ValueReplay(state, rows.values);
    this.commands = new Commands(state, this.activities, this.levels);
    this.endedCalls = new EndedCalls(state);
    this.joins = new Joins(state);
    this.state = state;
    this.#settling = new Settling(state);
    this.#coroutines = new Coroutines(state, this.#settling);
    this.#reactions = new Reactions(state, this.#settling);
    this.#resources = new Resources(state, this.#settling, this.#stalls, rows.observations !== undefined);
    this.pauses = new Pauses(state, this.spans);
    this.#aborts = new Aborts(state);
    this.#memory = new SharedMemory(state);
    this.sharing = this.#memory.sharing;
  }

  /**
   * Replays the records that start in the range [from, until) of a frame. To replay a frame in several steps, continue at the returned
   * offset. O(bytes).
   * @returns the offset after the last record
   * @throws TraceFormatError at the first unreadable record or when the budget is spent, after replaying the records before it
   */
  push(frame: Uint8Array, from = 0, until: number = frame.length): number {
    if (from === 0) {
      this.bytes += frame.length;
      this.budget.bytes += frame.length;
    }
    try {
      let at = from;
      while (at < until) at = this.#readWithinBudget(frame, at, Math.min(until, at + bytesBetweenChecks));
      return at;
    } finally {
      this.state.events.assignTo(this.eventRanges);
    }
  }

  #readWithinBudget(frame: Uint8Array, from: number, until: number): number {
    this.budget.check();
    const before = this.#costOfRows();
    const hadHeader = this.header !== null;
    try {
      return this.#reader.read(frame, this.#records, from, until);
    } finally {
      this.budget.spent += this.#costOfRows() - before;
      if (!hadHeader && this.header !== null) this.budget.addThread();
    }
  }

  /** Only the changes during a replay have a meaning, because some tables are shared with other threads. */
  #costOfRows(): number {
    const { events, promises, tasks, slices, waits, texts, groups, aggregates, stack } = this.state;
    const definitions = texts.sites.length + texts.fileCount + this.messages.endpoints.length + this.counters.series.length;
    // An activity also becomes a span.
    const spans = this.spans.length + 2 * this.activities.list.length;
    const attributed = this.claims.size + this.endedCalls.size + this.joins.byTask.size;
    return costOfRows({
      events: events.length,
      slices: slices.added,
      waits: waits.added,
      promises: promises.length,
      tasks: tasks.length,
      values: this.values.size,
      unfinishedCalls: this.#coroutines.unfinishedCount,
      runningTasks: stack.depth + this.#runningAtEnd,
      resources: this.#resources.createdCount,
      combinators: aggregates.addedCount,
      entries: (this.#observations?.length ?? 0) + texts.strings.length + this.messages.size + this.sharing.size + attributed,
      sockets: this.messages.socketCount,
      objects: definitions + spans + this.ignoredCalls.length + this.childExits.length + this.node.size + this.node.inner.size,
      analyzed: this.#analyzed,
      nodes: this.node.mentioned.size + this.node.inner.instances.size,
      subjects: groups.own.length + this.spawns.length + this.#alarms + this.activities.testCount,
    });
  }

  /** Adds an exit that only another thread has recorded. No records may follow. */
  addExit(timeNs: number): void {
    const exit = this.state.events.add(timeNs, eventCode.exit, -1, 0, -1);
    if (!this.node.hasStopSignal) this.timeBounds.push([exit, 'latest']);
    this.state.events.assignTo(this.eventRanges);
  }

  /** Adds the send of a worker that was ended within `postMessage`. Only its exit may follow. */
  addAnnouncedSend(): void {
    const announced = this.messages.endAhead();
    if (announced === undefined) return;
    if (!announced.isTimed) this.timeBounds.push([this.state.events.length, 'earliest']);
    // Of the calls of `postMessageToThread`, only those to the main thread are announced.
    const code = this.messages.transportOf(announced.endpoint) === transportCode.workerMessage ? encodePeerThread(0) : 0;
    this.send(this.#terminatedAfterNs ?? this.state.nowNs, announced.endpoint, code, []);
    this.messages.forgetLastSend();
    this.state.events.assignTo(this.eventRanges);
  }

  /** Frees what only further records would need. None may follow. */
  releaseLookups(): void {
    this.#resources.release();
    this.#coroutines.release();
  }

  /** See {@link Resources.forgetSettled}. */
  forgetResources(beforeNs: number, repeating: Set<number>, store: ResourceStore): void {
    this.#resources.forgetSettled(beforeNs, repeating, this.header?.threadId !== 0, store);
  }

  /** Replaces the rows of tasks and promises that the state refers to, outside of its tables. */
  replaceRows(replacer: RowReplacer): void {
    for (const part of [this.state, this.sharing, this.#settling, this.#coroutines, this.#resources]) part.replaceRows(replacer);
  }

  /** Removes rows. `tasks`, `promises`: the rows to keep, ascending. `newTask`: see {@link Coroutines.removeTasks}. */
  keepRows(tasks: Uint32Array, promises: Uint32Array, newTask: (row: number) => number): void {
    const { state } = this;
    state.tasks.keepRows(tasks);
    state.promises.keepRows(promises);
    state.aggregates.keepRows(promises);
    this.#promiseIds.keepRows(promises, state.promises.removed);
    this.#coroutines.removeTasks(newTask);
  }

  /** Returns the row of a promise for a record that concerns more than whether it has settled. */
  #rowOfWhole(promise: number): number {
    const row = this.#promiseIds.rowOf(promise);
    const { promises } = this.state;
    if (row > 0 && row === promises.removed) promises.needsRemoved = true;
    return row;
  }

  /** Number of records that were replayed. */
  get records(): number {
    return this.#reader.records;
  }

  /** See `Thread.isFinished`. */
  get isFinished(): boolean {
    if (this.#ranOutOfWork) return true;
    if (this.ended === null || this.#calledExit) return false;
    // The creator of a terminated worker writes its last record, with exit code 1.
    const mayBeForced = this.#alarms > 0 || (this.header?.threadId !== 0 && this.ended.exitCode === 1);
    return !mayBeForced || idleExitCodes.has(this.ended.exitCode);
  }

  #takeSite(): number {
    const site = this.#nextSite;
    this.#nextSite = 0;
    return site;
  }

  thread(headerJson: string): void {
    if (this.records > 0) return;
    const recorded = parseThreadHeader(headerJson);
    const header = this.#map === undefined ? recorded : { ...recorded, startNs: this.#map(recorded.startNs) };
    const { state } = this;
    this.header = header;
    this.bufferBytes = header.bufferBytes;
    this.#resources.knowsServerEnds = header.omitsEnds !== true;
    state.nowNs = header.startNs;
    const start = state.events.add(header.startNs, eventCode.start, state.tasks.length, 0, -1, state.texts.intern(header.name));
    const root = state.createLate(taskCode.root, state.groups.groupOf(taskCode.root, topLevelName, 0), -1, header.startNs);
    state.tasks.createEvent[root] = start;
    this.#coroutines.setRoot(root);
    state.push(root, start);
  }

  string(text: string): void {
    this.#ids.addRecorded(text);
  }

  sourceFile(path: string, sites: readonly Site[]): void {
    this.#ids.addFile(path, sites);
  }

  enter(time: number, site: number): void {
    this.#coroutines.enter(time, this.#ids.sourceOf(site));
  }

  exit(time: number, task: number): void {
    const call = this.#coroutines.exit(time, task);
    if (call >= 0 && this.state.stack.depth === 0 && this.#lacksPromises) this.endedCalls.onExit(call);
  }

  throwing(task: number): void {
    this.#coroutines.throwing(task);
  }

  suspend(time: number, task: number, site: number, awaited: number): void {
    this.#coroutines.suspend(
      time,
      task,
      this.#ids.sourceOf(site),
      awaited > 0 ? this.#promiseIds.rowOf(awaited) || unknownAwaited : awaited,
    );
  }

  resume(time: number, task: number): void {
    const resumed = this.#coroutines.resume(time, task);
    if (resumed < 0 || !this.#lacksPromises) return;
    this.endedCalls.onResume(resumed);
    this.commands.onResume(resumed);
  }

  /** Whether a wait can be for a promise without records, because the thread has been at level `watch`. Totals need no links. */
  get #lacksPromises(): boolean {
    return this.levels.hasSpans && this.#observations !== undefined;
  }

  returnPromise(task: number, promise: number): void {
    this.#coroutines.returnPromise(task, this.#promiseIds.rowOf(promise));
  }

  resumeYield(time: number, task: number): void {
    this.#coroutines.resumeYield(time, task);
  }

  forAwait(time: number, task: number, site: number): void {
    this.#coroutines.forAwait(time, task, this.#ids.sourceOf(site));
  }

  promise(parent: number): void {
    this.#promiseIds.allocate();
    const promise = this.#reactions.promise(this.#promiseIds.rowOf(parent), this.#coroutines.takeCreator(), this.#takeSite());
    if (parent === 0) this.#coroutines.lastPromise = promise;
  }

  settle(time: number, promise: number): void {
    this.state.nowNs = time;
    const row = this.#promiseIds.rowOf(promise);
    const wokenBy = this.#memory.beforeSettle(row);
    this.#coroutines.generators.dropped.settle(row);
    this.#settling.settle(row);
    if (wokenBy >= 0) this.#memory.afterSettle(row, wokenBy);
    this.#aborts.attributeSettle(row);
    this.commands.onSettle(row);
    if (this.activities.list.length > 0) this.joins.onSettle(row, this.#settling.reaction);
  }

  reactionStart(time: number, promise: number): void {
    this.#reactions.start(time, this.#rowOfWhole(promise));
  }

  reactionEnd(time: number, promise: number): void {
    this.#reactions.end(time, this.#promiseIds.rowOf(promise));
  }

  createdAt(site: number): void {
    this.#nextSite = this.#ids.sourceOf(site);
  }

  asyncInit(time: number, asyncId: number, type: number, trigger: number): void {
    this.#resources.init(time, asyncId, this.#ids.recorded(type), trigger, this.#takeSite());
  }

  asyncBefore(time: number, asyncId: number): void {
    this.#resources.before(time, asyncId);
    this.#aborts.before(time, asyncId);
    if (this.#lacksPromises && this.#startsTurn()) this.#endTurn();
  }

  /** Ticks and microtasks are a part of the callback before them. */
  #startsTurn(): boolean {
    const { stack, tasks } = this.state;
    return stack.depth === 1 && tasks.kind[stack.task] !== taskCode.tick && tasks.kind[stack.task] !== taskCode.microtask;
  }

  #endTurn(): void {
    this.endedCalls.endTurn();
    this.commands.endTurn();
  }

  asyncAfter(time: number, asyncId: number): void {
    this.#aborts.after(time, asyncId);
    this.#resources.after(time, asyncId);
  }

  listener(site: number): void {
    this.#resources.startListener(this.#ids.sourceOf(site));
  }

  asyncAborts(asyncId: number): void {
    this.#aborts.addTimer(asyncId);
  }

  abort(time: number): void {
    this.#aborts.begin(time);
  }

  abortEnd(time: number): void {
    this.#aborts.end(time);
  }

  asyncCancel(time: number, asyncId: number): void {
    this.#resources.cancel(time, asyncId);
  }

  spawnThread(time: number, threadId: number, name: string): void {
    this.spawns.push({ kind: 'thread', event: this.#event(time, eventCode.spawn, name), timeNs: time, id: threadId, name });
  }

  spawnProcess(time: number, pid: number, command: string): void {
    this.spawns.push({ kind: 'process', event: this.#event(time, eventCode.spawn, command), timeNs: time, id: pid, name: command });
  }

  threadExited(time: number, threadId: number, code: number): void {
    const event = this.#event(time, eventCode.join, `exit code ${code}`);
    this.childExits.push({ kind: 'thread', event, timeNs: time, id: threadId, code, signal: '' });
  }

  processExited(time: number, pid: number, exitCode: number, exitSignal: string): void {
    const [code, signal] = exitCode === interruptedExitCode ? [0, 'SIGINT'] : [exitCode, exitSignal];
    const event = this.#event(time, eventCode.join, signal === '' ? `exit code ${code}` : signal);
    this.childExits.push({ kind: 'process', event, timeNs: time, id: pid, code, signal });
  }

  checkpoint(time: number, checkpoint: Checkpoint): void {
    const { state } = this;
    // A thread's own checkpoint counts at least its top-level code.
    this.#terminatedAfterNs = checkpoint.tasks === 0 && this.header?.threadId !== 0 ? state.nowNs : undefined;
    this.#ids.resumeFrom(checkpoint.strings, checkpoint.sites);
    this.sharing.resumeFrom(checkpoint.shared);
    this.counters.resumeFrom(checkpoint.series);
    this.#promiseIds.skipTo(checkpoint.promises);
    this.#coroutines.skipTo(checkpoint.tasks);
    this.messages.skipTo(checkpoint.endpoints);
    const gap = this.gaps.closeGap(time, checkpoint, this.records - this.#checkpointAt, state.nowNs);
    this.#checkpointAt = this.records;
    if (gap !== null) this.#endGap(time, `${gap.records} records ${gapDescriptions[gap.reason].text}`);
    state.nowNs = time;
  }

  /** Adds the span of a gap, and suspends all tasks, because it is unknown which ones are still running. */
  #endGap(time: number, text: string): void {
    const { state } = this;
    this.spans.push(createSpan(spanCode.gap, state.nowNs, time, state.texts.intern(text), -1));
    this.#analyzed++;
    this.activities.skipGap(state.nowNs, time);
    this.#endTurn();
    this.messages.forgetLastSend();
    this.node.skipGap();
    this.pauses.end(state.nowNs);
    state.suspendAll();
    this.counters.resumedNs = time;
    this.utilization.restart(time);
    this.#settling.reaction = 0;
    this.#settling.forget();
    this.#aborts.forget();
  }

  gapStart(time: number, reason: number): void {
    this.state.nowNs = time;
    this.gaps.openGap(time, reason);
    this.activities.skipGap(time, time);
  }

  buffering(bytes: number): void {
    this.bufferBytes = bytes;
    this.reportsWaits ||= bytes === 0;
  }

  end(time: number, exitCode: number, lost: number): void {
    const { state } = this;
    state.suspendIterations();
    this.addAnnouncedSend();
    if (state.hasLeftEntry) state.unwindTo(0);
    state.nowNs = time;
    if (this.header?.omitsEnds === true && this.#isInCall()) this.#calledExit = true;
    this.#runningAtEnd += state.stack.depth;
    while (state.stack.depth > 0) state.pop();
    if (state.root >= 0 && state.tasks.openWait[state.root] < 0) state.finish(state.root, outcomeCode.finished);
    const exit = state.events.add(time, eventCode.exit, state.root, 0, -1, state.texts.intern(`exit code ${exitCode}`));
    if (this.#terminatedAfterNs !== undefined) this.timeBounds.push([exit, 'latest']);
    this.ended = { exitCode, lost };
  }

  /** Whether code is running. The end of top-level code has no record; only after an `await`, at level `full`, a reaction shows it. */
  #isInCall(): boolean {
    const { stack, tasks, root } = this.state;
    if (stack.top === undefined) return false;
    return stack.task !== root || (this.levels.level === 'full' && stack.top.event !== tasks.createEvent[root]);
  }

  /** Adds an event with a name to the running task. */
  #event(time: number, kind: number, name: string, detail = 0, site = 0): number {
    const { state } = this;
    state.nowNs = time;
    return state.events.add(time, kind, state.stack.task, site, -1, state.texts.intern(name), detail);
  }

  endpoint(transport: number, key: string): void {
    // If the channel has no messages, its name would be missing from the exported texts.
    if (transport === transportCode.broadcastChannel) this.state.texts.intern(broadcastName(key));
    this.messages.endpoint(this.state.nowNs, transport, key);
  }

  endpointSnapshot(endpoint: number, transport: number, key: string, sent: number, received: number): void {
    this.messages.endpointSnapshot(this.state.nowNs, endpoint, transport, key, sent, received);
  }

  endpointKey(endpoint: number, key: string): void {
    this.messages.endpointKey(endpoint, key);
  }

  endpointHandle(endpoint: number, asyncId: number): void {
    this.messages.setOpening(endpoint, this.#resources.openingOf(asyncId));
  }

  endpointClosed(time: number, endpoint: number): void {
    this.state.nowNs = time;
    this.messages.endpointClosed(time, endpoint);
  }

  send(time: number, endpoint: number, bytes: number, moved: readonly number[]): void {
    const event = this.#event(time, eventCode.send, '', this.messages.transportOf(endpoint));
    this.#sendSources.sent(this.state.events, event, endpoint);
    // On TCP, this record stands for a refused connection, and has the time of the refusal.
    if (this.messages.transportOf(endpoint) === transportCode.tcp) this.timeBounds.push([event, 'latest']);
    this.sharing.send(this.messages.add('send', time, event, endpoint, 0, bytes, moved));
  }

  receive(time: number, endpoint: number, bytes: number, moved: readonly number[]): void {
    const event = this.#event(time, eventCode.receive, '', this.messages.transportOf(endpoint));
    this.messages.add('receive', time, event, endpoint, 0, bytes, moved);
  }

  write(time: number, endpoint: number, start: number, bytes: number): void {
    const event = this.#event(time, eventCode.send, '', this.messages.transportOf(endpoint));
    this.#sendSources.sent(this.state.events, event, endpoint);
    this.messages.add('write', time, event, endpoint, start, bytes);
  }

  read(time: number, endpoint: number, start: number, bytes: number): void {
    const event = this.#event(time, eventCode.receive, '', this.messages.transportOf(endpoint));
    this.messages.add('read', time, event, endpoint, start, bytes);
  }

  http(time: number, endpoint: number, mark: number, offset: number, name: string, status: number, sequel: number): void {
    this.state.nowNs = time;
    this.messages.http(endpoint, mark, { offset, name, status, sequel: sequels[sequel] ?? 'bytes' });
  }

  shared(bytes: number, key: string): void {
    this.sharing.shared(bytes, key);
  }

  sharedInMessage(buffers: readonly number[]): void {
    this.sharing.sharedInMessage(buffers);
  }

  workerDataSent(threadId: number, buffers: readonly number[]): void {
    this.sharing.sendWorkerData(threadId, buffers);
  }

  workerDataReceived(buffers: readonly number[]): void {
    this.sharing.workerDataReceived = buffers;
  }

  notify(time: number, duration: number, buffer: number, offset: number, woken: number): void {
    this.#memory.notify(time, duration, buffer, offset, woken, this.#takeSite());
  }

  sleep(time: number, buffer: number, offset: number): void {
    this.#memory.sleep(time, buffer, offset, this.#takeSite());
  }

  awake(time: number, result: number): void {
    this.#memory.awake(time, result);
  }

  waitAsync(time: number, promise: number, buffer: number, offset: number, timeout: number): void {
    this.#memory.waitAsync(time, this.#rowOfWhole(promise), buffer, offset, timeout);
  }

  aggregate(mode: number, promise: number, made: number): void {
    const row = this.#rowOfWhole(promise);
    if (row > 0) this.state.aggregates.add(mode, row, made);
  }

  mark(time: number, kind: number, text: string): void {
    this.#lastMark = this.#event(time, eventCode.mark, text, kind, this.#takeSite());
    if (kind === markCode.note) this.notes.add(text);
    if (kind === markCode['process.exit']) this.#calledExit = true;
    if (isAlarm(kind)) this.#alarms++;
  }

  span(time: number, kind: number, startedAgo: number, duration: number, text: string): void {
    const { state } = this;
    state.nowNs = time;
    const fromNs = Math.max(0, time - startedAgo);
    // Stalls of a thread can't overlap.
    const startNs = kind === spanCode.stall ? Math.max(fromNs, this.#lastStallNs) : fromNs;
    const endNs = Math.max(startNs, fromNs + duration);
    const span = createSpan(kind, startNs, endNs, state.texts.intern(text), state.stack.task);
    if (kind !== spanCode.stall) {
      this.spans.push(span);
      return;
    }
    this.#analyzed++;
    this.#lastStallNs = endNs;
    this.utilization.addStall(startNs, endNs);
    this.#stalls.add(span, time, this.header?.threadId !== 0);
  }

  activityStart(time: number, id: number, kind: number, name: string): void {
    this.state.nowNs = time;
    this.activities.start(time, id, kind, this.state.texts.intern(name), kind === spanCode.outgoing ? this.state.stack.task : -1);
    const task = !this.levels.isWatching && this.#observations !== undefined ? this.state.stack.task : -1;
    const findOuter = (): number => (task < 0 ? 0 : this.claims.findActivity(this.state, this.activities));
    const isInner = kind === spanCode.operation && this.operations.start(id, task, findOuter);
    if (ownerCodes.has(kind) && !isInner) this.claims.add('start', task, id);
  }

  lateActivityStart(time: number, id: number, kind: number, name: string, startedAgo: number): void {
    this.state.nowNs = time;
    const nameIndex = this.state.texts.intern(name);
    this.activities.start(Math.max(this.header?.startNs ?? 0, time - startedAgo), id, kind, nameIndex);
    if (kind === spanCode.operation) this.operations.start(id, -1, () => 0);
    else this.operations.noteRecord(id, nameIndex);
  }

  activityStatus(id: number, status: number): void {
    this.activities.setStatus(id, this.#resultOf('', status));
  }

  traceId(id: number, traceId: string): void {
    this.activities.setTraceId(id, this.state.texts.intern(traceId));
  }

  activityEnd(time: number, id: number, kind: number, name: string, site: number, outcome: number, detail: string, status: number): void {
    const { texts } = this.state;
    this.state.nowNs = time;
    this.activities.end(time, id, kind, texts.intern(name), {
      outcome,
      source: this.#ids.sourceOf(site),
      ...this.#resultOf(detail, status),
    });
    this.operations.noteRecord(id, texts.intern(name));
  }

  #resultOf(detail: string, status: number): Pick<ReplayedActivity, 'detail' | 'status'> {
    return { status, detail: this.state.texts.intern(status === 0 ? detail : `HTTP ${status}`) };
  }

  #noteValue(previousNs: number, timeNs: number): void {
    const { onlyValues } = this.state;
    if (previousNs !== onlyValues.toNs) onlyValues.fromNs = previousNs;
    onlyValues.toNs = timeNs;
  }

  observation(time: number, kind: number, site: number, values: readonly StoredValue[]): void {
    const lastActiveNs = this.state.nowNs;
    this.state.nowNs = time;
    if (kind === valueCode || kind === spotCode || kind === leftOutCode) this.#noteValue(lastActiveNs, time);
    // Not decoded like the others, because there are some for each message.
    if (kind === valueCode) return this.values.add(this.#ids.sourceOf(site), values);
    if (kind === spotCode) return this.values.define(this.#observedIds.site(site), values);
    if (kind === leftOutCode) return;
    if (kind === nameCode)
      return void this.messages.name(this.#sendName(values[0], values[2], values[3]), Number(values[1]) || 0, Number(values[4]) || 0);
    if (kind === aheadCode) {
      this.#sendSources.announce(Number(values[0]));
      return void this.messages.announce(Number(values[0]), this.#sendName(values[1], values[2], values[3]), values[4] === 1);
    }
    if (kind === sendSiteCode) return this.#sendSources.set(this.state.events, this.#observedIds.site(site), values[0] === 1);
    if (kind === annotationCode) return this.node.annotate(values, this.#observedIds.site(site), this.messages.length);
    if (kind === stopCode) return void this.stops.push(readStop(time, values));
    // The segment of the launcher has no task, which the other observations need.
    if (this.sampling !== null) return;
    if (kind === observationTypes.userCodeInReaction.code) {
      this.#reactions.runsUserCode(site !== 0);
      if (site === 0) return;
    }
    const observation = decodeObservation(this.state, this.#observedIds, kind, site, values);
    // It is written when the next turn starts. Code whose end has no record, such as top-level code, has not run until then.
    if (observation?.kind === 'busyTurn') this.state.nowNs = lastActiveNs;
    if (observation?.kind === 'link')
      return this.messages.link(time, observation, () =>
        this.#event(time, eventCode.receive, '', this.messages.transportOf(observation.endpoint)),
      );
    if (observation?.kind === 'callTakes' && this.claims.isInActivity(this.state, this.activities))
      this.activities.ignore(observation.activity);
    if (observation?.kind === 'callTakes') return;
    if (observation?.kind === 'operationOpened') this.operations.announce(observation);
    if (observation?.kind === 'handoffReceived' && this.activities.isIgnored(observation.activity)) return;
    if (observation !== null && isHandoffFact(observation))
      this.messages.handoff(observation, (side) => this.#event(time, eventCode[side], '', transportCode.broker, observation.source));
    if (observation?.kind === 'streamStage') return this.#resources.stage(this.#ids.sourceOf(site), observation.isOver);
    if (observation?.kind === 'loopWaits') return this.#reactions.loopWaits();
    if (observation?.kind === 'tracerWork' && time - observation.startNs >= minTracerSpanNs)
      this.spans.push(createSpan(spanCode.tracer, observation.startNs, time, this.state.texts.intern('Trace Concurrency'), -1));
    if (observation?.kind === 'nodeLoading') this.nodeLoads.push({ fromNs: observation.startNs, toNs: observation.endNs });
    if (observation?.kind === 'syncChild') this.syncChildren.push({ fromNs: observation.startNs, toNs: time });
    if (observation?.kind === 'timerOverdue') this.state.lateTimer.start(Math.max(observation.dueNs, this.stops.at(-1)?.toNs ?? 0));
    if (observation !== null) this.#coroutines.generators.observe(observation);
    if (observation?.kind === 'ranOutOfWork') this.#ranOutOfWork = true;
    if (observation?.kind === 'moduleEntry') this.state.entry = 'ahead';
    if (observation?.kind === 'heapSnapshot') this.hasHeapSnapshot = true;
    if (observation?.kind === 'tlsSession') return this.messages.setSession(observation.endpoint, observation.session);
    if (observation !== null && this.node.inner.take(observation, this.#recordedText)) return;
    if (observation === null || this.values.take(observation) || this.node.take(observation) || this.#observations === undefined) return;
    if (observation.kind === 'linePiped' || observation.kind === 'outputTags') return this.#takePipedLine(observation);
    if (observation.kind === 'command') return this.commands.take(observation, this.#recordedText);
    if (observation.kind === 'commandContent') return this.commands.takeContent(observation, this.#recordedText);
    if (observation.kind === 'commandStack') return this.commands.takeStack(observation);
    if (observation.kind === 'thenableReturned' && this.commands.returns.take(observation)) return;
    if (observation.kind === 'answerHandled') return this.commands.onHandled();
    if (observation.kind === 'claim') return this.claims.add(observation.claim, this.state.stack.task, observation.activity);
    this.#observations.push(observation);
    if (analyzedKinds.has(observation.kind)) this.#analyzed++;
    if (observation.kind !== 'ignoredPromise') return;
    const { source, task: caller, newer, alternatives } = observation;
    this.ignoredCalls.push({ source, caller, returnedNs: time, promise: this.state.promises.length - 1 - newer, alternatives });
  }

  #takePipedLine(fact: Observation<'linePiped' | 'outputTags'>): void {
    const { piped, printed } = this.pipedLines;
    if (fact.kind === 'outputTags' && this.#lastMark >= 0) printed.push({ event: this.#lastMark, tags: fact.tags });
    if (fact.kind !== 'linePiped' || !outputCodes.has(fact.mark)) return;
    const event = this.#event(fact.timeNs, eventCode.mark, '', markCode.pipedLine, fact.source);
    piped.push({ event, mark: fact.mark, tag: fact.tag });
  }

  get resultPromises(): Iterable<number> {
    return this.#coroutines.generators.dropped.byPromise.keys();
  }

  #sendName(name?: StoredValue, origin?: StoredValue, values?: StoredValue): SendName | undefined {
    const known = origin ? recordedOrigins[Number(origin) - 1] : 'content';
    return (
      known &&
      this.messages.names.read(this.#ids.recorded(Number(name)), known, typeof values === 'string' ? values : '', this.#observedIds.site)
    );
  }

  pauseStart(time: number): void {
    this.pauses.start(time);
  }

  pauseEnd(time: number): void {
    this.pauses.end(time);
  }

  samplingStart(time: number): void {
    this.#startWatch(time, sampledName);
  }

  watchStart(time: number): void {
    this.#startWatch(time, '');
  }

  throttleStart(time: number): void {
    this.#startWatch(time, throttledName);
    this.notes.add(throttledNote);
  }

  #startWatch(time: number, name: string): void {
    const { isWatching } = this.levels;
    if (!isWatching) this.state.suspendIterations();
    this.state.nowNs = time;
    this.levels.startWatch(time, name, this.records);
    this.utilization.wasWatching = true;
    if (isWatching) return;
    this.#coroutines.startWatch();
    this.#resources.startWatch();
  }

  lookStart(time: number, reason: number): void {
    this.state.nowNs = time;
    if (this.levels.isWatching || !this.levels.hasSpans) this.#coroutines.endWatch();
    this.levels.startLook(time, reason, this.records);
  }

  skipTasks(count: number): void {
    this.#coroutines.skip(count);
  }

  turnEnd(time: number): void {
    this.state.beginOnEmptyStack(time, false);
    this.#coroutines.turnEndNs = time;
    this.endedCalls.endTurn();
  }

  sampler(headerJson: string): void {
    if (this.header !== null) return;
    this.sampling ??= parseSamplerHeader(headerJson);
    this.counters.startFile();
  }

  series(time: number, kind: number, pid: number, osThread: number, name: string): void {
    this.state.nowNs = time;
    // Each file of a thread repeats the definitions.
    if (this.counters.series.length === 0) this.utilization.restart(time);
    this.counters.define(time, kind, pid, osThread, name);
  }

  sample(time: number, series: number, value: number): void {
    this.state.nowNs = time;
    this.counters.sample(time, series, value);
    if (this.counters.kindOf(series) === 'eventLoop') this.utilization.sample(value * counterScale.part, this.levels.isWatching);
  }

  seriesEnd(time: number, series: number): void {
    this.state.nowNs = time;
    this.counters.end(time, series);
  }

  samplerEnd(time: number, endJson: string): void {
    this.state.nowNs = time;
    if (this.sampling?.end === null) this.sampling = { ...this.sampling, end: parseSamplerEnd(endJson) };
  }
}

// The index from which rows and tiles are built: the rows of a trace by lane, in the order in which they are drawn.

import { continueTrace } from '../analysis/oncePerTrace.ts';
import type { EventIndex, LaneIndex, TaskIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { runOf } from '../model/trace/runs.ts';
import { threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';
import { isUserSource, topLevelName } from '../model/userCode.ts';
import { codeOf, eventKinds, outcomes } from '../model/vocabulary.ts';
import { type ActivityRows, arrangeActivities } from './activityRows.ts';
import { SliceTracks } from './calls/sliceTracks.ts';
import type { TaskIntervals } from './calls/taskGroup.ts';
import { TaskGroup } from './calls/taskGroup.ts';
import { CounterTracks } from './counters/counterTracks.ts';
import { huesOf } from './hue.ts';
import { MessageLookup } from './threads/messageLookup.ts';
import { isPointEvent, ThreadMarks } from './threads/threadMarks.ts';
import { drawnSpansByThread, type ThreadSpans } from './threads/threadSpans.ts';
import { UserSlices } from './threads/userSlices.ts';
import { GrowingTrack } from './tracks/growingTrack.ts';
import type { Intervals, Track } from './tracks/track.ts';
import { resizeColumn } from './tracks/trackBuilder.ts';

const settle = codeOf(eventKinds, 'settle');
const rejected = codeOf(outcomes, 'rejected');

interface ThreadItems {
  /** The slices at depth 0. */
  readonly outermost: GrowingTrack;
  readonly user: UserSlices;
  readonly marks: ThreadMarks;
}

/** Tracks are built when they first become visible. */
export class TraceIndex implements TaskIntervals {
  readonly trace: Trace;
  readonly slices: Intervals;
  /** Their weight is the time in which the task was ready. */
  readonly waits: Intervals;
  /** By lane: the lanes directly below it, in the order of the timeline. */
  readonly children: readonly (readonly number[])[];
  readonly hueOfLane: Uint8Array;
  readonly isUserLane: Uint8Array;
  /** By lane; only lanes with tasks have a group. */
  readonly groups: Map<number, TaskGroup>;
  /** The settle events of rejected tasks, in order of time. Has only lanes with such tasks. */
  readonly rejections: Map<LaneIndex, EventIndex[]>;
  /** By task. */
  readonly positionInGroup: Uint32Array;
  /** By thread. */
  readonly threads: readonly ThreadItems[];
  readonly spans: readonly ThreadSpans[];
  readonly sliceTracks: SliceTracks;
  readonly activities: ActivityRows;
  readonly messages: MessageLookup;
  readonly counters: CounterTracks;

  /**
   * O(lanes + rows that `earlier` does not have).
   * @param earlier - the index of an earlier snapshot of the same trace, which can't be used afterwards
   */
  constructor(trace: Trace, earlier?: TraceIndex) {
    const base = earlier?.trace.tasks.revision === trace.tasks.revision ? earlier : undefined;
    if (base?.trace.threads.every(({ lane }, thread) => lane === trace.threads[thread].lane)) continueTrace(trace, base.trace);
    const { tasks, slices, waits, header } = trace;
    const openEnd = header.durationNs;
    this.trace = trace;
    this.slices = { start: slices.startNs, end: slices.endNs, weightFrom: slices.startNs, openEnd };
    this.waits = { start: waits.startNs, end: endsOfWaits(trace), weightFrom: waits.readyNs, openEnd };
    this.children = childrenOf(trace);
    this.hueOfLane = base?.hueOfLane.length === trace.lanes.length ? base.hueOfLane : huesOf(trace);
    this.isUserLane = Uint8Array.from(trace.lanes, ({ source, name }) =>
      Number(source === 0 ? name === topLevelName : isUserSource(trace, source)),
    );
    this.groups = base?.groups ?? new Map();
    this.rejections = base?.rejections ?? new Map();
    const positions = base?.positionInGroup ?? new Uint32Array(tasks.count);
    this.positionInGroup = positions.length < tasks.count ? resizeColumn(positions, 2 * tasks.count) : positions;
    this.threads = trace.threads.map(
      ({ lane }) =>
        base?.threads[base.trace.lanes[lane]?.thread] ?? {
          outermost: new GrowingTrack(),
          user: new UserSlices(),
          marks: new ThreadMarks(),
        },
    );
    this.spans = base?.trace.spans === trace.spans ? base.spans : drawnSpansByThread(trace);
    this.sliceTracks = base?.sliceTracks ?? new SliceTracks();
    this.activities = base?.trace.spans === trace.spans ? base.activities : arrangeActivities(trace, this.spans);
    this.messages = base?.trace.messages === trace.messages ? base.messages : new MessageLookup(trace);
    this.counters = base?.trace.counters === trace.counters ? base.counters : new CounterTracks(trace);
    this.#addTasks(base?.trace.tasks.count ?? 0);
    this.#addOutermost(base?.trace.slices.count ?? 0);
    this.#addEvents(base?.trace.events.count ?? 0);
    if (base !== undefined) this.#updateGroups(base.trace);
  }

  /** The slices at depth 0. */
  trackOfThread(thread: ThreadIndex): Track {
    return this.threads[thread].outermost.build(this.slices);
  }

  /** The outermost slices of user code. */
  userTrackOfThread(thread: ThreadIndex): Track {
    return this.threads[thread].user.track.build(this.slices);
  }

  #addTasks(first: number): void {
    const { tasks } = this.trace;
    // The lists of new groups get their full length at once, because a growing one leaves twice its size as garbage.
    const counts = new Uint32Array(this.trace.lanes.length);
    for (let task = first; task < tasks.count; task++) this.positionInGroup[task] = counts[tasks.lane[task]]++;
    const created: TaskIndex[][] = new Array(counts.length);
    for (let task = first; task < tasks.count; task++) {
      const lane = tasks.lane[task];
      if (!this.groups.has(lane)) {
        created[lane] = new Array(counts[lane]);
        this.groups.set(lane, new TaskGroup(this, created[lane]));
      }
      if (created[lane] === undefined) this.positionInGroup[task] = this.groups.get(lane)!.tasks.push(task) - 1;
      else created[lane][this.positionInGroup[task]] = task;
    }
  }

  #addOutermost(first: number): void {
    const { tasks, slices } = this.trace;
    for (let slice = first; slice < slices.count; slice++) {
      const task = slices.task[slice];
      const { outermost, user } = this.threads[tasks.thread[task]];
      if (slices.depth[slice] === 0) outermost.add(slice);
      user.add(slice, slices.depth[slice], this.isUserLane[tasks.lane[task]] === 1);
    }
  }

  #addEvents(first: number): void {
    const { events } = this.trace;
    for (let event = first; event < events.count; event++) {
      if (events.kind[event] === settle) this.#addRejection(event);
      if (!isPointEvent(events.kind[event])) continue;
      const { marks } = this.threads[threadOfEvent(this.trace, event)];
      marks.add(event, events.detail[event]);
    }
  }

  #addRejection(event: EventIndex): void {
    const { events, tasks } = this.trace;
    const task = events.task[event];
    if (task < 0 || tasks.outcome[task] !== rejected || tasks.settleEvent[task] !== event) return;
    const known = this.rejections.get(tasks.lane[task]);
    if (known === undefined) this.rejections.set(tasks.lane[task], [event]);
    else known.push(event);
  }

  #updateGroups(earlier: Trace): void {
    for (const group of this.groups.values()) group.advance(this);
    const { tasks, slices, waits } = this.trace;
    const groupOf = (task: TaskIndex): TaskGroup => this.groups.get(tasks.lane[task])!;
    for (let slice = earlier.slices.count; slice < slices.count; slice++) groupOf(slices.task[slice]).add('slices', slice);
    for (let wait = earlier.waits.count; wait < waits.count; wait++) groupOf(waits.task[wait]).add('waits', wait);
  }
}

function childrenOf({ lanes, laneOrder }: Trace): number[][] {
  const children: number[][] = lanes.map(() => []);
  for (const lane of laneOrder) if (lanes[lane].parent >= 0) children[lanes[lane].parent].push(lane);
  return children;
}

/** Nothing is known of an open wait after the first part of its thread or, in a merged trace, after the end of its own run. */
function endsOfWaits(trace: Trace): Intervals['end'] {
  const { header, tasks, waits, threads } = trace;
  if (header.merged === undefined && threads[0]?.replayedNs === undefined) return waits.endNs;
  const endOfOpen = (wait: number): number => {
    const thread = tasks.thread[waits.task[wait]];
    const knownNs = threads[thread].replayedNs ?? runOf(trace, thread).durationNs;
    return knownNs < header.durationNs ? Math.max(knownNs, waits.startNs.at(wait)) : Number.NaN;
  };
  return { at: (wait) => (Number.isNaN(waits.endNs.at(wait)) ? endOfOpen(wait) : waits.endNs.at(wait)) };
}

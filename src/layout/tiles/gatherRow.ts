// Collects the slices and waits of one row of a tile.

import { readyFrom } from '../../analysis/account/readiness.ts';
import { endOfActivity } from '../../analysis/activities/endOfActivity.ts';
import { packageStretchesOf } from '../../analysis/workload/activityTime.ts';
import { stretchesOf } from '../../analysis/workload/stretches.ts';
import { functionCodes, timerCodes } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { slicesOf, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { TaskIntervals } from '../calls/taskGroup.ts';
import { trackKinds } from '../calls/taskGroup.ts';
import type { Row } from '../geometry.ts';
import type { LaneCalls } from '../rows/rowLayout.ts';
import type { RowContent } from '../rows.ts';
import { lifeOf } from '../threads/threadLives.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { GrowingTrack } from '../tracks/growingTrack.ts';
import type { Intervals, Track } from '../tracks/track.ts';
import { walkTrack } from '../tracks/walkTrack.ts';
import type { SliceColumns, StripColumns, WaitColumns } from './rectangles.ts';
import type { TileWindow } from './tileWindow.ts';

export interface RowTarget extends Pick<Row, 'lane' | 'task' | 'rowInGroup'> {
  readonly index: TraceIndex;
  readonly content: RowContent;
  readonly calls: LaneCalls | undefined;
  readonly hue: number;
  readonly row: number;
  readonly isLastOfLane: boolean;
  readonly window: TileWindow;
  readonly slices: SliceColumns;
  readonly strips: StripColumns;
  readonly waits: WaitColumns;
}

/** The tracer records no shorter delay of the event loop. */
const minReadyNs = 500_000;
/** A narrower wait has no room for the hatching. */
const minReadyPixels = 4;

export function gatherRow(target: RowTarget): void {
  const { content, index, lane, rowInGroup } = target;
  if (content === 'nothing' || content === 'counter') return;
  if (content === 'userCode' || content === 'runtime') {
    const { thread } = index.trace.lanes[lane];
    const track = content === 'runtime' ? index.sliceTracks.runtimeOf(index, thread) : index.threads[thread].user.track.build(index.slices);
    return track && gatherSlices(target, track);
  }
  if (content === 'oneTask') {
    for (const task of target.calls?.tasks ?? [target.task]) {
      const { slices, waits } = tracksOfTask(index, task);
      gatherSlices(target, slices);
      // In a swim-lane, the time until a listener is called would cover the calls before it.
      const kind = index.trace.tasks.kind[task];
      if (target.calls === undefined || functionCodes.has(kind) || timerCodes.has(kind)) gatherWaits(target, waits);
    }
    if (target.calls?.activity !== undefined) gatherPackageCode(target, target.calls.activity);
    return;
  }
  const group = index.groups.get(lane);
  if (group === undefined) return;
  for (let at = rowInGroup; at < (target.isLastOfLane ? group.rowCount(content) : rowInGroup + 1); at++) {
    const [slices, waits] = trackKinds.map((kind) => group.trackOf(kind, at, content));
    if (slices) gatherSlices(target, slices);
    if (waits) gatherWaits(target, waits);
  }
}

function gatherSlices(target: RowTarget, track: Track): void {
  const { row, window, slices, strips, hue } = target;
  const firstNs = target.calls?.fromNs ?? -Infinity;
  walkTrack(track, window.fromNs, window.toNs, window.stepNs, {
    single(slice, from, to) {
      if (to >= firstNs) slices.add(row, hue, Math.max(from, firstNs), to, slice);
    },
    merged(from, to, weight, longest, count) {
      strips.add(row, hue, from, to, weight / (to - from || 1), longest, count);
    },
  });
}

/** As strips, because a callback of a package can have run for several activities, so that only a part of its slice belongs here. */
function gatherPackageCode({ index, row, window, strips, hue }: RowTarget, span: SpanIndex): void {
  const { slice } = stretchesOf(index.trace);
  walkTrack(trackOfPackageCode(index, span), window.fromNs, window.toNs, window.stepNs, {
    single: (stretch, from, to) => strips.add(row, hue, from, to, 1, slice[stretch], 1),
    merged: (from, to, weight, longest, count) => strips.add(row, hue, from, to, weight / (to - from || 1), slice[longest], count),
  });
}

/**
 * Draws the blocked and the ready part of each wait if they are at least a pixel wide. Narrower waits are merged, as ready if they
 * were ready for most of the time. Where waits of several tasks overlap on one row, each adds only the time not yet covered.
 */
function gatherWaits(target: RowTarget, track: Track): void {
  const { index, row, hue, window, waits } = target;
  // A wait that never ended doesn't outlast its thread.
  const threadEndNs = lifeOf(index.trace, index.trace.lanes[target.lane].thread).to;
  const minWaitNs = Math.max(minReadyNs, minReadyPixels * window.stepNs);
  let coveredTo = -Infinity;
  walkTrack(track, window.fromNs, window.toNs, window.stepNs, {
    single(wait, from, end) {
      const to = Math.min(end, threadEndNs);
      if (from < coveredTo && to - coveredTo < window.stepNs) return;
      const start: Nanoseconds = Math.max(from, coveredTo);
      const readyNs = to - from < minWaitNs ? index.waits.weightFrom.at(wait) : readyFrom(index.trace, wait);
      const ready: Nanoseconds = readyNs >= from && readyNs < to ? Math.max(start, readyNs) : to;
      if (ready > start) waits.add(row, hue, start, ready, false, wait);
      if (ready < to) waits.add(row, hue, ready, to, true, wait);
      coveredTo = to;
    },
    merged(from, to, weight, longest) {
      if (to > coveredTo) waits.add(row, hue, from, to, weight > (to - from) / 2, longest);
    },
  });
}

type Tracks = Readonly<Record<'slices' | 'waits', Track>>;

const known = new WeakMap<TaskIntervals, Map<TaskIndex, Tracks>>();

/** The first call for a task and a snapshot takes O(its slices and waits). */
function tracksOfTask(source: TaskIntervals, task: TaskIndex): Tracks {
  return entryOf(
    entryOf(known, source, () => new Map<TaskIndex, Tracks>()),
    task,
    () => ({ slices: build(slicesOf(source.trace, task), source.slices), waits: build(waitsOf(source.trace, task), source.waits) }),
  );
}

const knownPackageCode = new WeakMap<Trace, Map<SpanIndex, Track>>();

/** Its items are rows of stretches. */
function trackOfPackageCode({ trace }: TraceIndex, span: SpanIndex): Track {
  const ofTrace = entryOf(knownPackageCode, trace, () => new Map<SpanIndex, Track>());
  return entryOf(ofTrace, span, () => {
    const { fromNs, toNs } = stretchesOf(trace);
    const start = { at: (row: number): Nanoseconds => Math.max(fromNs[row], trace.spans.startNs.at(span)) };
    const end = { at: (row: number): Nanoseconds => toNs[row] };
    return build(packageStretchesOf(trace, span), { start, end, weightFrom: start, openEnd: endOfActivity(trace, span) });
  });
}

function build(items: Iterable<number>, intervals: Intervals): Track {
  const track = new GrowingTrack();
  for (const item of items) track.add(item);
  return track.build(intervals);
}

// Finds the position of an item on the timeline: its time range, its row, and the collapsed lanes that hide the row.

import { type RowLayout, rowOfLane, rowOfSpan, rowOfTask, rowOfThread } from '../layout/rows.ts';
import { endOfSpan } from '../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../layout/traceIndex.ts';
import { endOf } from '../layout/tracks/track.ts';
import { assertUnreachable } from '../model/assertUnreachable.ts';
import type { EventIndex, LaneIndex, MessageIndex, TaskIndex } from '../model/trace/indexes.ts';
import { taskEnd } from '../model/trace/taskHistory.ts';
import { threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Nanoseconds } from '../model/units.ts';
import type { Selection, TimelinePosition } from '../protocol/timelineSource.ts';

/** Identifies the row of an item: the row of its task; without a task, the row of its lane. */
interface RowAnchor {
  readonly lane: LaneIndex;
  /** −1 if the item belongs to no task. */
  readonly task: TaskIndex;
}

export function locateSelection(index: TraceIndex, layout: RowLayout, selection: Selection): TimelinePosition {
  const { lane, task } = rowAnchorOf(index, selection);
  const [fromNs, toNs] = timeOf(index, selection);
  const lanes = layout.hiddenBy.get(lane) ?? [];
  const anchorRow = task < 0 ? rowOfLane(layout, lane) : rowOfTask(index, layout, task);
  const line = selection.kind === 'message' ? layout.own?.messages.find(({ message }) => message === selection.index) : undefined;
  const row = selection.kind === 'span' ? rowOfSpan(index, layout, selection.index) : line ? Math.max(line.fromRow, line.toRow) : anchorRow;
  // In the swim-lanes, the strip of a thread has all its code that has no lane.
  const strip = layout.own?.swimLanes && task >= 0 ? rowOfThread(index, layout, index.trace.tasks.thread[task]) : -1;
  return { fromNs, toNs, row: lanes.length > 0 ? -1 : row < 0 ? strip : row, lanes };
}

/** The time range of an item; empty for an event. */
export function timeOf(index: TraceIndex, selection: Selection): [Nanoseconds, Nanoseconds] {
  const { trace } = index;
  const at: number = selection.index;
  switch (selection.kind) {
    case 'task':
      return [trace.tasks.createdNs.at(at), taskEnd(trace, at)];
    case 'slice':
      return [trace.slices.startNs.at(at), endOf(index.slices, at)];
    case 'wait':
      return [trace.waits.startNs.at(at), endOf(index.waits, at)];
    case 'event':
      return [trace.events.timeNs.at(at), trace.events.timeNs.at(at)];
    case 'message':
      return [index.messages.startOf(at), index.messages.endOf(at)];
    case 'span':
      return [trace.spans.startNs.at(at), endOfSpan(index, at)];
    case 'lane':
      return timeOfLane(index, at);
    case 'counter':
      return timeOfSample(index, at, selection.atNs);
    default:
      return assertUnreachable(selection);
  }
}

function timeOfLane(index: TraceIndex, lane: LaneIndex): [Nanoseconds, Nanoseconds] {
  const { trace } = index;
  const spans = index.activities.lanes.get(lane)?.spans;
  if (spans !== undefined)
    return [trace.spans.startNs.at(spans[0]), spans.reduce((end: number, span) => Math.max(end, endOfSpan(index, span)), 0)];
  const group = index.groups.get(lane);
  if (group === undefined) {
    const { thread } = trace.lanes[lane];
    if (thread < 0) return [0, trace.header.durationNs];
    const { startNs, endNs } = trace.threads[thread];
    return [startNs, Number.isNaN(endNs) ? trace.header.durationNs : endNs];
  }
  let from = Infinity;
  let to = 0;
  for (const task of group.tasks) {
    from = Math.min(from, trace.tasks.createdNs.at(task));
    to = Math.max(to, taskEnd(trace, task));
  }
  return [from, to];
}

/** The time in which the counter's lowest layer kept its value. */
function timeOfSample(index: TraceIndex, lane: LaneIndex, atNs: Nanoseconds): [Nanoseconds, Nanoseconds] {
  const steps = index.counters.of(lane)?.layers[0]?.steps;
  if (steps === undefined) return [atNs, atNs];
  const step = Math.max(0, steps.stepAt(atNs));
  return [steps.fromNs[step] ?? atNs, steps.fromNs[step + 1] ?? steps.endNs];
}

/** The task of an item; −1 if it has none. */
export function taskOf(index: TraceIndex, selection: Selection): TaskIndex {
  const { trace } = index;
  switch (selection.kind) {
    case 'task':
      return selection.index;
    case 'slice':
      return trace.slices.task[selection.index];
    case 'wait':
      return trace.waits.task[selection.index];
    case 'event':
      return trace.events.task[selection.index];
    case 'message':
      return trace.events.task[eventOfMessage(index, selection.index)];
    case 'span':
      return trace.spans.task[selection.index];
    case 'lane':
    case 'counter':
      return -1;
    default:
      return assertUnreachable(selection);
  }
}

/** The message's send event; if unknown, its receive event. */
function eventOfMessage(index: TraceIndex, message: MessageIndex): EventIndex {
  const { send, receive } = index.trace.messages;
  return send[message] >= 0 ? send[message] : receive[message];
}

export function rowAnchorOf(index: TraceIndex, selection: Selection): RowAnchor {
  const { trace } = index;
  if (selection.kind === 'lane' || selection.kind === 'counter') return { lane: selection.index, task: -1 };
  if (selection.kind === 'span' && trace.spans.lane[selection.index] >= 0) return { lane: trace.spans.lane[selection.index], task: -1 };
  // Marks and other spans are shown on the row of their thread, even if they belong to a task.
  const task = selection.kind === 'span' || selection.kind === 'event' ? -1 : taskOf(index, selection);
  return { lane: task >= 0 ? trace.tasks.lane[task] : trace.threads[threadOf(index, selection)].lane, task };
}

function threadOf(index: TraceIndex, selection: Selection): number {
  if (selection.kind === 'span') return index.trace.spans.thread[selection.index];
  return threadOfEvent(
    index.trace,
    selection.kind === 'message' ? eventOfMessage(index, selection.index) : (selection.index as EventIndex),
  );
}

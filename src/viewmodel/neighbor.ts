// Keyboard navigation from an item to the next or previous one of its task.

import type { TraceIndex } from '../layout/traceIndex.ts';
import type { EventIndex, LaneIndex } from '../model/trace/indexes.ts';
import { historyOf, lastSliceBy, type TaskStep } from '../model/trace/taskHistory.ts';
import { adjacentEvent } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Selection } from '../protocol/timelineSource.ts';
import { taskOf } from './locate.ts';

/** Slices and waits alternate within their task. Other items step within their table or thread. */
export function neighborOf(index: TraceIndex, selection: Selection, direction: 'next' | 'previous'): Selection | null {
  const step = direction === 'next' ? 1 : -1;
  const { trace } = index;
  const at: number = selection.index;
  switch (selection.kind) {
    case 'slice':
    case 'wait':
      return adjacentInTask(index, selection, step);
    case 'task':
      return adjacentIn(index.groups.get(trace.tasks.lane[at])!.byCreation, selection, step);
    case 'event':
      return adjacentOfKind(trace, at, step);
    case 'message':
      return adjacentIn(index.messages.byStart, selection, step);
    case 'span':
      return adjacentIn(index.spans[trace.spans.thread[at]].items, selection, step);
    case 'lane':
      return adjacentIn(trace.laneOrder, selection, step);
    case 'counter':
      return adjacentSample(index, at, selection.atNs, step);
  }
}

function adjacentIn(list: readonly number[] | Uint32Array, selection: Selection, step: 1 | -1): Selection | null {
  const index = list[list.indexOf(selection.index) + step];
  return index === undefined ? null : { ...selection, index };
}

function adjacentSample(index: TraceIndex, lane: LaneIndex, atNs: number, step: 1 | -1): Selection | null {
  const steps = index.counters.of(lane)?.layers[0]?.steps;
  const next = steps?.fromNs[steps.stepAt(atNs) + step];
  return next === undefined ? null : { kind: 'counter', index: lane, atNs: next };
}

function adjacentInTask(index: TraceIndex, selection: TaskStep, step: 1 | -1): Selection | null {
  const steps = historyOf(index.trace, taskOf(index, selection));
  return steps.at(steps.positionOf(selection) + step) ?? null;
}

function adjacentOfKind(trace: Trace, event: EventIndex, step: 1 | -1): Selection | null {
  for (let at = adjacentEvent(trace, event, step); at >= 0; at = adjacentEvent(trace, at, step)) {
    if (trace.events.kind[at] === trace.events.kind[event]) return { kind: 'event', index: at };
  }
  return null;
}

/** The slice in which an event occurred; without one, the event itself. */
export function sliceAt(index: TraceIndex, event: EventIndex): Selection | null {
  if (event < 0) return null;
  const { events, slices } = index.trace;
  const task = events.task[event];
  if (task < 0) return { kind: 'event', index: event };
  const at = events.timeNs.at(event);
  const slice = lastSliceBy(index.trace, task, at);
  return slice >= 0 && slices.endNs.at(slice) >= at ? { kind: 'slice', index: slice } : { kind: 'event', index: event };
}

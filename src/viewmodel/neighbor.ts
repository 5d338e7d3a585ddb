// Keyboard navigation from an item to the next or previous one of its task, to its cause or to its effect.

import { indexes, orderByTime } from '../analysis/orderByTime.ts';
import type { TraceIndex } from '../layout/traceIndex.ts';
import type { EventIndex, LaneIndex } from '../model/indexes.ts';
import { historyOf, lastSliceBy } from '../model/taskHistory.ts';
import { adjacentEvent } from '../model/threadEvents.ts';
import type { Trace } from '../model/trace.ts';
import type { Selection } from '../protocol/timelineSource.ts';
import { taskOf } from './locate.ts';

export function neighborOf(index: TraceIndex, selection: Selection, direction: 'next' | 'previous' | 'cause' | 'effect'): Selection | null {
  if (direction === 'next' || direction === 'previous') return adjacentOf(index, selection, direction === 'next' ? 1 : -1);
  return direction === 'cause' ? causeOf(index, selection) : effectOf(index, selection);
}

/** Slices and waits alternate within their task. Other items step within their table or thread. */
function adjacentOf(index: TraceIndex, selection: Selection, step: 1 | -1): Selection | null {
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
      return adjacentIn(
        orderByTime({ at: (message) => index.messages.startOf(message) }, indexes(0, trace.messages.count)),
        selection,
        step,
      );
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

function adjacentInTask(index: TraceIndex, selection: Selection, step: 1 | -1): Selection | null {
  const steps = historyOf(index.trace, taskOf(index, selection));
  return steps[steps.findIndex(({ kind, index: at }) => kind === selection.kind && at === selection.index) + step] ?? null;
}

function adjacentOfKind(trace: Trace, event: EventIndex, step: 1 | -1): Selection | null {
  for (let at = adjacentEvent(trace, event, step); at >= 0; at = adjacentEvent(trace, at, step)) {
    if (trace.events.kind[at] === trace.events.kind[event]) return { kind: 'event', index: at };
  }
  return null;
}

/** The cause of a slice is the wait before it, of a wait the event that woke the task, of an event its cause in the trace. */
function causeOf(index: TraceIndex, selection: Selection): Selection | null {
  const { trace } = index;
  switch (selection.kind) {
    case 'slice': {
      const before = adjacentInTask(index, selection, -1);
      return before?.kind === 'wait' ? before : sliceAt(index, trace.tasks.createEvent[trace.slices.task[selection.index]]);
    }
    case 'wait':
      return sliceAt(index, trace.waits.wokenBy[selection.index]);
    case 'event':
      return sliceAt(index, trace.events.cause[selection.index]);
    case 'message':
      return sliceAt(index, trace.messages.send[selection.index]);
    case 'task':
      return sliceAt(index, trace.tasks.createEvent[selection.index]);
    case 'span':
      return trace.spans.task[selection.index] < 0 ? null : { kind: 'task', index: trace.spans.task[selection.index] };
    case 'lane':
      return trace.lanes[selection.index].parent < 0 ? null : { kind: 'lane', index: trace.lanes[selection.index].parent };
    case 'counter':
      return { kind: 'lane', index: selection.index };
  }
}

/** The effect of a message is its receive, of a wait the next slice, of other items the first message that they sent. */
function effectOf(index: TraceIndex, selection: Selection): Selection | null {
  const { trace } = index;
  switch (selection.kind) {
    case 'message':
      return sliceAt(index, trace.messages.receive[selection.index]);
    case 'wait':
      return adjacentInTask(index, selection, 1);
    case 'slice':
    case 'task':
    case 'event':
      return messageFrom(index, selection);
    case 'span':
    case 'lane':
    case 'counter':
      return null;
  }
}

/** The first message that a slice, a task or an event sent. */
function messageFrom(index: TraceIndex, selection: Selection): Selection | null {
  const { events, messages, slices } = index.trace;
  const task = taskOf(index, selection);
  const from = selection.kind === 'slice' ? slices.startNs.at(selection.index) : -Infinity;
  const to = selection.kind === 'slice' ? slices.endNs.at(selection.index) : Infinity;
  let first = -1;
  for (let message = 0; message < messages.count; message++) {
    const send = messages.send[message];
    if (send < 0 || (first >= 0 && send >= messages.send[first]) || (selection.kind === 'event' && send !== selection.index)) continue;
    if (events.task[send] === task && events.timeNs.at(send) >= from && events.timeNs.at(send) <= to) first = message;
  }
  return first < 0 ? null : { kind: 'message', index: first };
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

// Finds the moment that represents an item in questions about causes and order.

import { lastPointOfActivity } from '../../analysis/attribution/lastCode.ts';
import { blockOf, type Point, pointOfEvent, pointOfTask, pointOfThread } from '../../analysis/blocks/blocks.ts';
import type { Code } from '../../analysis/causes/findEffects.ts';
import { arrivalStep, type ChainStep, eventStep, momentOfPoint, resumeStep } from '../../analysis/causes/step.ts';
import { isUnanswered, lastPointOfRequest } from '../../analysis/hangs/unansweredRequests.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { assertUnreachable } from '../../model/assertUnreachable.ts';
import { ownerCodes } from '../../model/codes.ts';
import type { EventIndex, SliceIndex, SpanIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { firstSliceAfter, lastSliceBy } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Selection } from '../../protocol/selection.ts';
import { eventOfItem } from './eventOfItem.ts';

export interface Anchor {
  readonly step: ChainStep;
  /** Where the search for causes starts; null if the thread had not run any code. */
  readonly point: Point | null;
  /** The code whose effects are those of the item; null if there is none. */
  readonly code: Code | null;
}

/** Null for items that are not part of the program's work, such as lanes. */
export function anchorOf(index: TraceIndex, selection: Selection): Anchor | null {
  const { trace } = index;
  const event = eventOfItem(index, selection);
  if (event < 0) return null;
  switch (selection.kind) {
    case 'slice':
      return anchorOfSlice(trace, selection.index);
    case 'task': {
      if (event === trace.tasks.settleEvent[selection.index]) return anchorOfEvent(trace, event);
      const first = firstSliceAfter(trace, selection.index, -Infinity);
      return first < 0 ? { ...anchorOfEvent(trace, event), code: null } : anchorOfSlice(trace, first);
    }
    case 'wait':
      return anchorOfWait(trace, selection.index);
    case 'message': {
      const receive = trace.messages.receive[selection.index];
      const step = receive < 0 ? eventStep(trace, event) : arrivalStep(trace, receive);
      return { step, point: pointOfEvent(trace, event), code: restOfBlock(trace, pointOfEvent(trace, receive)) };
    }
    case 'span':
      return anchorOfSpan(index, selection.index, event);
    case 'event':
      return anchorOfEvent(trace, event);
    case 'lane':
    case 'counter':
      return null;
    default:
      return assertUnreachable(selection);
  }
}

function anchorOfEvent(trace: Trace, event: EventIndex): Anchor {
  // The start of a thread precedes its first block.
  const point = pointOfEvent(trace, event) ?? pointOfEvent(trace, trace.events.cause[event]);
  return { step: eventStep(trace, event), point, code: restOfBlock(trace, pointOfEvent(trace, event)) };
}

function anchorOfSlice(trace: Trace, slice: SliceIndex): Anchor {
  const block = blockOf(trace, slice);
  const point = block < 0 ? null : { block, atNs: trace.slices.startNs.at(slice) };
  return { step: resumeStep(trace, slice), point, code: point && { start: point, toNs: trace.slices.endNs.at(slice), slice } };
}

/** The end of the wait; while it lasts, its start. */
function anchorOfWait(trace: Trace, wait: WaitIndex): Anchor {
  const { waits, tasks, slices } = trace;
  const task = waits.task[wait];
  const slice = lastSliceBy(trace, task, waits.endNs.at(wait));
  if (slice >= 0 && slices.startNs.at(slice) === waits.endNs.at(wait)) return anchorOfSlice(trace, slice);
  const from = { thread: tasks.thread[task], atNs: waits.startNs.at(wait) };
  const step: ChainStep = { kind: 'waited', wait, outer: wait, isWhole: true, from, to: from };
  return { step, point: pointOfTask(trace, task, from.atNs), code: null };
}

function anchorOfSpan(index: TraceIndex, span: SpanIndex, event: EventIndex): Anchor {
  const { trace } = index;
  const point = lastPointOfSpan(index, span);
  const at = point === null ? {} : { from: momentOfPoint(trace, point), to: momentOfPoint(trace, point) };
  return { step: { ...eventStep(trace, event), ...at }, point, code: restOfBlock(trace, point) };
}

function lastPointOfSpan(index: TraceIndex, span: SpanIndex): Point | null {
  const { trace } = index;
  if (isUnanswered(trace, span)) return lastPointOfRequest(trace, span);
  const endNs = endOfSpan(index, span);
  return ownerCodes.has(trace.spans.kind[span])
    ? lastPointOfActivity(trace, span, endNs)
    : pointOfThread(trace, trace.spans.thread[span], endNs);
}

function restOfBlock({ slices }: Trace, start: Point | null): Anchor['code'] {
  return start && { start, toNs: slices.endNs.at(start.block), slice: start.block };
}

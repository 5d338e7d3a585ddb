// Finds the event whose vector clock represents an item.

import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { assertUnreachable } from '../../model/assertUnreachable.ts';
import type { EventIndex, SliceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { firstSliceAfter, lastSliceBy } from '../../model/trace/taskHistory.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { outcomes, spanKinds, taskKinds } from '../../model/vocabulary.ts';
import type { Selection } from '../../protocol/selection.ts';
import { eventsOfSlice } from '../detail/sliceEvents.ts';

/** The start of a task or slice, the end of a rejected task, wait, activity or stall, the send of a message. −1 for other items. */
export function eventOfItem(index: TraceIndex, selection: Selection): EventIndex {
  const { trace } = index;
  const { tasks, slices, waits, messages, spans } = trace;
  const at: number = selection.index;
  switch (selection.kind) {
    case 'event':
      return at;
    case 'slice':
      return eventOfSlice(index, at);
    case 'task':
      if (outcomes[tasks.outcome[at]] === 'rejected' && tasks.settleEvent[at] >= 0) return tasks.settleEvent[at];
      return tasks.lastSlice[at] < 0 ? tasks.createEvent[at] : eventOfSlice(index, firstSliceAfter(trace, at, -Infinity));
    case 'wait': {
      const slice = lastSliceBy(trace, waits.task[at], waits.endNs.at(at));
      const hasResumed = slice >= 0 && slices.startNs.at(slice) === waits.endNs.at(at);
      return hasResumed ? eventOfSlice(index, slice) : lastEventBy(trace, tasks.thread[waits.task[at]], waits.startNs.at(at));
    }
    case 'message':
      return messages.send[at] < 0 ? messages.receive[at] : messages.send[at];
    case 'span':
      return spans.lane[at] >= 0 || spanKinds[spans.kind[at]] === 'stall' ? lastEventBy(trace, spans.thread[at], endOfSpan(index, at)) : -1;
    case 'lane':
    case 'counter':
      return -1;
    default:
      return assertUnreachable(selection);
  }
}

/** For a message handler, its receive: the callback starts earlier, but not without the message. */
function eventOfSlice(index: TraceIndex, slice: SliceIndex): EventIndex {
  const { trace } = index;
  const task = trace.slices.task[slice];
  const { firstEvent, received } = eventsOfSlice(index, slice);
  if (received.length > 0 && taskKinds[trace.tasks.kind[task]] === 'io') return trace.messages.receive[received[0]];
  const startNs = trace.slices.startNs.at(slice);
  return firstEvent >= 0 && trace.events.timeNs.at(firstEvent) === startNs
    ? firstEvent
    : lastEventBy(trace, trace.tasks.thread[task], startNs);
}

function lastEventBy(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): EventIndex {
  return eventAt(trace.threads[thread], Math.max(1, countEventsBefore(trace, trace.threads[thread], atNs + 1)));
}

// Finds the events and messages of a slice or a task with a binary search in its thread.

import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { MessageIndex, SliceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { slicesOf } from '../../model/trace/taskHistory.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import { codeOf, eventKinds } from '../../model/vocabulary.ts';

export interface SliceEvents {
  /** −1 if the slice has no events. */
  readonly firstEvent: number;
  /** Number of the thread's events up to the end of the slice. */
  readonly passed: number;
  /** Each list has only the first messages. */
  readonly sent: readonly number[];
  readonly received: readonly number[];
  readonly messages: readonly MessageIndex[];
}

const send = codeOf(eventKinds, 'send');
const receive = codeOf(eventKinds, 'receive');
/** Maximum number of highlighted arrows. */
const maxMessages = 200;
/** Only the start of a very long slice or task is searched, because this runs for each hover. */
const maxEvents = 50_000;
const maxSlices = 5000;

/** O(log events + events of the slice). `skipped`: the number of the thread's first events to ignore. */
export function eventsOfSlice(index: TraceIndex, slice: SliceIndex, skipped = 0): SliceEvents {
  const { events, tasks, slices, threads } = index.trace;
  const task = slices.task[slice];
  const thread = threads[tasks.thread[task]];
  const endNs = slices.endNs.at(slice);
  let firstEvent = -1;
  const sent: number[] = [];
  const received: number[] = [];
  let passed = Math.max(skipped, countEventsBefore(index.trace, thread, slices.startNs.at(slice)));
  for (const end = Math.min(thread.eventCount, passed + maxEvents); passed < end; passed++) {
    const event = eventAt(thread, passed + 1);
    if (events.timeNs.at(event) > endNs) break;
    if (events.task[event] !== task) continue;
    if (firstEvent < 0) firstEvent = event;
    if (events.kind[event] === send && sent.length < maxMessages) addSome(sent, index.messages.sentBy(event));
    if (events.kind[event] === receive && received.length < maxMessages) addSome(received, index.messages.receivedBy(event));
  }
  return { firstEvent, passed, sent, received, messages: [...received, ...sent].slice(0, maxMessages) };
}

function addSome(list: MessageIndex[], messages: Uint32Array): void {
  list.push(...messages.subarray(0, maxMessages - list.length));
}

export function messagesOfTask(index: TraceIndex, task: TaskIndex): readonly number[] {
  const found: number[] = [];
  let from = 0;
  for (const slice of slicesOf(index.trace, task).slice(0, maxSlices)) {
    if (found.length >= maxMessages) break;
    // Slices at the same time share their events.
    const { messages, passed } = eventsOfSlice(index, slice, from);
    found.push(...messages);
    from = passed;
  }
  return found.slice(0, maxMessages);
}

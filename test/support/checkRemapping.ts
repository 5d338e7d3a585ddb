// Invariant of live traces: a selection refers to the same item after the trace has grown, and no two items are merged.

import { sequenceOfEvent, type Trace, threadOfEvent } from '../../src/model/trace.ts';
import { type Transport, transports } from '../../src/model/vocabulary.ts';
import type { Selection } from '../../src/protocol/timelineSource.ts';

const tables = {
  task: (trace: Trace) => trace.tasks.count,
  slice: (trace: Trace) => trace.slices.count,
  wait: (trace: Trace) => trace.waits.count,
  event: (trace: Trace) => trace.events.count,
  message: (trace: Trace) => trace.messages.count,
  span: (trace: Trace) => trace.spans.count,
  lane: (trace: Trace) => trace.lanes.length,
} as const;
type Kind = keyof typeof tables;

const streams: ReadonlySet<Transport> = new Set(['tcp', 'http', 'unix', 'pipe']);

/** Checks every item of `before`. `remap` maps a selection in `before` to one in `after`. Returns a message for each violation. */
export function checkRemapping(before: Trace, after: Trace, remap: (selection: Selection) => Selection | null): readonly string[] {
  return (Object.keys(tables) as Kind[]).flatMap((kind) => {
    const selections = Array.from({ length: tables[kind](before) }, (_, index) => remap({ kind, index } as Selection));
    const problems = selections.flatMap((found, index) => {
      const was = describe(before, kind, index);
      if (found === null)
        return isForeignExit(before, kind, index) || isHalfOfStream(before, kind, index) ? [] : [`${kind} ${index} (${was}) is lost`];
      const is = kind === 'message' ? messageAsBefore(before, index, after, found.index) : describe(after, kind, found.index);
      return is === was || isForeignExit(before, kind, index) ? [] : [`${kind} ${index} was ${was} and became ${is}`];
    });
    const seen = new Map<number, number>();
    for (const [index, found] of selections.entries()) {
      if (found === null) continue;
      const other = seen.get(found.index);
      if (other !== undefined && !(kind === 'message' && areHalves(before, other, index)))
        problems.push(`${kind} ${other} and ${index} were merged: ${describe(before, kind, other)}, ${describe(before, kind, index)}`);
      seen.set(found.index, index);
    }
    return problems;
  });
}

/** An unmatched send and an unmatched receive may later turn out to be the same message. */
function areHalves({ messages: { send, receive } }: Trace, one: number, other: number): boolean {
  return (send[one] < 0 && receive[other] < 0) || (receive[one] < 0 && send[other] < 0);
}

/** Describes an item by the properties that never change while the trace grows. */
function describe(trace: Trace, kind: Kind, index: number): string {
  const { tasks, slices, waits, events, messages, spans, strings } = trace;
  switch (kind) {
    case 'task':
      return [
        lane(trace, tasks.group[index]),
        strings[tasks.name[index]],
        tasks.createdNs.at(index),
        event(trace, tasks.createEvent[index]),
      ].join();
    case 'slice':
      return `${describe(trace, 'task', slices.task[index])} ran ${slices.startNs.at(index)} depth ${slices.depth[index]}`;
    case 'wait':
      return `${describe(trace, 'task', waits.task[index])} waited ${waits.startNs.at(index)} reason ${waits.reason[index]}`;
    case 'event':
      return `${event(trace, index)} at ${events.timeNs.at(index)}`;
    case 'message':
      return describeMessage(trace, index, messages.send[index] >= 0);
    case 'span':
      return [trace.threads[spans.thread[index]].threadId, spans.kind[index], spans.startNs.at(index), spans.endNs.at(index)].join();
    case 'lane':
      return lane(trace, index);
  }
}

/** Describes the message by the side that was known in `before`, because the other side may have been recorded since. */
function messageAsBefore(before: Trace, index: number, after: Trace, found: number): string {
  return describeMessage(after, found, before.messages.send[index] >= 0);
}

function describeMessage(trace: Trace, index: number, bySend: boolean): string {
  const { send, receive } = trace.messages;
  return `${bySend ? 'from' : 'to'} ${event(trace, (bySend ? send : receive)[index])}`;
}

/** Omits process names, which change when a second process with the same name starts. */
function lane(trace: Trace, index: number): string {
  const { kind, pid, threadId, source, name } = trace.lanes[index];
  return [kind, pid, threadId, kind === 'taskGroup' ? `${name} ${trace.sources.line[source]}` : ''].join(' ');
}

function event(trace: Trace, index: number): string {
  if (index < 0) return 'none';
  const { pid, threadId } = trace.threads[threadOfEvent(trace, index)];
  return `${pid}:${threadId}:${sequenceOfEvent(trace, index)}`;
}

/** Without the sender, it is not certain which reads of a byte stream belong to one message. */
function isHalfOfStream({ messages }: Trace, kind: Kind, index: number): boolean {
  return kind === 'message' && messages.send[index] < 0 && streams.has(transports[messages.transport[index]]);
}

/** A thread exit that another thread recorded. It disappears or moves in time when the thread itself writes more records. */
function isForeignExit(trace: Trace, kind: Kind, index: number): boolean {
  return kind === 'event' && trace.events.task[index] === -1;
}

// Invariant of live traces: an index refers to the same item after the trace has grown.

import { indexes } from '../../src/model/columns/orderByTime.ts';
import { sequenceOfEvent, threadOfEvent } from '../../src/model/trace/threadEvents.ts';
import type { Trace } from '../../src/model/trace/trace.ts';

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

/** Returns a message for each item of `before` that has changed. */
export function checkStableIndexes(before: Trace, after: Trace): readonly string[] {
  return (Object.keys(tables) as Kind[]).flatMap((kind) =>
    Array.from(indexes(0, tables[kind](before))).flatMap((index) => {
      if (kind === 'message' && !isSentOnce(before, after, index)) return [];
      const [was, is] = [before, after].map((trace) => describe(trace, kind, index));
      return is === was ? [] : [`${kind} ${index} was ${was} and became ${is}`];
    }),
  );
}

/** Other messages may turn out to be halves of one, or not to exist. The last rows then take their places. */
function isSentOnce(before: Trace, after: Trace, message: number): boolean {
  const send = before.messages.send[message];
  const isOnly = ({ messages }: Trace): boolean => [...messages.send].filter((other) => other === send).length === 1;
  return send >= 0 && message < after.messages.count && isOnly(before) && isOnly(after);
}

/** Describes an item by the properties that never change while the trace grows. */
function describe(trace: Trace, kind: Kind, index: number): string {
  const { tasks, slices, waits, events, messages, spans, strings } = trace;
  switch (kind) {
    case 'task':
      return [
        lane(trace, tasks.lane[index]),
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
      return event(trace, messages.send[index]);
    case 'span':
      return [trace.threads[spans.thread[index]].threadId, spans.kind[index], spans.startNs.at(index)].join();
    case 'lane':
      return lane(trace, index);
  }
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

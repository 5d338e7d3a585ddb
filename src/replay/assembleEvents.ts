// Combines the events and spans of all threads into one table each, and links events to their causes in other threads.

import type { EventTable, SpanTable } from '../model/trace.ts';
import type { ThreadPart } from './assembleMetadata.ts';
import { eventCode } from './codes.ts';
import { compactSpans, type Unpacked } from './compactTables.ts';
import type { ThreadJoins } from './joinThreads.ts';
import type { ReplayedSpan } from './replayedSpan.ts';

/** `releaseRows`: see `AssembleOptions`. O(events). */
export function assembleEvents(
  parts: readonly ThreadPart[],
  taskIndex: readonly Uint32Array[],
  joins: ThreadJoins,
  releaseRows: boolean,
): Unpacked<EventTable> {
  const count = parts.at(-1)?.endEvent ?? 0;
  const events: Unpacked<EventTable> = {
    count,
    timeNs: new Float64Array(count),
    kind: new Uint8Array(count),
    task: new Int32Array(count),
    name: new Uint32Array(count),
    source: new Uint32Array(count),
    cause: new Int32Array(count),
    detail: new Uint8Array(count),
  };
  for (const [thread, part] of parts.entries()) {
    copyEvents(part, taskIndex[thread], events);
    if (releaseRows) part.replay.state.events.clear();
  }
  parts.forEach((part, thread) => {
    const spawn = joins.spawnedBy[thread];
    if (spawn != null) events.cause[part.firstEvent] = parts[spawn.fromThread].firstEvent + spawn.fromEvent;
  });
  for (const { thread, event, exited } of joins.joins) {
    const exit = parts[exited].endEvent - 1;
    if (events.kind[exit] === eventCode.exit) events.cause[parts[thread].firstEvent + event] = exit;
  }
  return events;
}

function copyEvents(
  { replay, firstEvent, endEvent, exitNs, texts, sources }: ThreadPart,
  taskIndex: Uint32Array,
  into: Unpacked<EventTable>,
): void {
  const rows = replay.state.events;
  for (let row = 0; row < rows.length; row++) {
    const at = firstEvent + row;
    const task = rows.task[row];
    const cause = rows.cause[row];
    into.timeNs[at] = rows.timeNs[row];
    into.kind[at] = rows.kind[row];
    into.detail[at] = rows.detail[row];
    into.task[at] = task < 0 ? -1 : taskIndex[task];
    into.name[at] = texts[rows.name[row]];
    into.source[at] = sources[rows.source[row]] ?? 0;
    into.cause[at] = cause < 0 ? -1 : firstEvent + cause;
  }
  if (exitNs === null) return;
  const exit = endEvent - 1;
  into.timeNs[exit] = exitNs;
  into.kind[exit] = eventCode.exit;
  into.task[exit] = -1;
  into.cause[exit] = -1;
}

/** Returns the spans of a thread, ordered by start. O(spans log spans). */
export function orderSpans({ spans }: ThreadPart): readonly ReplayedSpan[] {
  return spans.toSorted((a, b) => a.startNs - b.startNs);
}

/** Orders the spans by thread, then start. `taskOf` maps a task of a thread to its index in the trace. O(spans log spans). */
export function assembleSpans(parts: readonly ThreadPart[], taskOf: (thread: number, task: number) => number): SpanTable {
  const count = parts.reduce((sum, { spans }) => sum + spans.length, 0);
  const table = {
    count,
    thread: new Uint16Array(count),
    kind: new Uint8Array(count),
    startNs: new Float64Array(count),
    endNs: new Float64Array(count),
    name: new Uint32Array(count),
    task: new Int32Array(count),
    delayed: new Int32Array(count),
    waitedNs: new Float64Array(count),
  };
  let at = 0;
  parts.forEach((part, thread) => {
    const { texts } = part;
    for (const span of orderSpans(part)) {
      table.thread[at] = thread;
      table.kind[at] = span.kind;
      table.startNs[at] = span.startNs;
      table.endNs[at] = span.endNs;
      table.name[at] = texts[span.name];
      table.waitedNs[at] = span.waitedNs;
      table.task[at] = span.task < 0 ? -1 : taskOf(thread, span.task);
      table.delayed[at] = span.delayed < 0 ? -1 : taskOf(thread, span.delayed);
      at++;
    }
  });
  return compactSpans(table);
}

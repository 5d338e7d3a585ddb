// Formats traces as text for golden comparisons. Times are in microseconds.

import { tasksByLane } from '../../src/analysis/summary/totalsOfTrace.ts';
import { indexes } from '../../src/model/columns/orderByTime.ts';
import { slicesOf, waitsOf } from '../../src/model/trace/taskHistory.ts';
import { sequenceOfEvent, threadOfEvent, visitEvents } from '../../src/model/trace/threadEvents.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { eventKinds, outcomes, taskKinds, waitReasons } from '../../src/model/vocabulary.ts';

export interface TextOptions {
  /** False omits times, which differ between real runs. */
  readonly times?: boolean;
}

/** The same for two traces that differ only in their indexes. */
export function traceToText(trace: Trace): string {
  const { messages, spans, strings } = trace;
  const unordered = [
    ...Array.from(
      indexes(0, messages.count),
      (at) => `${eventToText(trace, messages.send[at])} → ${eventToText(trace, messages.receive[at])} ${messages.reason[at]}`,
    ),
    ...Array.from(
      indexes(0, spans.count),
      (at) => `${spans.thread[at]} ${strings[spans.name[at]]} ${spans.startNs.at(at)}–${spans.endNs.at(at)}`,
    ),
  ];
  return [
    JSON.stringify(trace.header),
    ...trace.laneOrder.map((lane) => lanePath(trace, lane)),
    tasksToText(trace),
    eventsToText(trace),
    ...unordered.sort(),
  ].join('\n');
}

/** Lanes, then each task with its slices and waits. */
export function tasksToText(trace: Trace, { times = true }: TextOptions = {}): string {
  const { tasks, slices, waits, strings } = trace;
  const lines: string[] = [];
  let lane = -1;
  for (const task of tasksByLane(trace)) {
    if (tasks.lane[task] !== lane) {
      lane = tasks.lane[task];
      lines.push(lanePath(trace, lane));
    }
    const life = times ? ` ${micro(tasks.createdNs.at(task))}–${micro(tasks.settledNs.at(task))}` : '';
    const parent = tasks.parent[task] < 0 ? '' : ` of ${taskToText(trace, tasks.parent[task])}`;
    lines.push(`  ${taskToText(trace, task)}: ${taskKinds[tasks.kind[task]]}${life} ${outcomes[tasks.outcome[task]]}${parent}`);
    for (const slice of slicesOf(trace, task)) {
      const length = times ? ` ${micro(slices.startNs.at(slice))}–${micro(slices.endNs.at(slice))}` : '';
      lines.push(`    ran${length} depth ${slices.depth[slice]}`);
    }
    for (const wait of waitsOf(trace, task)) {
      const length = times ? ` ${micro(waits.startNs.at(wait))}–(${micro(waits.readyNs.at(wait))})–${micro(waits.endNs.at(wait))}` : '';
      const line = waits.source[wait] === 0 ? '' : ` line ${trace.sources.line[waits.source[wait]]}`;
      const awaited = waits.awaited[wait] < 0 ? '' : ` for ${taskToText(trace, waits.awaited[wait])}`;
      lines.push(`    ${waitReasons[waits.reason[wait]]}${length}${line}${awaited} by ${eventToText(trace, waits.wokenBy[wait])}`);
    }
  }
  return `${strings.length > 0 ? lines.join('\n') : ''}\n`;
}

/** One line per event, with its cause. */
export function eventsToText(trace: Trace): string {
  const lines: string[] = [];
  for (const thread of trace.threads)
    visitEvents(thread, (event) => {
      const cause = trace.events.cause[event];
      lines.push(`${eventToText(trace, event)}${cause < 0 ? '' : ` ← ${eventToText(trace, cause)}`}`);
    });
  return `${lines.join('\n')}\n`;
}

/** `f.2`: the second task of its group. */
export function taskToText(trace: Trace, task: number): string {
  const { lane, name, createdNs } = trace.tasks;
  let ordinal = 1;
  for (let other = 0; other < trace.tasks.count; other++)
    if (lane[other] === lane[task] && (createdNs.at(other) - createdNs.at(task) || other - task) < 0) ordinal++;
  return `${trace.strings[name[task]]}.${ordinal}`;
}

/** `0:3 settle f.1`. */
export function eventToText(trace: Trace, event: number): string {
  if (event < 0) return '?';
  const thread = threadOfEvent(trace, event);
  const task = trace.events.task[event];
  const name = trace.strings[trace.events.name[event]];
  const parts = [
    `${thread}:${sequenceOfEvent(trace, event)}`,
    eventKinds[trace.events.kind[event]],
    task < 0 ? '' : taskToText(trace, task),
    name,
  ];
  return parts.filter((part) => part !== '').join(' ');
}

function lanePath(trace: Trace, lane: number): string {
  const names: string[] = [];
  for (let at = lane; at >= 0; at = trace.lanes[at].parent) names.unshift(trace.lanes[at].name);
  return names.join(' ▸ ');
}

function micro(ns: number): string {
  return Number.isNaN(ns) ? '…' : String(ns / 1000);
}

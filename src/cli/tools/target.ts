// Finds the waits or events that a line, a function name or an id refers to.

import { normalize } from 'node:path';
import { UsageError } from '../../host/options/usageError.ts';
import type { Column, EventIndex, SourceIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';

type Table = { readonly count: number; readonly task: Column<number, TaskIndex>; readonly source: Column<number, SourceIndex> };
type Matcher = (task: TaskIndex, source: SourceIndex) => boolean;

/** For an event, the waits of its task. O(waits). @throws UsageError if there are none */
export function findWaits(trace: Trace, target: string): readonly WaitIndex[] {
  const { waits, events } = trace;
  const wait = parseId('w', target, waits.count);
  if (wait >= 0) return [wait];
  const event = parseEventId(trace, target);
  const matchers: readonly Matcher[] = event < 0 ? matchersOf(trace, target) : [(task) => task === events.task[event]];
  return matchRows(waits, matchers) ?? failToMatch('wait', target);
}

/** In order of time. For a wait, the event with which it started. @throws UsageError if there are none */
export function findEvents(trace: Trace, target: string): readonly EventIndex[] {
  const wait = parseId('w', target, trace.waits.count);
  const event = wait < 0 ? parseEventId(trace, target) : startOfWait(trace, wait);
  if (event >= 0) return [event];
  const found = matchRows(trace.events, matchersOf(trace, target)) ?? failToMatch('event', target);
  return found.sort((a, b) => trace.events.timeNs.at(a) - trace.events.timeNs.at(b));
}

/** Indexes of the rows of a table that pass a test. */
export function filterRows(count: number, passes: (row: number) => boolean): number[] {
  const rows: number[] = [];
  for (let row = 0; row < count; row++) if (passes(row)) rows.push(row);
  return rows;
}

/** Uses the first matcher that matches any row. */
function matchRows({ count, task, source }: Table, matchers: readonly Matcher[]): number[] | undefined {
  return matchers.map((matches) => filterRows(count, (row) => matches(task[row]!, source[row]!))).find((rows) => rows.length > 0);
}

function matchersOf({ tasks, sources, strings }: Trace, target: string): readonly Matcher[] {
  const [, file, line] = /^(.+?):(\d+)(?::\d+)?$/.exec(target) ?? [];
  if (file === undefined) {
    const id = parseId('t', target, tasks.count);
    return [(task) => (id >= 0 ? task === id : strings[tasks.name[task]!] === target)];
  }
  const withSlashes = (path: string): string => `/${normalize(path).replaceAll('\\', '/')}`;
  const isOnLine = (row: number): boolean =>
    sources.line[row] === Number(line) && withSlashes(strings[sources.file[row]!]!).endsWith(withSlashes(file));
  const sites = new Set(filterRows(sources.count, isOnLine));
  return [(_, source) => sites.has(source), (task) => sites.has(tasks.source[task]!)];
}

function parseId(prefix: 't' | 'w', target: string, count: number): number {
  const row = target.startsWith(prefix) && /^.\d+$/.test(target) ? Number(target.slice(1)) : -1;
  return row < count ? row : -1;
}

function parseEventId({ threads }: Trace, target: string): EventIndex {
  const [, lane, sequence] = /^l(\d+):(\d+)$/.exec(target) ?? [];
  const thread = threads.find((each) => each.lane === Number(lane));
  return thread === undefined ? -1 : eventAt(thread, Number(sequence));
}

/** Several events can have the time at which the wait started. */
function startOfWait(trace: Trace, wait: WaitIndex): EventIndex {
  const { waits, tasks, events, threads } = trace;
  const thread = threads[tasks.thread[waits.task[wait]!]!]!;
  for (let sequence = countEventsBefore(trace, thread, waits.startNs.at(wait) + 1); sequence > 0; sequence--)
    if (events.task[eventAt(thread, sequence)] === waits.task[wait]) return eventAt(thread, sequence);
  return -1;
}

function failToMatch(what: string, target: string): never {
  throw new UsageError(`found no ${what} for "${target}"; expected the line of an await that ran, the name of an async function, or an id`);
}

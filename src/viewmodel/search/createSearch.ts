// Searches a trace by name: matches each distinct string once, then scans the tables for matching strings.

import type { TraceIndex } from '../../layout/traceIndex.ts';
import { durationOf } from '../../layout/track.ts';
import type { Column, TaskIndex } from '../../model/indexes.ts';
import { threadOfEvent } from '../../model/threadEvents.ts';
import { activityOutcomes } from '../../model/vocabulary.ts';
import type { SearchResult, Selection } from '../../protocol/timelineSource.ts';
import { formatDuration } from '../../text/format.ts';
import { t, translatable, translateCount } from '../../text/translate.ts';
import { eventKindLabel, spanKindLabel } from '../kindLabels.ts';
import { messageTitle, taskTitle, threadTitle, transportLabel } from '../labels.ts';
import { timeOf } from '../locate.ts';
import { BoundedHeap } from './boundedHeap.ts';
import { matchLanes, matchNames } from './matchNames.ts';
import { parseQuery, type Query, type SearchKind } from './parseQuery.ts';

type Match = SearchResult['matches'][number];

/** The state of one search. */
interface Scan {
  readonly index: TraceIndex;
  readonly query: Query;
  /** By string: 1 if it contains all words. */
  readonly names: Uint8Array;
  /** By lane: 1 if it matches the lane filter. */
  readonly lanes: Uint8Array;
  readonly found: BoundedHeap<Selection>;
}

/** Creates the search for a trace. Caches the strings in lower case at the first search. O(strings + rows of the searched kinds). */
export function createSearch(index: TraceIndex): (text: string, limit: number) => SearchResult {
  let lowerCase: readonly string[] | undefined;
  return (text, limit) => {
    const query = parseQuery(text);
    if (typeof query === 'string') return { total: 0, matches: [], problem: query };
    if (text.trim() === '') return { total: 0, matches: [], problem: null };
    lowerCase ??= index.trace.strings.map((string) => string.toLowerCase());
    const scan: Scan = {
      index,
      query,
      names: matchNames(lowerCase, query.words),
      lanes: matchLanes(index.trace.lanes, query.lanes),
      found: new BoundedHeap(limit),
    };
    for (const kind of query.kinds) scans[kind](scan);
    return { total: scan.found.total, matches: scan.found.take().map((selection) => toMatch(index, selection)), problem: null };
  };
}

const scans: Readonly<Record<SearchKind, (scan: Scan) => void>> = {
  lane: scanLanes,
  task: scanTasks,
  slice: (scan) => scanOfTasks(scan, 'slice'),
  wait: (scan) => scanOfTasks(scan, 'wait'),
  message: scanMessages,
  mark: scanMarks,
  span: scanSpans,
};

function matchesDuration({ longerThanNs, shorterThanNs }: Query, ns: number): boolean {
  return ns > longerThanNs && ns < shorterThanNs;
}

function hasDurationFilter(query: Query): boolean {
  return query.longerThanNs !== -Infinity || query.shorterThanNs !== Infinity;
}

function scanLanes({ index, query, lanes, found }: Scan): void {
  index.trace.laneOrder.forEach((at, position) => {
    const lane = index.trace.lanes[at];
    const name = lane.name.toLowerCase();
    if (lanes[at] === 0 || !query.words.every((word) => name.includes(word)) || hasDurationFilter(query)) return;
    // A lane with one activity would repeat the match of that activity.
    if (query.kinds.includes('span') && index.activities.lanes.get(at)?.spans.length === 1) return;
    // Negative keys list lanes before all other matches.
    found.offer(position - index.trace.lanes.length, () => ({ kind: 'lane', index: at }));
  });
}

function scanTasks({ index, query, names, lanes, found }: Scan): void {
  const { tasks } = index.trace;
  const filtersDuration = hasDurationFilter(query);
  for (let task = 0; task < tasks.count; task++) {
    if (names[tasks.name[task]] === 0 || lanes[tasks.lane[task]] === 0) continue;
    if (filtersDuration && !matchesDuration(query, lengthOf(index, { kind: 'task', index: task }))) continue;
    found.offer(index.trace.tasks.createdNs.at(task), () => ({ kind: 'task', index: task }));
  }
}

/** Slices and waits match by the name of their task. */
function scanOfTasks({ index, query, names, lanes, found }: Scan, kind: 'slice' | 'wait'): void {
  const { tasks } = index.trace;
  const table = kind === 'slice' ? 'slices' : 'waits';
  const { startNs, count } = index.trace[table];
  const owner: Column<number, TaskIndex> = index.trace[table].task;
  const intervals = index[table];
  for (let at = 0; at < count; at++) {
    if (!matchesDuration(query, durationOf(intervals, at))) continue;
    const task = owner[at];
    if (names[tasks.name[task]] === 0 || lanes[tasks.lane[task]] === 0) continue;
    found.offer(startNs.at(at), () => ({ kind, index: at }));
  }
}

function scanMessages({ index, query, names, lanes, found }: Scan): void {
  const { messages, threads } = index.trace;
  for (const { from, to, bySend, byReceive } of index.messages.pairs) {
    const passes = [from, to].some((thread) => thread >= 0 && lanes[threads[thread].lane] === 1);
    if (!passes) continue;
    for (const message of bySend.length > 0 ? bySend : byReceive) {
      if (names[messages.name[message]] === 0) continue;
      if (hasDurationFilter(query) && !matchesDuration(query, lengthOf(index, { kind: 'message', index: message }))) continue;
      found.offer(index.messages.startOf(message), () => ({ kind: 'message', index: message }));
    }
  }
}

function scanMarks({ index, query, names, lanes, found }: Scan): void {
  if (hasDurationFilter(query)) return;
  const { events, threads } = index.trace;
  index.threads.forEach(({ marks }, thread) => {
    if (lanes[threads[thread].lane] === 0) return;
    for (const { events: list } of [marks.alarms, marks.others]) {
      for (const event of list)
        if (names[events.name[event]] === 1) found.offer(events.timeNs.at(event), () => ({ kind: 'event', index: event }));
    }
  });
}

function scanSpans({ index, query, names, lanes, found }: Scan): void {
  const { spans, threads } = index.trace;
  for (let span = 0; span < spans.count; span++) {
    const lane = spans.lane[span] < 0 ? threads[spans.thread[span]].lane : spans.lane[span];
    if (names[spans.name[span]] === 0 || lanes[lane] === 0) continue;
    if (hasDurationFilter(query) && !matchesDuration(query, lengthOf(index, { kind: 'span', index: span }))) continue;
    found.offer(spans.startNs.at(span), () => ({ kind: 'span', index: span }));
  }
}

function lengthOf(index: TraceIndex, selection: Selection): number {
  const [from, to] = timeOf(index, selection);
  return to - from;
}

function toMatch(index: TraceIndex, selection: Selection): Match {
  const [startNs, endNs] = timeOf(index, selection);
  return { selection, startNs, ...describeMatch(index, selection, formatDuration(endNs - startNs)) };
}

function describeMatch(index: TraceIndex, selection: Selection, duration: string): { readonly title: string; readonly facts: string } {
  const { trace } = index;
  const { strings, slices, waits, messages, events, spans, lanes } = trace;
  const at: number = selection.index;
  switch (selection.kind) {
    case 'task':
      return { title: taskTitle(index, at), facts: `${t('task')} · ${duration}` };
    case 'slice':
      return { title: taskTitle(index, slices.task[at]), facts: t('ran {0}', duration) };
    case 'wait':
      return { title: taskTitle(index, waits.task[at]), facts: t('waited {0}', duration) };
    case 'message':
      return { title: messageTitle(trace, at), facts: `${transportLabel(messages.transport[at])} · ${duration}` };
    case 'event': {
      const label = eventKindLabel(trace, at);
      return { title: strings[events.name[at]] || label, facts: `${label} · ${threadTitle(trace, threadOfEvent(trace, at))}` };
    }
    case 'span': {
      const kind = spanKindLabel(spans.kind[at]);
      const outcome = spans.lane[at] < 0 ? '' : ` · ${t(activityOutcomes[spans.outcome[at]])}`;
      return { title: strings[spans.name[at]] || kind, facts: `${kind}${outcome} · ${duration}` };
    }
    case 'counter':
      return { title: lanes[at].name, facts: t('counter') };
    case 'lane': {
      const tasks = index.groups.get(at)?.tasks.length;
      return {
        title: lanes[at].name,
        facts:
          tasks === undefined
            ? t(index.counters.has(at) ? translatable('counter') : lanes[at].kind)
            : `${t('function')} · ${translateCount(tasks, 'task', 'tasks')}`,
      };
    }
  }
}

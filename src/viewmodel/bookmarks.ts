// Converts selections and row options to bookmarks and back.

import { sendsOf } from '../analysis/attribution/handoffs.ts';
import { oncePerTrace } from '../analysis/oncePerTrace.ts';
import { isItemKey, itemKey, itemOfKey, laneOfKey, repeatKey, sendKey } from '../layout/rows/rowKey.ts';
import type { RowOptions } from '../layout/rows.ts';
import type { EventIndex, LaneIndex, MessageIndex, TaskIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { runOf, runOfLane } from '../model/trace/runs.ts';
import { threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { type Bookmark, maxUnfolded, type RowBookmark, type RowsBookmark } from '../protocol/bookmark.ts';
import type { Selection } from '../protocol/timelineSource.ts';
import { countItems } from './checkSelection.ts';

type Kind = Bookmark['kind'];

/** O(items of its kind). */
export function bookmarkOf(trace: Trace, selection: Selection): Bookmark {
  const { kind, index } = selection;
  const startNs = selection.kind === 'counter' ? selection.atNs : (startTimes(trace, kind)?.at(index) ?? 0);
  const address = { kind, startNs, signature: signatureOf(trace, kind, index) };
  return { ...address, ordinal: itemsAt(trace, address).indexOf(index) };
}

/** Null if the trace has no such item. O(items of its kind). */
export function findBookmark(trace: Trace, bookmark: Bookmark): Selection | null {
  const { kind, startNs, ordinal } = bookmark;
  const index = itemsAt(trace, bookmark).at(ordinal);
  if (index === undefined) return null;
  return kind === 'counter' ? { kind, index, atNs: startNs } : { kind, index };
}

function itemsAt(trace: Trace, { kind, startNs, signature }: Omit<Bookmark, 'ordinal'>): number[] {
  const starts = startTimes(trace, kind);
  const found: number[] = [];
  for (let index = 0, count = countItems(trace, kind); index < count; index++)
    if ((starts === null || starts.at(index) === startNs) && signatureOf(trace, kind, index) === signature) found.push(index);
  return found;
}

function startTimes(trace: Trace, kind: Kind): { at(index: number): Nanoseconds } | null {
  if (kind === 'lane' || kind === 'counter') return null;
  if (kind === 'message') return { at: (message) => trace.events.timeNs.at(eventOf(trace, message)) };
  if (kind === 'event') return trace.events.timeNs;
  return kind === 'task' ? trace.tasks.createdNs : trace[`${kind}s`].startNs;
}

/** Includes the thread, because only the rows of one thread have the same order in every replay. */
function signatureOf(trace: Trace, kind: Kind, index: number): string {
  const { threads, tasks, events, spans } = trace;
  const inThread = (thread: ThreadIndex, task: TaskIndex, code = 0): string =>
    [threads[thread].pid, threads[thread].threadId, tasks.id[task], code].join(' ') + runSuffix(trace, thread);
  switch (kind) {
    case 'task':
      return inThread(tasks.thread[index], index);
    case 'slice':
      return signatureOf(trace, 'task', trace.slices.task[index]);
    case 'wait':
      return signatureOf(trace, 'task', trace.waits.task[index]);
    case 'event':
      return inThread(threadOfEvent(trace, index), events.task[index], events.kind[index]);
    case 'message':
      return signatureOf(trace, 'event', eventOf(trace, index));
    case 'span':
      return inThread(spans.thread[index], spans.task[index], spans.kind[index]);
    case 'lane':
    case 'counter':
      return laneSignature(trace, index);
  }
}

/** Prefers the receive, because the messages of a broadcast share their send. */
function eventOf({ messages }: Trace, message: MessageIndex): EventIndex {
  return messages.receive[message] >= 0 ? messages.receive[message] : messages.send[message];
}

export function bookmarkRows(trace: Trace, options: RowOptions): RowsBookmark {
  const lanes: string[] = [];
  const { subject } = options;
  const itemKeys = options.toggled.filter(isItemKey).slice(-maxUnfolded);
  const unfolded = itemKeys.flatMap((key) => bookmarkRow(trace, key) ?? []);
  return {
    options: mapLanes(options, (lane) => (lane in trace.lanes ? lanes.push(laneSignature(trace, lane)) - 1 : undefined)),
    lanes,
    ...(subject?.kind === 'span' && subject.index < trace.spans.count && { subject: bookmarkOf(trace, subject) }),
    ...(unfolded.length > 0 && { unfolded }),
  };
}

function bookmarkRow(trace: Trace, key: number): RowBookmark | null {
  const { kind, index, isRepeat } = itemOfKey(key);
  if (kind !== 'send') return index < countItems(trace, kind) ? { item: bookmarkOf(trace, { kind, index }), isRepeat } : null;
  const sender = sendsOf(trace).at(index)?.fact.task ?? -1;
  if (sender < 0) return null;
  return { item: bookmarkOf(trace, { kind: 'task', index: sender }), send: positionsOfSends(trace, sender).indexOf(index), isRepeat };
}

function findRowKey(trace: Trace, { item, send, isRepeat }: RowBookmark): number | null {
  const found = findBookmark(trace, item);
  if (found?.kind !== 'task' && found?.kind !== 'span') return null;
  if (send === undefined) return isRepeat ? repeatKey(found) : itemKey(found);
  const index = found.kind === 'task' ? positionsOfSends(trace, found.index).at(send) : undefined;
  if (index === undefined) return null;
  return isRepeat ? repeatKey({ kind: 'send', index }) : sendKey(index);
}

function positionsOfSends(trace: Trace, sender: TaskIndex): readonly number[] {
  return sendsOf(trace).flatMap(({ fact }, position) => (fact.task === sender ? [position] : []));
}

const lanesBySignature = oncePerTrace((trace) => new Map(trace.lanes.map((_, lane) => [laneSignature(trace, lane), lane])));

export function findRows(trace: Trace, { options, lanes, subject, unfolded = [] }: RowsBookmark): RowOptions {
  const found = subject && findBookmark(trace, subject);
  const mapped = mapLanes(options, (at) => lanesBySignature(trace).get(lanes[at]));
  const toggled = [...mapped.toggled, ...unfolded.flatMap((row) => findRowKey(trace, row) ?? [])];
  return { ...mapped, toggled, ...(found?.kind === 'span' && { subject: found }) };
}

/** @param map - returns undefined for a lane to omit */
function mapLanes(
  { subject: _subject, debugged: _debugged, ...options }: RowOptions,
  map: (lane: number) => number | undefined,
): RowOptions {
  const mapKey = (key: number): number[] => {
    const lane = isItemKey(key) ? undefined : map(laneOfKey(key));
    return lane === undefined ? [] : [key - laneOfKey(key) + lane];
  };
  const convert = (keys: readonly number[]): number[] => [...new Set(keys.flatMap(mapKey))];
  const area = options.swimLaneArea;
  return {
    ...options,
    ...(area?.rows && { swimLaneArea: { ...area, rows: convert(area.rows) } }),
    toggled: convert(options.toggled),
    oneTaskPerRow: convert(options.oneTaskPerRow),
    pinned: convert(options.pinned),
  };
}

/** Pids are unique only in a run. */
function runSuffix(trace: Trace, thread: ThreadIndex): string {
  return trace.header.merged === undefined || thread < 0 ? '' : ` ${runOf(trace, thread).runId}`;
}

function laneSignature(trace: Trace, lane: LaneIndex): string {
  return trace.header.merged === undefined ? ownSignature(trace, lane) : `${ownSignature(trace, lane)} ${runOfLane(trace, lane).runId}`;
}

function ownSignature({ lanes, sources }: Trace, lane: LaneIndex): string {
  const { kind, pid, threadId, name, source } = lanes[lane];
  // Their names can change during the run.
  if (kind === 'process' || kind === 'thread') return `${kind} ${pid} ${threadId}`;
  return [kind, pid, threadId, name, sources.line[source], sources.column[source]].join(' ');
}

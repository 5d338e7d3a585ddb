// Converts selections and row options to bookmarks and back.

import { addressOfEvidence, timeOfEvidence } from '../analysis/evidenceAddress.ts';
import type { Evidence } from '../analysis/finding.ts';
import { laneOfKey } from '../layout/rows/rowKey.ts';
import type { RowOptions } from '../layout/rows.ts';
import type { EventIndex, LaneIndex, MessageIndex } from '../model/indexes.ts';
import type { Trace } from '../model/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import type { Bookmark, RowsBookmark } from '../protocol/bookmark.ts';
import type { Selection } from '../protocol/timelineSource.ts';

type Kind = Bookmark['kind'];

/** O(items of its kind). */
export function bookmarkOf(trace: Trace, selection: Selection): Bookmark {
  const { kind, index } = selection;
  const startNs = selection.kind === 'counter' ? selection.atNs : startOf(trace, kind, index);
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
  const isLane = kind === 'lane' || kind === 'counter';
  const count = isLane ? trace.lanes.length : trace[`${kind}s`].count;
  const found: number[] = [];
  for (let index = 0; index < count; index++)
    if ((isLane || startOf(trace, kind, index) === startNs) && signatureOf(trace, kind, index) === signature) found.push(index);
  return found;
}

function startOf(trace: Trace, kind: Kind, index: number): Nanoseconds {
  if (kind === 'lane' || kind === 'counter') return 0;
  return kind === 'slice' ? trace.slices.startNs.at(index) : timeOfEvidence(trace, evidenceOf(trace, kind, index))[0];
}

function signatureOf(trace: Trace, kind: Kind, index: number): string {
  if (kind === 'lane' || kind === 'counter') return laneSignature(trace, index);
  return addressOfEvidence(trace, evidenceOf(trace, kind, index)).signature;
}

function evidenceOf(trace: Trace, kind: Exclude<Kind, 'lane' | 'counter'>, index: number): Evidence {
  if (kind === 'slice') return { kind: 'task', index: trace.slices.task[index] };
  return kind === 'message' ? { kind: 'event', index: eventOf(trace, index) } : { kind, index };
}

/** Prefers the receive, because the messages of a broadcast share their send. */
function eventOf({ messages }: Trace, message: MessageIndex): EventIndex {
  return messages.receive[message] >= 0 ? messages.receive[message] : messages.send[message];
}

export function bookmarkRows(trace: Trace, options: RowOptions): RowsBookmark {
  const lanes: string[] = [];
  return { options: mapLanes(options, (lane) => (lane in trace.lanes ? lanes.push(laneSignature(trace, lane)) - 1 : undefined)), lanes };
}

export function findRows(trace: Trace, { options, lanes }: RowsBookmark): RowOptions {
  const indexOf = new Map(trace.lanes.map((_, lane) => [laneSignature(trace, lane), lane]));
  return mapLanes(options, (at) => indexOf.get(lanes[at]));
}

/** @param map - returns undefined for a lane to omit */
function mapLanes(options: RowOptions, map: (lane: number) => number | undefined): RowOptions {
  const mapKey = (key: number): number[] => {
    const lane = map(laneOfKey(key));
    return lane === undefined ? [] : [key - laneOfKey(key) + lane];
  };
  const convert = (keys: readonly number[]): number[] => [...new Set(keys.flatMap(mapKey))];
  return { ...options, toggled: convert(options.toggled), oneTaskPerRow: convert(options.oneTaskPerRow), pinned: convert(options.pinned) };
}

function laneSignature({ lanes, sources }: Trace, lane: LaneIndex): string {
  const { kind, pid, threadId, name, source } = lanes[lane];
  // Their names can change during the run.
  if (kind === 'process' || kind === 'thread') return `${kind} ${pid} ${threadId}`;
  return [kind, pid, threadId, name, sources.line[source], sources.column[source]].join(' ');
}

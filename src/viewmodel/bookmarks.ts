// Converts selections and row options to bookmarks and back.

import { addressOfEvidence, findEvidence } from '../analysis/evidenceAddress.ts';
import { laneOfKey } from '../layout/rows/rowKey.ts';
import type { RowOptions } from '../layout/rows.ts';
import type { EventIndex, LaneIndex, MessageIndex } from '../model/indexes.ts';
import type { Trace } from '../model/trace.ts';
import type { Bookmark, RowsBookmark } from '../protocol/bookmark.ts';
import type { Selection } from '../protocol/timelineSource.ts';

export function bookmarkOf(trace: Trace, selection: Selection): Bookmark {
  const { kind, index } = selection;
  switch (kind) {
    case 'lane':
    case 'counter':
      return { kind, startNs: selection.kind === 'counter' ? selection.atNs : 0, signature: laneSignature(trace, index) };
    case 'slice':
      return {
        ...addressOfEvidence(trace, { kind: 'task', index: trace.slices.task[index] }),
        kind,
        startNs: trace.slices.startNs.at(index),
      };
    case 'message':
      return { ...addressOfEvidence(trace, { kind: 'event', index: eventOf(trace, index) }), kind };
    default:
      return addressOfEvidence(trace, selection as Selection & { kind: typeof kind });
  }
}

/** Null if the trace has no such item. O(items of its kind). */
export function findBookmark(trace: Trace, { kind, startNs, signature }: Bookmark): Selection | null {
  const { slices, messages, lanes } = trace;
  const find = (count: number, matches: (index: number) => boolean): Selection | null => {
    for (let index = 0; index < count; index++)
      if (matches(index)) return kind === 'counter' ? { kind, index, atNs: startNs } : { kind, index };
    return null;
  };
  switch (kind) {
    case 'lane':
    case 'counter':
      return find(lanes.length, (index) => laneSignature(trace, index) === signature);
    case 'slice':
      return find(
        slices.count,
        (index) => slices.startNs.at(index) === startNs && bookmarkOf(trace, { kind, index }).signature === signature,
      );
    case 'message': {
      const event = findEvidence(trace, { kind: 'event', startNs, signature })?.index;
      return find(messages.count, (index) => messages.receive[index] === event || messages.send[index] === event);
    }
    default:
      return findEvidence(trace, { kind, startNs, signature });
  }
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

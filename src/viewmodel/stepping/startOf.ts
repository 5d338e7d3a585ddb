// Finds the position in the recorded values for an item of the timeline.

import { tasksOfActivity } from '../../analysis/attribution/owners.ts';
import { senderOf } from '../../analysis/origins/slice/messages.ts';
import { isStop, outermostStop, stopInCall, stopInThread } from '../../analysis/stepping/positions.ts';
import type { ValueLog } from '../../analysis/values/valueLog.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { RecordingStart } from '../../protocol/recordingStart.ts';
import type { Selection } from '../../protocol/selection.ts';
import { findBookmark } from '../bookmarks.ts';
import { rowAnchorOf, taskOf, timeOf } from '../locate.ts';

/** −1 if the trace has no statement. */
export function startOf(index: TraceIndex, log: ValueLog, { row, bookmark }: RecordingStart): ValueIndex {
  const item = bookmark === undefined ? null : findBookmark(index.trace, bookmark);
  let found = row !== undefined && row < log.rows.count ? row : item === null ? -1 : rowOfItem(index, log, item);
  if (found >= 0 && log.shapeOf(found) === 'missed') found = stopInThread(log, found, -1);
  else if (found >= 0 && log.spotOf(found).role === 'enter') found = Math.max(found, stopInCall(log, found, 1));
  return found >= 0 ? found : outermostStop(log, -1);
}

/** What runs starts at its first statement. A wait, an event or a message starts at the statement that has led to it. */
function rowOfItem(index: TraceIndex, log: ValueLog, item: Selection): ValueIndex {
  const { trace, rows } = log;
  const send = item.kind === 'message' ? trace.messages.send[item.index] : -1;
  const sender = send < 0 ? -1 : senderOf(log, send);
  if (sender >= 0) return log.statementOf(sender);
  const [fromNs, toNs] = timeOf(index, item);
  const own = log.rowsOfThread(trace.lanes[rowAnchorOf(index, item).lane].thread);
  const tasks = new Set<number>([taskOf(index, item), ...(item.kind === 'span' ? tasksOfActivity(trace, item.index) : [])]);
  const isOwn = (row: ValueIndex): boolean => tasks.has(rows.task[row]) && log.shapeOf(row) !== 'missed';
  const looksBack = item.kind === 'wait' || item.kind === 'event' || item.kind === 'message';
  const count = countBefore(own.length, (at) => (looksBack ? rows.timeNs.at(own[at]) <= fromNs : rows.timeNs.at(own[at]) < fromNs));
  const [earlier, later] = [own.subarray(0, count), own.subarray(count)];
  const last = looksBack ? earlier.findLast(isOwn) : undefined;
  if (last !== undefined) return log.statementOf(last);
  const first = later.find((row) => isOwn(row) && isStop(log, row) && (looksBack || rows.timeNs.at(row) <= toNs));
  return first ?? later.find((row) => isStop(log, row)) ?? earlier.findLast((row) => isStop(log, row)) ?? -1;
}

// Finds the lanes and rows on which the matches of a query are drawn.

import { type RowLayout, rowOfLane, rowOfSpan, rowOfTask, rowOfThread } from '../../layout/rows.ts';
import { Highlights } from '../../layout/tiles/highlights.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { EventIndex, LaneIndex, SliceIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Selection } from '../../protocol/selection.ts';
import { rowAnchorOf, timeOf } from '../locate.ts';
import type { MatchList } from './findMatches.ts';

/** Without the threads of messages, which are always visible. O(matches). */
export function lanesOfMatches(index: TraceIndex, lists: readonly MatchList[]): ReadonlySet<LaneIndex> {
  const lanes = new Set<LaneIndex>();
  for (const { kind, items } of lists)
    if (kind !== 'message') for (const item of items) lanes.add(rowAnchorOf(index, { kind, index: item }).lane);
  return lanes;
}

/** Running code is also highlighted on the strip of its thread, and a message at both ends. O(matches + slices). */
export function placeMatches(index: TraceIndex, layout: RowLayout, lists: readonly MatchList[], untilNs: Nanoseconds): Highlights {
  const { tasks, slices, waits, events, messages } = index.trace;
  const highlights = new Highlights(untilNs, messages.count);
  const isMatch = new Uint8Array(tasks.count);
  const onRow = (row: number, item: Selection): void => highlights.add(row, ...timeOf(index, item));
  const onStrip = (slice: SliceIndex): void =>
    highlights.add(rowOfThread(index, layout, tasks.thread[slices.task[slice]]), slices.startNs.at(slice), slices.endNs.at(slice));
  const atEvent = (event: EventIndex): void => {
    if (event >= 0)
      highlights.add(rowOfThread(index, layout, threadOfEvent(index.trace, event)), events.timeNs.at(event), events.timeNs.at(event));
  };
  const place: Readonly<Record<MatchList['kind'], (item: number) => void>> = {
    task(task) {
      highlights.add(rowOfTask(index, layout, task), tasks.createdNs.at(task), taskEnd(index.trace, task));
      isMatch[task] = 1;
    },
    slice(slice) {
      onRow(rowOfTask(index, layout, slices.task[slice]), { kind: 'slice', index: slice });
      onStrip(slice);
    },
    wait: (wait) => onRow(rowOfTask(index, layout, waits.task[wait]), { kind: 'wait', index: wait }),
    span: (span) => onRow(rowOfSpan(index, layout, span), { kind: 'span', index: span }),
    event: atEvent,
    message(message) {
      highlights.messages[message] = 1;
      atEvent(messages.send[message]);
      atEvent(messages.receive[message]);
    },
    lane(lane) {
      // Tasks and activities have the name of their lane, and match themselves.
      const hasItems = lists.length > 1 && (index.groups.has(lane) || index.activities.lanes.has(lane));
      if (!hasItems) onRow(rowOfLane(layout, lane), { kind: 'lane', index: lane });
    },
  };
  for (const { kind, items } of lists) items.forEach(place[kind]);
  for (let slice = 0; slice < slices.count; slice++) if (isMatch[slices.task[slice]] === 1) onStrip(slice);
  return highlights;
}

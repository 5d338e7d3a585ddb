// Builds the row list, section by section, and finds the rows of tasks and threads.

import type { LaneIndex, SpanIndex, TaskIndex, ThreadIndex } from '../model/trace/indexes.ts';
import type { Grouping } from './calls/taskGroup.ts';
import { addActivityRows } from './rows/addActivityRows.ts';
import { addCounterRows, addFullHeapRows } from './rows/addCounterRows.ts';
import { addFunctionRows } from './rows/addFunctionRows.ts';
import { addThreadRows } from './rows/addThreadRows.ts';
import { RowBuilder } from './rows/rowBuilder.ts';
import type { RowContent, RowLayout, RowOptions } from './rows/rowLayout.ts';
import { defaultRowOptions } from './rows/rowLayout.ts';
import type { TraceIndex } from './traceIndex.ts';

export type { RowContent, RowLayout, RowOptions };

export { defaultRowOptions };

/** A view that an earlier release has stored keeps the overview, to which its options refer. */
export const newViewOptions: RowOptions = { ...defaultRowOptions, swimLanes: 'ifSmall', axis: 'auto' };

/**
 * O(lanes + rows), plus packing the visible groups.
 * @param earlier - the list that the view shows, whose rows should stay where they are
 */
export function layoutRows(index: TraceIndex, options: RowOptions, earlier?: RowLayout): RowLayout {
  const builder = new RowBuilder(index, options, earlier?.choices);
  addThreadRows(builder, index);
  addFullHeapRows(builder, index);
  addActivityRows(builder, index);
  addFunctionRows(builder, index);
  addCounterRows(builder, index);
  return builder;
}

/** The row of a task; if it is hidden, the row of the nearest visible ancestor lane. */
export function rowOfTask(index: TraceIndex, layout: RowLayout, task: TaskIndex): number {
  if (layout.own !== undefined) return layout.own.rowOfTask.get(task) ?? -1;
  const lane = index.trace.tasks.lane[task];
  const first = rowOfLane(layout, lane);
  if (layout.rows[first]?.lane !== lane) return first;
  let row = first + index.groups.get(lane)!.rowInGroup(task, layout.contents[first] as Grouping);
  while (layout.rows[row]?.lane !== lane) row--;
  return row;
}

/** See {@link RowLayout.rowOfLane}. */
export function rowOfLane(layout: RowLayout, lane: LaneIndex): number {
  return layout.rowOfLane[lane] ?? -1;
}

/** The row of a thread, which also shows its marks and spans. */
export function rowOfThread(index: TraceIndex, layout: RowLayout, thread: ThreadIndex): number {
  return rowOfLane(layout, index.trace.threads[thread].lane);
}

/** The row of an activity is in its own lane, that of any other span is the row of its thread. */
export function rowOfSpan(index: TraceIndex, layout: RowLayout, span: SpanIndex): number {
  const { lane, thread } = index.trace.spans;
  if (lane[span] < 0) return rowOfThread(index, layout, thread[span]);
  return trackOfActivity(index, layout, span, lane[span]);
}

/** An activity is in its own lane and in the parent of that lane. */
export function trackOfActivity({ trace, activities }: TraceIndex, layout: RowLayout, span: SpanIndex, lane: LaneIndex): number {
  if (layout.own !== undefined) return layout.own.rowOfSpan.get(span) ?? -1;
  const first = rowOfLane(layout, lane);
  const row = first + (lane === trace.spans.lane[span] ? activities.rowInLane : activities.rowInParent)[span];
  return layout.rows[row]?.lane === lane ? row : first;
}

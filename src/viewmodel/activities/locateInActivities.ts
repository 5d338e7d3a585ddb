// Finds the lane of the request or test for an item that has no row of its own.

import { ownerOfStart } from '../../analysis/attribution/remoteWork.ts';
import { startsOf } from '../../analysis/attribution/startedSpans.ts';
import { itemKey } from '../../layout/rows/rowKey.ts';
import type { RowLayout } from '../../layout/rows.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Selection, TimelinePosition } from '../../protocol/timelineSource.ts';
import { locateSelection } from '../locate.ts';
import { activityOfItem } from '../own/activityOfItem.ts';

/** Like `locateSelection`, which it extends to the lanes of requests and tests. A folded lane hides its calls. */
export function locateInRows(index: TraceIndex, layout: RowLayout, selection: Selection): TimelinePosition {
  const position = locateSelection(index, layout, selection);
  if (position.row >= 0 || layout.own?.swimLanes?.activities === undefined) return position;
  const owner = ownerOfItem(index, selection);
  const row = layout.own.rowOfSpan.get(owner);
  if (row === undefined) return position;
  return layout.rows[row].collapsed ? { ...position, lanes: [itemKey({ kind: 'span', index: owner })] } : { ...position, row };
}

/** −1 for marks and messages, which these lanes don't draw. */
function ownerOfItem(index: TraceIndex, selection: Selection): SpanIndex {
  if (selection.kind === 'event' || selection.kind === 'message') return -1;
  if (selection.kind !== 'span') return activityOfItem(index, selection)?.span ?? -1;
  const start = startsOf(index.trace).get(selection.index);
  return (start && ownerOfStart(index.trace, start))?.span ?? -1;
}

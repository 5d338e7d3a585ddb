// Finds the lane of the request or test for an item that has no row of its own.

import { outermostOf } from '../../analysis/activities/operations.ts';
import { ownerOfStart } from '../../analysis/attribution/remoteWork.ts';
import { startsOf } from '../../analysis/attribution/startedSpans.ts';
import { itemKey } from '../../layout/rows/rowKey.ts';
import type { RowLayout } from '../../layout/rows.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { servedCodes } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Selection, TimelinePosition } from '../../protocol/timelineSource.ts';
import { locateSelection } from '../locate.ts';
import { activityOfItem } from '../own/activityOfItem.ts';
import { firstShown } from '../own/flowRows.ts';

/** Like `locateSelection`, which it extends to the lanes of requests and tests. A folded lane hides its calls. */
export function locateInRows(index: TraceIndex, layout: RowLayout, selection: Selection): TimelinePosition {
  const position = locateSelection(index, layout, selection);
  if (position.row >= 0 || layout.own?.swimLanes?.activities === undefined) return position;
  const owner = ownerOfItem(index, selection);
  const { rowOfSpan } = layout.own;
  // A job or a handler has a row only while its flow is unfolded.
  const shown = rowOfSpan.has(owner) || owner < 0 ? owner : firstShown(index.trace, owner);
  const row = rowOfSpan.get(shown);
  if (row === undefined) return position;
  const isFolded = layout.rows[row].collapsible && layout.rows[row].collapsed;
  return isFolded ? { ...position, lanes: [itemKey({ kind: 'span', index: shown })] } : { ...position, row };
}

/** −1 for marks and messages, which these lanes don't draw. */
function ownerOfItem(index: TraceIndex, selection: Selection): SpanIndex {
  if (selection.kind === 'event' || selection.kind === 'message') return -1;
  if (selection.kind !== 'span') return activityOfItem(index, selection)?.span ?? -1;
  const outermost = outermostOf(index.trace, selection.index);
  if (outermost !== selection.index || servedCodes.has(index.trace.spans.kind[outermost])) return outermost;
  const start = startsOf(index.trace).get(selection.index);
  return (start && ownerOfStart(index.trace, start))?.span ?? -1;
}

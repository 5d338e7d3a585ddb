// Collects the marks of a tile, one per pixel. Alarms are separate, so that other marks don't hide them.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { codeOf, markKinds } from '../../model/vocabulary.ts';
import { FloatColumn } from '../columns.ts';
import type { Tile } from '../geometry.ts';
import { type RowLayout, rowOfThread } from '../rows.ts';
import type { MarkList } from '../threads/threadMarks.ts';
import type { TraceIndex } from '../traceIndex.ts';
import type { TileNames } from './tileNames.ts';
import { offsetIn, type TileWindow } from './tileWindow.ts';

const namedKind = codeOf(markKinds, 'performance.mark');
/** Closer marks get no names, which limits the number of strings in a tile. */
const minPixelsForName = 20;

class MarkColumns {
  readonly at = new FloatColumn();
  readonly row = new IntegerColumn();
  readonly kind = new IntegerColumn();
  readonly count = new IntegerColumn();
  readonly event = new IntegerColumn();
  readonly name = new IntegerColumn();
}

/** Places marks on the row of their thread. O(rows × pixels × log marks). */
export function gatherMarks(index: TraceIndex, layout: RowLayout, window: TileWindow, names: TileNames): Tile['marks'] {
  const columns = new MarkColumns();
  for (const [thread, { marks }] of index.threads.entries()) {
    const row = rowOfThread(index, layout, thread);
    if (row < window.firstRow || row >= window.endRow) continue;
    addPerPixel(window, marks.others, row, columns, names);
    addPerPixel(window, marks.alarms, row, columns, names);
  }
  return {
    at: columns.at.take(),
    row: columns.row.take(),
    kind: columns.kind.takeBytes(),
    count: columns.count.take(),
    event: columns.event.take(),
    name: columns.name.take(),
  };
}

function addPerPixel(window: TileWindow, marks: MarkList, row: number, columns: MarkColumns, names: TileNames): void {
  const { events, timeNs, kind } = marks;
  let position = marks.firstAtOrAfter(window.fromNs);
  while (position < events.length && timeNs[position] <= window.toNs) {
    const cellEnd = (Math.floor(timeNs[position] / window.stepNs) + 1) * window.stepNs;
    // Because of rounding, a cell may end where it starts: always advance by at least one mark.
    const next = Math.max(position + 1, marks.firstAtOrAfter(cellEnd, position));
    const hasRoom = next === events.length || timeNs[next] - timeNs[position] >= minPixelsForName * window.stepNs;
    const hasLabel = hasRoom && kind[next - 1] === namedKind;
    // A label extends over the time after the pixel, so it names the last mark. A click must select the same one.
    const shown = hasLabel ? next - 1 : position;
    columns.at.push(offsetIn(window, timeNs[shown]));
    columns.row.push(row);
    columns.kind.push(kind[shown]);
    columns.count.push(next - position);
    columns.event.push(events[shown]);
    columns.name.push(names.indexOf(hasLabel ? marks.name[shown] : ''));
    position = next;
  }
}

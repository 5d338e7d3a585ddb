// Collects the marks of a tile, one per pixel. Alarms are separate, so that other marks don't hide them.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { codeOf, markKinds } from '../../model/vocabulary.ts';
import { FloatColumn } from '../columns.ts';
import type { Tile } from '../geometry.ts';
import { type RowLayout, rowOfThread } from '../rows.ts';
import { firstMarkFrom, type MarkList } from '../threads/threadMarks.ts';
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
    addPerPixel(index.trace, window, marks.others, row, columns, names);
    addPerPixel(index.trace, window, marks.alarms, row, columns, names);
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

function addPerPixel(trace: Trace, window: TileWindow, marks: MarkList, row: number, columns: MarkColumns, names: TileNames): void {
  const { events, strings } = trace;
  const timeAt = (position: number): number => events.timeNs.at(marks.at(position));
  let position = firstMarkFrom(trace, marks, window.fromNs);
  while (position < marks.length && timeAt(position) <= window.toNs) {
    const cellEnd = (Math.floor(timeAt(position) / window.stepNs) + 1) * window.stepNs;
    // Because of rounding, a cell may end where it starts: always advance by at least one mark.
    const next = Math.max(position + 1, firstMarkFrom(trace, marks, cellEnd, position));
    const hasRoom = next === marks.length || timeAt(next) - timeAt(position) >= minPixelsForName * window.stepNs;
    const hasLabel = hasRoom && events.detail[marks.at(next - 1)] === namedKind;
    // A label extends over the time after the pixel, so it names the last mark. A click must select the same one.
    const shown = marks.at(hasLabel ? next - 1 : position);
    columns.at.push(offsetIn(window, events.timeNs.at(shown)));
    columns.row.push(row);
    columns.kind.push(events.detail[shown]);
    columns.count.push(next - position);
    columns.event.push(shown);
    columns.name.push(names.indexOf(hasLabel ? strings[events.name[shown]] : ''));
    position = next;
  }
}

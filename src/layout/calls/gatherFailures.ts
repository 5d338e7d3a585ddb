// Collects the moments in a tile at which calls were rejected, however short the calls are.

import { outcomeCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { FloatColumn } from '../columns.ts';
import type { Tile } from '../geometry.ts';
import { type RowLayout, rowOfLane, rowOfTask } from '../rows.ts';
import { offsetIn, type TileWindow } from '../tiles/tileWindow.ts';
import type { TraceIndex } from '../traceIndex.ts';

/** A collapsed thread shows the failures of its functions. O(functions with failures × pixels × (tracks + log failures)). */
export function gatherFailures(index: TraceIndex, layout: RowLayout, window: TileWindow): Tile['failures'] {
  const { events } = index.trace;
  const [at, rows, tasks] = [new FloatColumn(), new IntegerColumn(), new IntegerColumn()];
  for (const [task, row] of layout.own?.rowOfTask ?? []) {
    const settledNs = index.trace.tasks.settledNs.at(task);
    const isInTile = row >= window.firstRow && row < window.endRow && settledNs >= window.fromNs && settledNs <= window.toNs;
    if (!isInTile || index.trace.tasks.outcome[task] !== outcomeCode.rejected) continue;
    // A request or test that has not failed has handled the error. The lane of the call itself still has the flag.
    if (layout.rows[row].result?.isFailure === false) continue;
    at.push(offsetIn(window, settledNs));
    rows.push(row);
    tasks.push(task);
  }
  for (const [lane, rejections] of index.rejections) {
    const first = rowOfLane(layout, lane);
    const isShown = layout.rows[first]?.lane === lane || (layout.contents[first] === 'userCode' && index.isUserLane[lane] === 1);
    let end = first + 1;
    while (layout.rows[end]?.rowInGroup > 0) end++;
    if (!isShown || end <= window.firstRow || first >= window.endRow) continue;
    for (const event of samplePerPixel(index.trace, rejections, window, end - first)) {
      const row = rowOfTask(index, layout, events.task[event]);
      if (row < window.firstRow || row >= window.endRow) continue;
      at.push(offsetIn(window, events.timeNs.at(event)));
      rows.push(row);
      tasks.push(events.task[event]);
    }
  }
  return { at: at.take(), row: rows.take(), task: tasks.take() };
}

/** The first `limit` events of each pixel. Pixels are aligned to trace time, so that panning doesn't change the choice. */
function samplePerPixel({ events }: Trace, ordered: readonly EventIndex[], window: TileWindow, limit: number): readonly EventIndex[] {
  const timeAt = (position: number): number => events.timeNs.at(ordered[position]);
  const firstFrom = (timeNs: number): number => countBefore(ordered.length, (position) => timeAt(position) < timeNs);
  const chosen: EventIndex[] = [];
  let position = firstFrom(window.fromNs);
  while (position < ordered.length && timeAt(position) <= window.toNs) {
    const next = Math.max(position + 1, firstFrom((Math.floor(timeAt(position) / window.stepNs) + 1) * window.stepNs));
    chosen.push(...ordered.slice(position, Math.min(next, position + limit)));
    position = next;
  }
  return chosen;
}

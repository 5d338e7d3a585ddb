// Finds where one call of the swim-lanes ends the wait of another one, as the holder of a lock does when it releases it.
//
//     consumer   ░░░░█░░░░░      resolves a promise
//                    ↓
//     producer   ░░░░░█░░░░      that this call awaits
//
// The return of an awaited call gets no arrow, because its lane already ends there.

import { reasonCode, taskCode } from '../../model/codes.ts';
import { aggregateOfWait, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { t } from '../../text/translate.ts';
import { grayHue } from '../hue.ts';
import type { OwnRows } from '../rows/rowLayout.ts';
import type { ArrowLines } from '../threads/threadGeometry.ts';
import type { TileWindow } from '../tiles/tileWindow.ts';

/** More would hide the lanes, so they appear only after a zoom. */
const maxWakeUps = 80;

/** O(waits of the calls). */
export function gatherWakeUps(trace: Trace, { rowOfTask }: OwnRows, window: TileWindow): ArrowLines {
  const { waits, events, tasks } = trace;
  const found: { from: number; to: number; fromRow: number; toRow: number }[] = [];
  for (const [task, toRow] of rowOfTask)
    for (const wait of waitsOf(trace, task)) {
      const event = waits.wokenBy[wait];
      const fromRow = rowOfTask.get(events.task[event]) ?? toRow;
      if (fromRow === toRow || waits.awaited[wait] >= 0 || aggregateOfWait(trace, wait) >= 0) continue;
      // At a bare `yield`, the lanes show whose turn it was.
      if (tasks.kind[task] === taskCode.generator && waits.reason[wait] === reasonCode.yield) continue;
      const [fromNs, toNs] = [events.timeNs.at(event), waits.endNs.at(wait)];
      const isHandOver = fromNs > waits.startNs.at(wait) && tasks.thread[events.task[event]] === tasks.thread[task];
      if (isHandOver && fromNs <= window.toNs && toNs >= window.fromNs)
        found.push({ from: fromNs - window.originNs, to: toNs - window.originNs, fromRow, toRow });
    }
  const shown = found.length > maxWakeUps ? [] : found;
  return {
    from: Float64Array.from(shown, ({ from }) => from),
    to: Float64Array.from(shown, ({ to }) => to),
    fromRow: Int32Array.from(shown, ({ fromRow }) => fromRow),
    toRow: Int32Array.from(shown, ({ toRow }) => toRow),
    hue: new Uint8Array(shown.length).fill(grayHue),
    captions: shown.map(() => ({ send: t('wakes'), receive: '' })),
  };
}

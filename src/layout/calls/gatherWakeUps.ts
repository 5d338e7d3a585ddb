// Finds where one call of the swim-lanes ends the wait of another one, as the holder of a lock does when it releases it.
//
//     consumer   ░░░░█░░░░░      resolves a promise
//                    ↓
//     producer   ░░░░░█░░░░      that this call awaits
//
// The return of an awaited call gets no arrow, also within `Promise.all`, because its lane already ends there.

import { reasonCode, taskCode } from '../../model/codes.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { EventIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { aggregateOfWait, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { t } from '../../text/translate.ts';
import { grayHue } from '../hue.ts';
import type { OwnRows } from '../rows/rowLayout.ts';
import type { ArrowLines } from '../threads/threadGeometry.ts';
import type { TileWindow } from '../tiles/tileWindow.ts';

/** More would hide the lanes, so they appear only after a zoom. */
const maxWakeUps = 80;

interface WakeUp extends TimeRange {
  readonly event: EventIndex;
  readonly from: TaskIndex;
  readonly to: TaskIndex;
}

/** O(waits of the calls). */
export function findWakeUps(trace: Trace, calls: ReadonlySet<TaskIndex>): readonly WakeUp[] {
  const { waits, events, tasks } = trace;
  const found: WakeUp[] = [];
  for (const to of calls)
    for (const wait of waitsOf(trace, to)) {
      const event = waits.wokenBy[wait];
      const from = events.task[event];
      if (from === to || !calls.has(from) || waits.awaited[wait] >= 0) continue;
      if (aggregateOfWait(trace, wait) >= 0 && tasks.settleEvent[from] === event) continue;
      // At a bare `yield`, the lanes show whose turn it was.
      if (tasks.kind[to] === taskCode.generator && waits.reason[wait] === reasonCode.yield) continue;
      const hasResumed = !Number.isNaN(waits.endNs.at(wait));
      // A call of `next` has no event, so the waker of a `yield` is an earlier event of the caller.
      const fromNs = hasResumed && waits.reason[wait] === reasonCode.yield ? waits.endNs.at(wait) : events.timeNs.at(event);
      const toNs = hasResumed ? waits.endNs.at(wait) : fromNs;
      const isHandOver = fromNs > waits.startNs.at(wait) && tasks.thread[from] === tasks.thread[to];
      if (isHandOver) found.push({ event, from, to, fromNs, toNs });
    }
  return found;
}

export function gatherWakeUps(trace: Trace, { rowOfTask }: OwnRows, window: TileWindow): ArrowLines {
  const found = findWakeUps(trace, new Set(rowOfTask.keys()))
    .filter(({ fromNs, toNs }) => fromNs <= window.toNs && toNs >= window.fromNs)
    .map(({ from, to, fromNs, toNs }) => ({
      from: fromNs - window.originNs,
      to: toNs - window.originNs,
      fromRow: rowOfTask.get(from)!,
      toRow: rowOfTask.get(to)!,
    }))
    .filter(({ fromRow, toRow }) => fromRow !== toRow);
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

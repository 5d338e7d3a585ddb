// Collects the states of threads for a tile, from the account of time.

import { cpuTime, timeByState } from '../../analysis/account/threadStates.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { threadLife } from '../../model/trace/threadLife.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { FloatColumn } from '../columns.ts';
import { offsetIn, type TileWindow } from '../tiles/tileWindow.ts';
import type { StateColumns } from './threadGeometry.ts';

/** A lower column would be less than a pixel high. */
const minShare = 0.04;

/** `capacity`: the number of threads that fill the strip. O(pixels × capacity × log slices). */
export function gatherStates(trace: Trace, threads: readonly ThreadIndex[], capacity: number, window: TileWindow): StateColumns {
  const { stepNs } = window;
  const first = Math.floor(window.fromNs / stepNs);
  const count = Math.ceil(window.toNs / stepNs) - first;
  const [running, blocked, cpuWait] = [new Float64Array(count), new Float64Array(count), new Float64Array(count)];
  const isAffected = threads.some((thread) => {
    const times = timeByState(trace, thread, window.fromNs, window.toNs);
    return times.blocked + times.cpuWait >= stepNs * minShare;
  });
  for (const thread of isAffected ? threads : []) {
    const { fromNs, toNs } = threadLife(trace, thread);
    for (let at = Math.max(0, Math.floor(fromNs / stepNs) - first); at < count && (first + at) * stepNs < toNs; at++) {
      const times = timeByState(trace, thread, (first + at) * stepNs, (first + at + 1) * stepNs);
      running[at] += cpuTime(times);
      blocked[at] += times.blocked;
      cpuWait[at] += times.cpuWait;
    }
  }
  const columns = Array.from({ length: 5 }, () => new FloatColumn());
  const fullNs = stepNs * capacity;
  for (let at = 0; at < count; at++) {
    if (blocked[at] + cpuWait[at] < fullNs * minShare) continue;
    columns[0].push(offsetIn(window, (first + at) * stepNs));
    columns[1].push(offsetIn(window, (first + at + 1) * stepNs));
    columns[2].push(running[at] / fullNs);
    columns[3].push((running[at] + blocked[at]) / fullNs);
    columns[4].push((running[at] + blocked[at] + cpuWait[at]) / fullNs);
  }
  const [from, to, ...shares] = columns.map((column) => column.take());
  return { from, to, running: shares[0], blocked: shares[1], cpuWait: shares[2] };
}

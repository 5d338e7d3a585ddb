// Collects the states of threads for a tile, from the account of time.

import { cpuTime, timeByState, visitSteps } from '../../analysis/account/threadStates.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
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
  const [running, blocked, offCpu, cpuWait] = Array.from({ length: 4 }, () => new Float64Array(count));
  const isAffected = threads.some((thread) => {
    const times = timeByState(trace, thread, window.fromNs, window.toNs);
    return times.blocked + times.offCpu + times.cpuWait >= stepNs * minShare;
  });
  for (const thread of isAffected ? threads : [])
    visitSteps(trace, thread, window, (step, times) => {
      running[step - first] += cpuTime(times);
      blocked[step - first] += times.blocked;
      offCpu[step - first] += times.offCpu;
      cpuWait[step - first] += times.cpuWait;
    });
  const columns = Array.from({ length: 6 }, () => new FloatColumn());
  const fullNs = stepNs * capacity;
  for (let at = 0; at < count; at++) {
    if (blocked[at] + offCpu[at] + cpuWait[at] < fullNs * minShare) continue;
    columns[0].push(offsetIn(window, (first + at) * stepNs));
    columns[1].push(offsetIn(window, (first + at + 1) * stepNs));
    columns[2].push(running[at] / fullNs);
    columns[3].push((running[at] + blocked[at]) / fullNs);
    columns[4].push((running[at] + blocked[at] + offCpu[at]) / fullNs);
    columns[5].push((running[at] + blocked[at] + offCpu[at] + cpuWait[at]) / fullNs);
  }
  const [from, to, ...shares] = columns.map((column) => column.take());
  return { from, to, running: shares[0], blocked: shares[1], offCpu: shares[2], cpuWait: shares[3] };
}

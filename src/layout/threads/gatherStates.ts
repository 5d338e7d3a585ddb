// Collects the states of threads for a tile, from the account of time.

import { timeByState, timeBySteps } from '../../analysis/account/threadStates.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { FloatColumn } from '../columns.ts';
import { offsetIn, type TileWindow } from '../tiles/tileWindow.ts';
import type { StateColumns } from './threadGeometry.ts';

/** A lower column would be less than a pixel high. */
const minShare = 0.04;

/** `capacity`: the number of threads that fill the strip. Neighbors with equal states are one column. O(pixels × capacity). */
export function gatherStates(trace: Trace, threads: readonly ThreadIndex[], capacity: number, window: TileWindow): StateColumns {
  const { stepNs } = window;
  const first = Math.floor(window.fromNs / stepNs);
  const isAffected = threads.some((thread) => {
    const times = timeByState(trace, thread, window.fromNs, window.toNs);
    return times.blocked + times.offCpu + times.cpuWait >= stepNs * minShare;
  });
  const { onCpu, blocked, offCpu, cpuWait } = timeBySteps(trace, threads, isAffected ? window : { fromNs: 0, toNs: 0, stepNs });
  const areEqual = (one: number, other: number): boolean =>
    onCpu[one] === onCpu[other] && blocked[one] === blocked[other] && offCpu[one] === offCpu[other] && cpuWait[one] === cpuWait[other];
  const columns = Array.from({ length: 6 }, () => new FloatColumn());
  const fullNs = stepNs * capacity;
  for (let at = 0, end = 1; at < onCpu.length; at = end++) {
    if (blocked[at] + offCpu[at] + cpuWait[at] < fullNs * minShare) continue;
    while (end < onCpu.length && areEqual(at, end)) end++;
    columns[0].push(offsetIn(window, (first + at) * stepNs));
    columns[1].push(offsetIn(window, (first + end) * stepNs));
    columns[2].push(onCpu[at] / fullNs);
    columns[3].push((onCpu[at] + blocked[at]) / fullNs);
    columns[4].push((onCpu[at] + blocked[at] + offCpu[at]) / fullNs);
    columns[5].push((onCpu[at] + blocked[at] + offCpu[at] + cpuWait[at]) / fullNs);
  }
  const [from, to, ...shares] = columns.map((column) => column.take());
  return { from, to, running: shares[0], blocked: shares[1], offCpu: shares[2], cpuWait: shares[3] };
}

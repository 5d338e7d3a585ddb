// Collects the states of threads for a tile, from the account of time.

import { cpuTime, timeByState, timeBySteps, visitSteps } from '../../analysis/account/threadStates.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { FloatColumn } from '../columns.ts';
import { offsetIn, type TileWindow } from '../tiles/tileWindow.ts';
import type { StateColumns } from './threadGeometry.ts';

/** A lower column would be less than a pixel high. */
const minShare = 0.04;

/** `capacity`: the number of threads that fill the strip. O(pixels × capacity). */
export function gatherStates(trace: Trace, threads: readonly ThreadIndex[], capacity: number, window: TileWindow): StateColumns {
  const { stepNs } = window;
  const isAffected = threads.some((thread) => {
    const times = timeByState(trace, thread, window.fromNs, window.toNs);
    return times.blocked + times.offCpu + times.cpuWait >= stepNs * minShare;
  });
  const columns = Array.from({ length: 6 }, () => new FloatColumn());
  const fullNs = stepNs * capacity;
  function add(first: number, end: number, onCpu: number, blocked: number, offCpu: number, cpuWait: number): void {
    if (blocked + offCpu + cpuWait < fullNs * minShare) return;
    columns[0].push(offsetIn(window, first * stepNs));
    columns[1].push(offsetIn(window, end * stepNs));
    columns[2].push(onCpu / fullNs);
    columns[3].push((onCpu + blocked) / fullNs);
    columns[4].push((onCpu + blocked + offCpu) / fullNs);
    columns[5].push((onCpu + blocked + offCpu + cpuWait) / fullNs);
  }
  if (isAffected && threads.length === 1) {
    visitSteps(trace, threads[0], window, (first, end, times) =>
      add(first, end, cpuTime(times), times.blocked, times.offCpu, times.cpuWait),
    );
  } else if (isAffected) {
    const first = Math.floor(window.fromNs / stepNs);
    const { onCpu, blocked, offCpu, cpuWait } = timeBySteps(trace, threads, window);
    for (let at = 0; at < onCpu.length; at++) add(first + at, first + at + 1, onCpu[at], blocked[at], offCpu[at], cpuWait[at]);
  }
  const [from, to, ...shares] = columns.map((column) => column.take());
  return { from, to, running: shares[0], blocked: shares[1], offCpu: shares[2], cpuWait: shares[3] };
}

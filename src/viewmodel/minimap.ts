// The data of the minimap that needs no analysis: the load of each process over the whole run, and where its window begins.

import { busyTimeBetween } from '../layout/threads/busyTime.ts';
import { lifeOf } from '../layout/threads/threadLives.ts';
import type { TraceIndex } from '../layout/traceIndex.ts';
import { runDuration } from '../model/trace/excerpt.ts';
import type { Minimap } from '../protocol/timelineSource.ts';
import { workStartOf } from './run/workStart.ts';

/** O(columns × threads × log slices). */
export function minimapOf(index: TraceIndex, columns: number): Minimap {
  return { series: busyByProcess(index, columns), workStartNs: workStartOf(index.trace) };
}

/** The average number of running threads of each process, in each of `columns` equal parts of the run; 0 in parts that are not loaded. */
function busyByProcess(index: TraceIndex, columns: number): Minimap['series'] {
  const { lanes, laneOrder, threads, header } = index.trace;
  const stepNs = Math.max(1, runDuration(header)) / columns;
  const busy = new Map<number, Float32Array>();
  threads.forEach((thread, at) => {
    const process = lanes[thread.lane].parent;
    const values = busy.get(process) ?? new Float32Array(columns);
    busy.set(process, values);
    const endNs = lifeOf(index.trace, at).to;
    for (let column = Math.floor(Math.max(0, thread.startNs) / stepNs); column < columns && column * stepNs < endNs; column++)
      values[column] += busyTimeBetween(index, at, column * stepNs, (column + 1) * stepNs) / stepNs;
  });
  const idle = new Float32Array(columns);
  return laneOrder
    .filter((lane) => lanes[lane].kind === 'process')
    .map((lane) => ({ name: lanes[lane].name, hue: index.hueOfLane[lane], values: busy.get(lane) ?? idle }));
}

// The data of the minimap that needs no analysis: the load of each process over the whole run, and where its window begins.

import type { TraceIndex } from '../layout/traceIndex.ts';
import { totalWeight, weightUntil } from '../layout/tracks/track.ts';
import { runDuration } from '../model/excerpt.ts';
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
    const total = totalWeight(index.trackOfThread(at));
    if (total === 0) return;
    const process = lanes[thread.lane].parent;
    const values = busy.get(process) ?? new Float32Array(columns);
    busy.set(process, values);
    for (let column = 0, before = 0; column < columns && before < total; column++) {
      const until = weightUntil(index.trackOfThread(at), (column + 1) * stepNs);
      values[column] += (until - before) / stepNs;
      before = until;
    }
  });
  const idle = new Float32Array(columns);
  return laneOrder
    .filter((lane) => lanes[lane].kind === 'process')
    .map((lane) => ({ name: lanes[lane].name, hue: index.hueOfLane[lane], values: busy.get(lane) ?? idle }));
}

// Identifies threads by their lanes, which keep their indexes while a trace grows.

import type { Moment } from '../../analysis/causes/step.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { foldThreads } from '../../layout/threads/foldThreads.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { LanePoint, ThreadLanes } from '../../protocol/causes.ts';

export function lanePoint(trace: Trace, { thread, atNs }: Moment): LanePoint {
  return { ...lanesOfThreads(trace)[thread], atNs };
}

export const lanesOfThreads: (trace: Trace) => readonly ThreadLanes[] = oncePerTrace((trace) => {
  const lanes = trace.threads.map(({ lane }) => ({ lane, band: lane }));
  for (const band of foldThreads(trace)) for (const thread of band) lanes[thread].band = lanes[band[0]].lane;
  return lanes;
});

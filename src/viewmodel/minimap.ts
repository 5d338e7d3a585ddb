// The data of the minimap that needs no analysis: the load of each process over the whole run, and where its window begins.

import { timeBySteps } from '../analysis/account/threadStates.ts';
import type { TraceIndex } from '../layout/traceIndex.ts';
import { runDuration } from '../model/trace/excerpt.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { isUserCall } from '../model/userCode.ts';
import type { Minimap } from '../protocol/timelineSource.ts';
import { traitsOf } from './runTraits.ts';
import { rowsOfSmallRun } from './swimLanes/swimLaneRows.ts';

/** O(columns × threads × log slices). */
export function minimapOf(index: TraceIndex, columns: number): Minimap {
  const map = { series: busyByProcess(index, columns), workStartNs: viewStartOf(index) };
  if (index.trace.header.ended !== null) return { ...map, startUpNs: index.trace.header.excerpt === null ? workStartOf(index.trace) : 0 };
  const lastActiveNs = lastActivityOf(index);
  return { ...map, ...(lastActiveNs > 0 && { lastActiveNs }) };
}

/** Of slices and of spans. Each update of a live trace waits for this search. */
const maxSearched = 5000;

/** 0 if the last rows of the trace have none. What has not ended is active now. */
function lastActivityOf(index: TraceIndex): Nanoseconds {
  const { slices, spans, tasks, header } = index.trace;
  let lastNs = 0;
  for (let slice = Math.max(0, slices.count - maxSearched); slice < slices.count; slice++)
    if (index.isUserLane[tasks.lane[slices.task[slice]]] === 1) lastNs = Math.max(lastNs, slices.endNs.at(slice) || header.durationNs);
  for (let span = Math.max(0, spans.count - maxSearched); span < spans.count; span++)
    if (spans.lane[span] >= 0) lastNs = Math.max(lastNs, spans.endNs.at(span) || spans.startNs.at(span));
  return lastNs;
}

/** The average number of running threads of each process, in each of `columns` equal parts of the run; 0 in parts that are not loaded. */
function busyByProcess(index: TraceIndex, columns: number): Minimap['series'] {
  const { lanes, laneOrder, threads, header } = index.trace;
  const stepNs = Math.max(1, runDuration(header)) / columns;
  const byProcess = Map.groupBy(threads.keys(), (thread) => lanes[threads[thread].lane].parent);
  const busyOf = (process: number): Float32Array => {
    const { onCpu } = timeBySteps(index.trace, byProcess.get(process) ?? [], { fromNs: 0, toNs: columns * stepNs, stepNs });
    return new Float32Array(columns).map((_, column) => onCpu[column] / stepNs);
  };
  return laneOrder
    .filter((lane) => lanes[lane].kind === 'process')
    .map((lane) => ({ name: lanes[lane].name, hue: index.hueOfLane[lane], values: busyOf(lane) }));
}

/** The first frame waits for this search. */
const maxTasks = 50_000;
/** Of the run. After the maximum, the work was probably synchronous top-level code, which looks like loading. */
const [minLoading, maxLoading] = [0.15, 0.97];

/**
 * Where the program's own work begins, after Node.js has started and loaded the modules.
 * The creation of the first task of user code, if loading takes much of the run so far; otherwise 0.
 */
export function workStartOf(trace: Trace): Nanoseconds {
  const { durationNs } = trace.header;
  let startNs = Infinity;
  for (let task = 0; task < Math.min(trace.tasks.count, maxTasks); task++)
    if (trace.tasks.createdNs.at(task) < startNs && isUserCall(trace, task)) startNs = trace.tasks.createdNs.at(task);
  return startNs >= durationNs * minLoading && startNs <= durationNs * maxLoading ? startNs : 0;
}

/** Like {@link workStartOf}, but lanes begin with the fold of the start, or else with the first lane. */
export function viewStartOf(index: TraceIndex): Nanoseconds {
  if (traitsOf(index.trace).hasActivities) return 0;
  if (rowsOfSmallRun(index)?.swimLanes?.folds[0]?.fromNs === 0) return 0;
  const starts = rowsOfSmallRun(index)?.rows.flatMap((row) => (row.kind === 'item' ? [row.calls!.fromNs] : [])) ?? [];
  return starts.length > 0 ? Math.min(...starts) : workStartOf(index.trace);
}

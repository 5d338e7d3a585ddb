// Chooses the lanes that are collapsed by default so that the most useful ones fit on the first screen.

import type { TraceIndex } from './traceIndex.ts';

/** Number of rows that expanded threads may fill in total. */
const firstViewRows = 60;
/** A thread is crowded if it needs more rows than this and more than its share of the first screen. */
const maxPackedRows = 24;
/**
 * In crowded threads, functions that need more rows than this are collapsed to one row.
 * The runtime's own tasks are collapsed in every thread.
 */
const maxCrowdedGroupRows = 3;
/** Above this number of threads, all processes except the first are collapsed. */
const maxThreadRows = 48;
/** If a thread has more lanes of one kind of activity, they share one row. */
const maxActivityLanes = 12;

/** Returns the lanes that are collapsed by default. A collapsed group shows all its tasks on one row. */
export function collapsedByDefault(index: TraceIndex): ReadonlySet<number> {
  const { trace, children } = index;
  const collapsed = new Set<number>();
  // Rows of machine metrics start collapsed.
  for (const [at, lane] of trace.lanes.entries()) if (lane.kind === 'system' && children[at].length > 0) collapsed.add(at);
  for (const lane of index.activities.lanes.keys()) if (children[lane].length > maxActivityLanes) collapsed.add(lane);
  const processes = trace.laneOrder.filter((lane) => trace.lanes[lane].kind === 'process');
  if (trace.threads.length > maxThreadRows) for (const process of processes.slice(1)) collapsed.add(process);
  const uncrowded = Math.max(maxPackedRows, firstViewRows / Math.max(1, trace.threads.length));
  let rows = 0;
  for (const [order, thread] of trace.threads.entries()) {
    const groups = children[thread.lane].filter((lane) => index.groups.has(lane));
    const crowded = packedRows(index, groups, uncrowded) > uncrowded;
    const tall = groups.filter(
      (lane) => (crowded || trace.lanes[lane].source === 0) && (index.groups.get(lane)?.rowCount('packed') ?? 1) > maxCrowdedGroupRows,
    );
    for (const group of tall) collapsed.add(group);
    const needed =
      1 +
      packedRows(
        index,
        groups.filter((lane) => !collapsed.has(lane)),
        firstViewRows,
      ) +
      tall.length;
    const isOnly = trace.threads.length === 1 && order === 0;
    if ((rows + needed > firstViewRows || isToolThread(index, thread.lane)) && !isOnly) collapsed.add(thread.lane);
    else rows += needed;
  }
  return collapsed;
}

/** In a run with activities, a thread without any and without user code belongs to a tool, such as a test runner. */
function isToolThread({ trace: { lanes }, children, activities }: TraceIndex, thread: number): boolean {
  return activities.lanes.size > 0 && children[thread].every((lane) => lanes[lane].kind !== 'activity' && lanes[lane].source === 0);
}

/** Number of rows that the packed groups need. Stops counting above `enough`. */
function packedRows(index: TraceIndex, groups: readonly number[], enough: number): number {
  let rows = groups.length;
  for (const lane of groups) {
    if (rows > enough) return rows;
    rows += (index.groups.get(lane)?.rowCount('packed') ?? 1) - 1;
  }
  return rows;
}

// The calls, running time and waiting time of each function in a scope.

import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { LaneIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Statistics } from '../../protocol/statistics.ts';
import { laneTimes } from './laneTimes.ts';
import { functionKey, lanePhrase, sumOf } from './rankings.ts';
import type { Scope } from './scope.ts';

const maxFunctions = 100;

/** Merges the same function in several threads. Counts the calls that overlap the time range. */
export function functionStatistics(index: TraceIndex, scope: Scope): Pick<Statistics, 'functions' | 'functionCount'> {
  const { trace } = index;
  const { runningNs, sites } = laneTimes(index, scope);
  const waitingNs = new Float64Array(trace.lanes.length);
  for (const { lane, ns } of sites) waitingNs[lane] += ns;
  const overlaps = (task: TaskIndex): boolean => trace.tasks.createdNs.at(task) <= scope.toNs && taskEnd(trace, task) >= scope.fromNs;
  const callsOf = (lane: LaneIndex): number => sumOf(index.groups.get(lane)?.tasks ?? [], (task) => Number(overlaps(task)));
  const active = [...scope.lanes].filter((lane) => runningNs[lane] + waitingNs[lane] > 0).sort((a, b) => runningNs[b] - runningNs[a]);
  const functions = Array.from(Map.groupBy(active, (lane) => functionKey(trace, lane)).values(), (lanes) => ({
    name: lanePhrase(trace, lanes[0]),
    calls: sumOf(lanes, callsOf),
    runningNs: sumOf(lanes, (lane) => runningNs[lane]),
    waitingNs: sumOf(lanes, (lane) => waitingNs[lane]),
  }));
  functions.sort((a, b) => b.runningNs - a.runningNs || b.waitingNs - a.waitingNs);
  return { functions: functions.slice(0, maxFunctions), functionCount: functions.length };
}

// The statistics of a scope: functions, message latencies, event loop delays and transports.

import { readyFrom, readyLength } from '../../analysis/account/readiness.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { filterRows, groupRows } from '../../model/columns/selectRows.ts';
import { sumOf } from '../../model/sumOf.ts';
import type { LaneIndex, MessageIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import { hasLatency } from '../../model/trace/timeBounds.ts';
import type { Distribution, Statistics } from '../../protocol/statistics.ts';
import { transportLabel } from '../labels.ts';
import { distributionOf } from './distribution.ts';
import { allTime, laneTimes } from './laneTimes.ts';
import { functionKey, lanePhrase } from './rankings.ts';
import { caveatOf, type Scope, threadsOf } from './scope.ts';
import { visitOverlapping } from './visitOverlapping.ts';

const maxFunctions = 100;

/** O(tasks and messages of the scope's lanes + slices and waits near its time range). */
export function statisticsOf(index: TraceIndex, scope: Scope): Statistics {
  const messages = messagesIn(index, scope);
  return {
    ...functionStatistics(index, scope),
    caveat: caveatOf(index.trace),
    messageLatency: latencies(index, messages),
    eventLoopDelay: readyTimes(index, scope),
    transports: transportStatistics(index, messages),
  };
}

function isAllTime({ fromNs, toNs }: Scope): boolean {
  return fromNs === allTime.fromNs && toNs === allTime.toNs;
}

/** The messages that start in the time range, from or to one of the threads. */
function messagesIn({ trace, messages }: TraceIndex, scope: Scope): Uint32Array {
  const threads = threadsOf(trace, scope);
  const startsInside = (message: MessageIndex): boolean =>
    messages.startOf(message) >= scope.fromNs && messages.startOf(message) <= scope.toNs;
  const found = new IntegerColumn();
  for (const { from, to, bySend, byReceive } of messages.pairs) {
    if (!threads.has(from) && !threads.has(to)) continue;
    for (const message of from < 0 ? byReceive : bySend) if (startsInside(message)) found.push(message);
  }
  return found.drain();
}

function latencies(index: TraceIndex, messages: Uint32Array): Distribution {
  const matched = filterRows(messages, (message) => hasLatency(index.trace, message));
  return distributionOf(
    new Float64Array(matched).map((message) => index.messages.latencyOf(message)),
    (at) => ({ kind: 'message', index: matched[at] }),
  );
}

/** The time that each task that resumed in the time range had waited for its thread. */
function readyTimes(index: TraceIndex, scope: Scope): Distribution {
  const { waits, tasks } = index.trace;
  const delays: number[] = [];
  const found = new IntegerColumn();
  const add = (wait: WaitIndex): void => {
    if (!(waits.endNs.at(wait) <= scope.toNs) || !scope.lanes.has(tasks.lane[waits.task[wait]])) return;
    const readyNs = readyFrom(index.trace, wait);
    if (Number.isNaN(readyNs)) return;
    found.push(wait);
    delays.push(readyLength(index.trace, wait, readyNs));
  };
  if (isAllTime(scope)) for (let wait = 0; wait < waits.count; wait++) add(wait);
  else visitOverlapping(index.waits, waits.count, scope, add);
  return distributionOf(new Float64Array(delays), (at) => ({ kind: 'wait', index: found.at(at) }));
}

function transportStatistics(index: TraceIndex, messages: Uint32Array): Statistics['transports'] {
  const { transport, bytes, send, receive } = index.trace.messages;
  const byTransport = groupRows(messages, (message) => transport[message]);
  return Array.from(byTransport, ([code, own]) => ({
    name: { text: transportLabel(code), select: { kind: 'message', index: own[0] } as const },
    messages: own.length,
    bytes: own.some((message) => bytes[message] >= 0) ? own.reduce((sum, message) => sum + Math.max(0, bytes[message]), 0) : -1,
    unmatched: own.reduce((sum, message) => sum + Number(send[message] < 0 || receive[message] < 0), 0),
  })).sort((a, b) => b.messages - a.messages);
}

/** Merges the same function in several threads. Counts the calls that overlap the time range. */
function functionStatistics(index: TraceIndex, scope: Scope): Pick<Statistics, 'functions' | 'functionCount'> {
  const { trace } = index;
  const { runningNs, sites } = laneTimes(index, scope);
  const waitingNs = new Float64Array(trace.lanes.length);
  for (const { lane, ns } of sites) waitingNs[lane] += ns;
  const overlaps = (task: TaskIndex): boolean => trace.tasks.createdNs.at(task) <= scope.toNs && taskEnd(trace, task) >= scope.fromNs;
  const callsOf = (lane: LaneIndex): number => {
    const calls = index.groups.get(lane)?.tasks ?? [];
    return isAllTime(scope) ? calls.length : sumOf(calls, (task) => Number(overlaps(task)));
  };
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

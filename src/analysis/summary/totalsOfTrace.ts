// Computes the totals of a run from its trace. Replay can also sum them up without a trace, but then it knows neither the stops of a
// debugger nor the account of time.

import { isBackgroundIn } from '../../model/backgroundTask.ts';
import { functionCodes, outcomeCode, spanCode, timerCodes } from '../../model/codes.ts';
import { indexes, orderByTime } from '../../model/columns/orderByTime.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { GroupTotals, PendingTotals, RunTotals, StallTotals } from '../../model/trace/runTotals.ts';
import { openWaitOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { readyLength } from '../account/readiness.ts';
import { selfTimes, waitLength } from '../time/selfTime.ts';

export function totalsOfTrace(trace: Trace): RunTotals {
  const { header, strings, sources, lanes, threads, counters, messages } = trace;
  return {
    header,
    strings,
    sources,
    lanes,
    threads: threads.map((thread) => ({ ...thread, eventRanges: [] })),
    counters,
    counts: {
      tasks: trace.tasks.count,
      slices: trace.slices.count,
      waits: trace.waits.count,
      events: trace.events.count,
      importedSpans: Array.from(trace.spans.kind).filter((kind) => kind === spanCode.imported).length,
    },
    runningNs: runningOf(trace),
    groups: groupsOf(trace),
    pending: pendingOf(trace),
    messages: { count: messages.count, transport: messages.transport, bytes: messages.bytes, reason: messages.reason },
    stalls: stallsOf(trace),
  };
}

function runningOf({ header, threads, slices, tasks }: Trace): Float64Array {
  const fromNs = header.excerpt?.fromNs ?? 0;
  const running = new Float64Array(threads.length);
  for (let slice = 0; slice < slices.count; slice++) {
    if (slices.depth[slice] > 0) continue;
    running[tasks.thread[slices.task[slice]]] += Math.max(0, slices.endNs.at(slice) - Math.max(slices.startNs.at(slice), fromNs));
  }
  return running;
}

/** In the order of the lanes, then of creation. */
export function tasksByLane({ tasks, laneOrder }: Trace): readonly number[] {
  const byLane = Map.groupBy(orderByTime(tasks.createdNs, indexes(0, tasks.count)), (task) => tasks.lane[task]);
  return laneOrder.flatMap((lane) => byLane.get(lane) ?? []);
}

function groupsOf(trace: Trace): readonly GroupTotals[] {
  const { tasks, waits } = trace;
  const own = selfTimes(trace);
  const rows = new Map<number, { -readonly [Field in keyof GroupTotals]: GroupTotals[Field] }>();
  for (const task of tasksByLane(trace)) {
    const label = { kind: tasks.kind[task], name: tasks.name[task], source: tasks.source[task] };
    const row = rows.get(tasks.lane[task]) ?? { ...label, tasks: 0, runningNs: 0, waitingNs: 0, readyNs: 0, pending: 0, rejected: 0 };
    rows.set(tasks.lane[task], row);
    row.tasks++;
    row.runningNs += own[task];
    if (tasks.outcome[task] === outcomeCode.pending) row.pending++;
    if (tasks.outcome[task] === outcomeCode.rejected) row.rejected++;
  }
  for (let wait = 0; wait < waits.count; wait++) {
    const row = rows.get(tasks.lane[waits.task[wait]])!;
    row.waitingNs += waitLength(trace, wait);
    row.readyNs += readyLength(trace, wait);
  }
  return [...rows.values()];
}

function pendingOf(trace: Trace): readonly PendingTotals[] {
  const { tasks, waits } = trace;
  return pendingTasks(trace)
    .filter(({ isBackground }) => !isBackground)
    .sort((a, b) => tasks.lane[a.task] - tasks.lane[b.task] || tasks.createdNs.at(a.task) - tasks.createdNs.at(b.task))
    .map(({ task, wait }) => ({
      group: tasks.lane[task],
      name: tasks.name[task],
      source: tasks.source[task],
      wait: wait < 0 ? null : { reason: waits.reason[wait], source: waits.source[wait] },
    }));
}

function stallsOf({ spans, tasks }: Trace): readonly StallTotals[] {
  return Array.from({ length: spans.count }, (_, span) => span)
    .filter((span) => spans.kind[span] === spanCode.stall)
    .map((span) => ({
      thread: spans.thread[span],
      startNs: spans.startNs.at(span),
      endNs: spans.endNs.at(span),
      name: spans.task[span] < 0 ? 0 : tasks.name[spans.task[span]],
    }));
}

interface PendingTask {
  readonly task: TaskIndex;
  /** The wait that has not ended; −1 if unknown. */
  readonly wait: WaitIndex;
  /** Whether it is meant to wait until the program ends. */
  readonly isBackground: boolean;
}

/**
 * Finds functions that were still pending at the end of their thread's records, and where they wait.
 * Includes only functions and top-level code, because a pending socket or server is not a mistake. In task order. O(tasks).
 */
function pendingTasks(trace: Trace): readonly PendingTask[] {
  const { tasks, waits } = trace;
  const pending: { readonly task: TaskIndex; readonly wait: WaitIndex }[] = [];
  const withTimers = new Set<number>();
  for (let task = 0; task < tasks.count; task++) {
    if (tasks.outcome[task] !== outcomeCode.pending) continue;
    if (timerCodes.has(tasks.kind[task])) withTimers.add(tasks.parent[task]);
    if (!functionCodes.has(tasks.kind[task])) continue;
    pending.push({ task, wait: openWaitOf(trace, task) });
  }
  const awaited = new Set(pending.map(({ wait }) => (wait < 0 ? -1 : waits.awaited[wait])));
  return pending.map(({ task, wait }) => ({
    task,
    wait,
    isBackground: isBackgroundIn(trace, task, wait, awaited.has(task), withTimers.has(task)),
  }));
}

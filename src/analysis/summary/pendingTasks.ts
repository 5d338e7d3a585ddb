// Finds functions that were still pending at the end of their thread's records, and where they wait.

import { isBackgroundTask, maxWaitsPerRound } from '../../model/backgroundTask.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { openWaitOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { codeOf, outcomes, taskCodesOf, taskKinds } from '../../model/vocabulary.ts';

interface PendingTask {
  readonly task: TaskIndex;
  /** The wait that has not ended; −1 if unknown. */
  readonly wait: WaitIndex;
  /** Whether it is meant to wait until the program ends. */
  readonly isBackground: boolean;
}

const pendingOutcome = codeOf(outcomes, 'pending');
const functionCodes = taskCodesOf('function');
const timerCodes = new Set([codeOf(taskKinds, 'timer'), codeOf(taskKinds, 'interval')]);

/** Includes only functions and top-level code, because a pending socket or server is not a mistake. In task order. O(tasks). */
export function pendingTasks(trace: Trace): readonly PendingTask[] {
  const { tasks, waits } = trace;
  const pending: { readonly task: TaskIndex; readonly wait: WaitIndex }[] = [];
  const withTimers = new Set<number>();
  for (let task = 0; task < tasks.count; task++) {
    if (tasks.outcome[task] !== pendingOutcome) continue;
    if (timerCodes.has(tasks.kind[task])) withTimers.add(tasks.parent[task]);
    if (!functionCodes.has(tasks.kind[task])) continue;
    pending.push({ task, wait: openWaitOf(trace, task) });
  }
  const awaited = new Set(pending.map(({ wait }) => (wait < 0 ? -1 : waits.awaited[wait])));
  return pending.map(({ task, wait }) => ({
    task,
    wait,
    isBackground: isBackground(trace, task, wait, awaited.has(task), withTimers.has(task)),
  }));
}

function isBackground({ tasks, waits }: Trace, task: TaskIndex, wait: WaitIndex, isAwaited: boolean, hasTimer: boolean): boolean {
  const kind = tasks.kind[task];
  if (wait < 0) return isBackgroundTask({ kind, isAwaited, hasTimer, reason: -1, source: 0, earlier: [] });
  const earlier: number[] = [];
  for (let at = waits.previous[wait]; at >= 0 && earlier.length < maxWaitsPerRound; at = waits.previous[at]) earlier.push(waits.source[at]);
  return isBackgroundTask({ kind, isAwaited, hasTimer, reason: waits.reason[wait], source: waits.source[wait], earlier });
}

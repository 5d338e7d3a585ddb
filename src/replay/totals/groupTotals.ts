// Computes the totals of each task group, and lists the tasks that never settled.

import { isBackgroundTask } from '../../model/backgroundTask.ts';
import { functionCodes, outcomeCode, taskCode } from '../../model/codes.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { GroupTotals, PendingTotals } from '../../model/trace/runTotals.ts';
import { compareTasks, firstOfGroups } from './compareTasks.ts';
import type { ThreadTotals } from './threadTotals.ts';

/** Returns the groups that have tasks, in order. O(tasks). */
export function groupTotals({ replay, tasks, removed }: ThreadTotals): readonly GroupTotals[] {
  const { groups } = replay.state;
  const first = firstOfGroups(tasks);
  const rows = groups.list.map(({ name, site }, group) => ({
    kind: 0,
    name,
    source: site,
    rejected: 0,
    ...removed.sumsOf(group),
  }));
  for (let task = 0; task < tasks.length; task++) {
    const group = tasks.group[task];
    const row = rows[group];
    row.tasks++;
    row.runningNs += tasks.runningNs[task];
    row.waitingNs += tasks.waitingNs[task];
    row.readyNs += tasks.readyNs[task];
    if (tasks.outcome[task] === outcomeCode.pending) row.pending++;
    if (tasks.outcome[task] === outcomeCode.rejected) row.rejected++;
  }
  return rows.flatMap((row, group) => (first[group] === undefined ? [] : [{ ...row, kind: tasks.kind[first[group]] }]));
}

/** Returns the same tasks as `pendingTasks` for a trace, by group and creation time. O(tasks + pending log pending). */
export function pendingTotals(thread: ThreadTotals): readonly PendingTotals[] {
  const { waits } = thread;
  const { tasks, groups } = thread.replay.state;
  let last: PendingTotals | undefined;
  const pending = findPending(thread).sort((a, b) => compareTasks(tasks, a, b));
  return Array.from(pending, (task) => {
    const { name, site, lane } = groups.list[tasks.group[task]];
    const row = tasks.openWait[task];
    const wait = row < 0 ? null : { reason: waits.reason[row], source: waits.source[row] };
    // Equal neighbors share an object, because a program that leaks calls has millions of them.
    const isEqual = last?.group === lane && last.name === name && last.source === site;
    if (!isEqual || last!.wait?.reason !== wait?.reason || last!.wait?.source !== wait?.source)
      last = { group: lane, name, source: site, wait };
    return last!;
  });
}

function findPending({ replay, tasks, waits, timers }: ThreadTotals): Uint32Array {
  const pending = new IntegerColumn();
  const isAwaited = new Uint8Array(tasks.length);
  const withTimers = timers.parents();
  for (let task = 0; task < tasks.length; task++) {
    if (tasks.outcome[task] !== outcomeCode.pending) continue;
    const kind = tasks.kind[task];
    if (kind === taskCode.timer || kind === taskCode.interval) withTimers.add(tasks.parent[task]);
    if (!functionCodes.has(kind)) continue;
    pending.push(task);
    if (tasks.openWait[task] >= 0) isAwaited[waits.awaited[tasks.openWait[task]]] = 1;
  }
  return pending.drain().filter((task) => {
    const wait = tasks.openWait[task];
    return !isBackgroundTask({
      kind: tasks.kind[task],
      isAwaited: isAwaited[task] === 1,
      hasTimer: withTimers.has(task),
      reason: wait < 0 ? -1 : waits.reason[wait],
      source: wait < 0 ? 0 : waits.source[wait],
      earlier: [tasks.lastSource[task], tasks.secondLastSource[task]],
      isInCountedLoop: wait >= 0 && replay.state.texts.sites[waits.source[wait]]?.isInCountedLoop,
    });
  });
}

// The order of the tasks in a summary.

import type { TaskRows } from '../rows/taskRows.ts';

/** Compares by group, creation time and row. Returns a negative number if `a` comes before `b`. */
export function compareTasks({ group, createdNs }: TaskRows, a: number, b: number): number {
  return group[a] - group[b] || createdNs[a] - createdNs[b] || a - b;
}

/** Returns the first task of each group, by group. It determines the group's kind. O(tasks). */
export function firstOfGroups(tasks: TaskRows): readonly number[] {
  const first: number[] = [];
  for (let task = 0; task < tasks.length; task++) {
    const group = tasks.group[task];
    if (first[group] === undefined || compareTasks(tasks, task, first[group]) < 0) first[group] = task;
  }
  return first;
}

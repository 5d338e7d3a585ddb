// Totals per function: number of tasks, running time and waiting time.

import type { GroupTotals, RunTotals, TaskTotals } from '../../model/trace/runTotals.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { type TaskKind, taskKinds } from '../../model/vocabulary.ts';

export interface FunctionSummary extends TaskTotals {
  readonly name: string;
  readonly kind: TaskKind;
  readonly source: SourceLocation | null;
}

/** Longest running time first, then longest waiting time. Merges the same function in several threads. O(groups log groups). */
export function functionSummaries(totals: RunTotals): readonly FunctionSummary[] {
  const byFunction = new Map<string, FunctionSummary>();
  for (const group of totals.groups) {
    const row = rowOf(totals, group);
    const { kind, name, source } = row;
    const key = `${kind}\n${name}\n${source?.file}:${source?.line}:${source?.column}`;
    const known = byFunction.get(key);
    byFunction.set(key, known === undefined ? row : addSummaries(known, row));
  }
  return [...byFunction.values()].sort((a, b) => b.runningNs - a.runningNs || b.waitingNs - a.waitingNs);
}

function rowOf(totals: RunTotals, group: GroupTotals): FunctionSummary {
  const { tasks, runningNs, waitingNs, readyNs, pending, rejected } = group;
  const identity = { name: totals.strings[group.name], kind: taskKinds[group.kind], source: sourceLocation(totals, group.source) };
  return { ...identity, tasks, runningNs, waitingNs, readyNs, pending, rejected };
}

function addSummaries(one: FunctionSummary, other: FunctionSummary): FunctionSummary {
  return {
    ...one,
    tasks: one.tasks + other.tasks,
    runningNs: one.runningNs + other.runningNs,
    waitingNs: one.waitingNs + other.waitingNs,
    readyNs: one.readyNs + other.readyNs,
    pending: one.pending + other.pending,
    rejected: one.rejected + other.rejected,
  };
}

// Totals per function: number of tasks, running time and waiting time.

import type { GroupTotals, RunTotals, TaskTotals } from '../../model/trace/runTotals.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { type TaskKind, taskKinds } from '../../model/vocabulary.ts';

export interface FunctionSummary extends TaskTotals {
  readonly name: string;
  readonly kind: TaskKind;
  readonly source: SourceLocation | null;
  /** How many of its `tasks` were only counted. Their time is that of the calls above them. */
  readonly folded?: number;
}

/** Longest running time first, then longest waiting time. Merges the same function in several threads. O(groups log groups). */
export function functionSummaries(totals: RunTotals): readonly FunctionSummary[] {
  const byFunction = new Map<string, FunctionSummary>();
  for (const row of [...totals.groups.map((group) => rowOf(totals, group)), ...foldedRows(totals)]) {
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

function foldedRows(totals: RunTotals): readonly FunctionSummary[] {
  const nothing = { kind: 'async function', runningNs: 0, waitingNs: 0, readyNs: 0, pending: 0, rejected: 0 } as const;
  return totals.lanes.flatMap(({ name, source, foldedCalls: folded }) =>
    folded ? [{ ...nothing, name, source: sourceLocation(totals, source), tasks: folded, folded }] : [],
  );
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
    ...(other.folded !== undefined && { folded: (one.folded ?? 0) + other.folded }),
  };
}

// Lists, for the summary, the functions that were still waiting when the program ended, and where they waited.

import { entryOf } from '../../model/entryOf.ts';
import type { PendingTotals, RunTotals } from '../../model/trace/runTotals.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { waitReasons } from '../../model/vocabulary.ts';
import { threadHas } from '../coverage.ts';

export interface NeverSettled {
  readonly name: string;
  readonly tasks: number;
  readonly source: SourceLocation | null;
  /** Where the tasks wait, the most frequent location first. */
  readonly awaiting: readonly { readonly reason: string; readonly source: SourceLocation | null; readonly tasks: number }[];
}

interface Awaiting {
  readonly reason: string;
  readonly source: SourceLocation | null;
  tasks: number;
}

interface PendingFunction {
  readonly name: string;
  readonly source: SourceLocation | null;
  tasks: number;
  readonly awaiting: Map<string, Awaiting>;
}

/** Most tasks first. Ignores tasks that were in progress when their thread was ended. O(pending tasks). */
export function pendingFunctions(totals: RunTotals): readonly NeverSettled[] {
  const rows = new Map<number, PendingFunction>();
  for (const { group, name, source, wait } of totals.pending) {
    const { thread } = totals.lanes[group];
    // If records are missing, the task may have ended in them.
    if (!totals.threads[thread].isFinished || !threadHas(totals, thread, 'whole life')) continue;
    const row: PendingFunction = rows.get(group) ?? {
      name: totals.strings[name],
      source: sourceLocation(totals, source),
      tasks: 0,
      awaiting: new Map(),
    };
    rows.set(group, row);
    row.tasks++;
    if (wait !== null) countWait(totals, wait, row.awaiting);
  }
  return [...rows.values()]
    .sort((a, b) => b.tasks - a.tasks)
    .map((row) => ({ ...row, awaiting: [...row.awaiting.values()].sort((a, b) => b.tasks - a.tasks) }));
}

function countWait(totals: RunTotals, wait: NonNullable<PendingTotals['wait']>, awaiting: Map<string, Awaiting>): void {
  const reason = waitReasons[wait.reason];
  const key = `${reason}:${wait.source}`;
  const known = entryOf(awaiting, key, () => ({ reason, source: sourceLocation(totals, wait.source), tasks: 0 }));
  known.tasks++;
}

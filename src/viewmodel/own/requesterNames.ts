// Names the lanes of a deadlock as its message does: an anonymous job of a lock, after the function that has queued it.

import { namingCallOf } from '../../analysis/rules/deadlock/parties.ts';
import { locksOf } from '../../analysis/waitGraph/lockUses.ts';
import type { ChosenRow } from '../../layout/rows/ownRows.ts';
import type { RowSubject } from '../../layout/rows/rowLayout.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { taskName } from '../labels.ts';

export function withRequesters(
  index: TraceIndex,
  rows: readonly ChosenRow[],
  { finding }: Pick<RowSubject, 'finding'>,
): readonly ChosenRow[] {
  if (!finding?.cycle.length) return rows;
  const jobs = locksOf(index.trace).flatMap(({ uses }) => uses.filter(({ kind }) => kind === 'job'));
  const requesters = new Map(jobs.map(({ holder, requester }) => [holder, requester]));
  return rows.map((row) => {
    if (row.kind !== 'item' || row.item.kind !== 'task') return row;
    const job = row.item.index;
    const named = namingCallOf(index.trace, job, requesters.get(job) ?? job);
    return named === job ? row : { ...row, label: `${taskName(index, named)} · ${row.label}` };
  });
}

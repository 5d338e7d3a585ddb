// Finds the races in databases. Each needs two proofs: that a read was stale, and that a write has relied on it.
//
//     request 1                             request 2
//     SELECT balance WHERE id = #a → #b
//                                           SELECT balance WHERE id = #a → #b      the same result, so it lacks the other write
//     UPDATE balance = #c WHERE id = #a
//                                           UPDATE balance = #d WHERE id = #a      the source computes #d from the field `balance`
//
// The hashes give the first proof. They can't give the second, because two users who each type a new number send the same commands.
// That comes from the facts of the source: see model/facts/resultUses.ts.

import type { SourceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { hasChanged } from '../rowAccesses.ts';
import type { CalledAccess } from './callers.ts';
import { History } from './reliances.ts';
import type { RowRace } from './rowRace.ts';
import { raceOnResult } from './sameResult.ts';
import { raceOnRow } from './sameRow.ts';
import { clearingsOf, staleCache } from './staleCache.ts';

export interface ToldRace extends RowRace {
  /** What else the other call has done in the race: the same read, or the clearing of the cache. */
  readonly otherAccesses: readonly CalledAccess[];
}

const historyOf = oncePerTrace((trace) => new History(trace));

/** At most one for each write, the proven ones first. O(commands × log commands). */
export function findRowRaces(trace: Trace): readonly ToldRace[] {
  const history = historyOf(trace);
  const races = history.writes.flatMap((write) => {
    if (write.statement.isConditional) return [];
    const hasUpdated = write.statement.verb === 'update' && hasChanged(write);
    const ofUpdate = hasUpdated ? (staleCache(history, write) ?? raceOnRow(history, write)) : undefined;
    return ofUpdate ?? raceOnResult(history, write) ?? [];
  });
  races.sort((a, b) => Number(b.isProven) - Number(a.isProven));
  return races.map((race) => ({ ...race, otherAccesses: otherAccessesOf(history, race) }));
}

function otherAccessesOf(history: History, { kind, read, write, other }: RowRace): readonly CalledAccess[] {
  if (kind === 'staleCache') return clearingsOf(history, other, write);
  const reliance = history.twinOf(read, other) ?? history.reliancesOf(other).find((each) => each.read.table === read.table);
  return reliance === undefined ? [] : [reliance.read];
}

const judgedLinesOf = oncePerTrace((trace): ReadonlySet<string> => {
  const history = historyOf(trace);
  const afterRead = history.writes.filter((write) => history.reliancesOf(write).some(({ read }) => read.table === write.table));
  const callers = afterRead.flatMap((write) => write.callers);
  return new Set(callers.map(({ task, wait }) => `${task} ${trace.sources.line[trace.waits.source[wait]]}`));
});

/** Whether a call has written at this line to a table that it had read. Its statements then say more than the names of its methods. */
export function isJudgedByStatements(trace: Trace, task: TaskIndex, source: SourceIndex): boolean {
  return judgedLinesOf(trace).has(`${task} ${trace.sources.line[source]}`);
}

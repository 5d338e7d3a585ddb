// Finds, in a run with recorded values, a write that replaced what a concurrent call had written before any code read it.
//
//     flush    reads buffer ── awaits ──────────────── clears buffer
//     push                            writes buffer
//
// Unlike the rule for races, this includes the variables and fields of packages, and needs no proof of harm.

import { translatableText } from '../../model/texts/translatableText.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { Access } from '../findings/finding.ts';
import { functionName } from '../findings/rule.ts';
import { findWritePairs, type Overlap, overlapOf } from '../origins/races/overlaps.ts';
import { Readers } from '../origins/races/readers.ts';
import { branchesOf } from '../values/callTree.ts';
import { type ValueLog, valueLogOf } from '../values/valueLog.ts';
import type { Fact } from './fact.ts';

/** O(writes × depth of calls). */
export function findErasedValues(trace: Trace): readonly Fact[] {
  const log = valueLogOf(trace);
  if (log === null) return [];
  const readers = new Readers(log);
  const bySpot = new Map<number, Overlap>();
  for (const pair of findWritePairs(log, 'all code')) {
    const { own, other, end } = pair;
    if (own === null || log.spotOf(end).method !== '' || log.isSame(own.value, other.value) || isUpdate(log, end)) continue;
    const overlap = overlapOf(pair, branchesOf(log, end, other.row));
    if (overlap !== undefined && readers.hasRead(overlap) && !readers.isReadBetween(overlap)) bySpot.set(log.rows.spot[end], overlap);
  }
  return Array.from(bySpot.values(), (overlap) => describeErasure(log, overlap));
}

/** A statement such as `count++` reads the value that it replaces. */
function isUpdate(log: ValueLog, write: ValueIndex): boolean {
  const { name } = log.spotOf(write);
  const isRead = (row: ValueIndex): boolean =>
    row < write && log.spotOf(row).name === name && log.rows.slice[row] === log.rows.slice[write];
  return log.rowsOfStatement(log.statementOf(write)).some(isRead);
}

function describeErasure(log: ValueLog, { other, end }: Overlap): Fact {
  const { name } = log.spotOf(end);
  const accessAt = (row: ValueIndex): Access => ({
    task: log.rows.task[row],
    atNs: log.rows.timeNs.at(row),
    location: log.locationOf(row),
    deed: translatableText('writes {0}', name),
  });
  const callerAt = (row: ValueIndex) =>
    translatableText('{0} at {1}', functionName(log.functionOf(log.rows.frame[row]).name), shortLocation(log.locationOf(row)));
  return {
    kind: 'shared',
    message: translatableText(
      '{0} overwrote {1}, which {2} had written concurrently. No recorded code read it in between.',
      callerAt(end),
      name,
      callerAt(other.row),
    ),
    location: log.locationOf(end),
    atNs: log.rows.timeNs.at(end),
    accesses: [accessAt(other.row), accessAt(end)],
  };
}

// Finds the races in databases: the cycles between two units, each with the evidence of its harm, if there is any.

import { isCondition } from '../../../model/facts/resultUses.ts';
import type { SourceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { hasWritten, isWrite } from '../rowAccesses.ts';
import type { CalledAccess } from './callers.ts';
import { type Contest, contestOf } from './contest.ts';
import { type Cycle, CycleFinder } from './findCycles.ts';
import { judgeHarm } from './harm.ts';
import { findSkewedWrite } from './readSkew.ts';
import { hasStartedOver } from './repetitions.ts';
import type { RowRace } from './rowRace.ts';
import { type Units, unitKeyOf, unitsOf } from './units.ts';

/** Of the cycles that one access closes, only so many are judged. */
const maxCycles = 16;
const topRank = 4;

/** At most one for each access, and those with the most evidence first. O(commands × log commands). */
export const findRowRaces: (trace: Trace) => readonly RowRace[] = oncePerTrace((trace) => {
  const units = unitsOf(trace);
  const finder = new CycleFinder(units);
  const races = units.accesses.flatMap((last) => chooseRace(units, finder.cyclesClosedBy(last)) ?? []);
  return withoutFurtherCycles(races.sort((a, b) => rankOf(b) - rankOf(a)));
});

function chooseRace(units: Units, cycles: Iterable<Cycle>): RowRace | undefined {
  let best: RowRace | undefined;
  let count = 0;
  for (const cycle of cycles) {
    const race = judge(units, cycle);
    if (race !== undefined && (best === undefined || rankOf(race) > rankOf(best))) best = race;
    if ((best !== undefined && rankOf(best) === topRank) || ++count === maxCycles) break;
  }
  return best;
}

/** Undefined if nothing shows harm, and the cycle itself is not certain either. */
function judge(units: Units, cycle: Cycle): RowRace | undefined {
  const { first, last, call, outward, returns } = cycle;
  const certain = returns.filter(({ isCertain }) => isCertain);
  const closing = certain.length > 0 ? certain : returns;
  const overlap: RowRace = {
    kind: 'overlap',
    read: first,
    write: last,
    call,
    other: outward.later,
    before: closing.map(({ earlier }) => earlier),
    otherRead: units.stretchesTo(outward.later).find((each) => each.first.table === first.table && !hasWritten(each.first))?.first,
    context: [],
    column: '',
    isHarmful: false,
    rows: 'same',
    presumedLevel: outward.presumedLevel ?? (closing.every((each) => each.presumedLevel) ? closing[0].presumedLevel : undefined),
  };

  const skewed = findSkewedWrite(units, cycle);
  if (skewed !== undefined) return { ...overlap, kind: 'readSkew', write: skewed, context: [last], isHarmful: true };
  const contest = contestOf(units, cycle);
  const verdict = contest && judgeHarm(units, contest);
  if (verdict !== undefined && (verdict.isHarmful || contest!.rows !== 'perhaps')) return { ...overlap, ...verdict, rows: contest!.rows };
  const rows = rowsOfOverlap(cycle, contest);
  return rows !== undefined && (contest?.isMutual || !hasStartedOver(units, cycle)) ? { ...overlap, rows } : undefined;
}

/** Undefined if the accesses are only perhaps about the same rows, unless each unit has written after a check of a count or a sum. */
function rowsOfOverlap({ outward, returns }: Cycle, contest: Contest | undefined): RowRace['rows'] | undefined {
  if (contest?.rows === 'same' || (outward.isCertain && returns.some(({ isCertain }) => isCertain))) return 'same';
  const hasChecked = contest?.read.statement.isAggregate && contest.overwritten.length === 0 && contest.uses.some(isCondition);
  return hasChecked && returns.some(({ kind }) => kind === 'missed') ? contest.rows : undefined;
}

/** Whether a race is at least a warning. "Perhaps" gives none, and neither does a read that is stale only by a presumed isolation level. */
export function isWarning({ isHarmful, rows, presumedLevel, kind }: RowRace): boolean {
  return isHarmful && rows !== 'perhaps' && (presumedLevel === undefined || kind === 'readSkew');
}

/** A warning about one column says more than one about whole rows. */
function rankOf(race: RowRace): number {
  if (isWarning(race)) return race.column === '' ? 3 : topRank;
  if (race.isHarmful) return 2;
  return race.kind === 'overlap' ? 0 : 1;
}

/** Two units that race have many cycles. Beside the warnings, only the first one of each pair is kept. `races`: by rank. */
function withoutFurtherCycles(races: readonly RowRace[]): readonly RowRace[] {
  const pairs = new Set<string>();
  return races.filter((race) => {
    const pair = [unitKeyOf(race.write, race.other), unitKeyOf(race.other, race.write)].sort().join();
    const isFirst = !pairs.has(pair);
    pairs.add(pair);
    return isFirst || isWarning(race);
  });
}

const judgedLinesOf = oncePerTrace((trace): ReadonlySet<string> => {
  const units = unitsOf(trace);
  const followsRead = (write: CalledAccess): boolean =>
    units.stretchesTo(write).some(({ first, call }) => call >= 0 && !isWrite(first) && first.table === write.table);
  const callers = units.accesses.filter((each) => isWrite(each) && followsRead(each)).flatMap((write) => write.callers);
  return new Set(callers.map(({ task, wait }) => `${task} ${trace.sources.line[trace.waits.source[wait]]}`));
});

/** Whether a call has written at this line to a table that it had read. Its statements then say more than the names of its methods. */
export function isJudgedByStatements(trace: Trace, task: TaskIndex, source: SourceIndex): boolean {
  return judgedLinesOf(trace).has(`${task} ${trace.sources.line[source]}`);
}

// Adds what trials have shown to the races in databases.

import type { Trace } from '../../model/trace/trace.ts';
import { findRowRaces, isWarning } from '../databases/races/findRowRaces.ts';
import type { RowRace, RowRaceKind } from '../databases/races/rowRace.ts';
import { unitsOf } from '../databases/races/units.ts';
import { canInsert } from '../databases/rowAccesses.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { Harm } from './findHarm.ts';
import { judgementsOf } from './judgeTrial.ts';
import { type Trial, trialsByRequest } from './trials.ts';

/**
 * All races of a run, those with the most evidence first. The copies of a trial overlap on purpose, so a cycle between them counts only if
 * it has done harm. A trial whose harm no such cycle has shown adds its own race.
 */
export const judgedRacesOf: (trace: Trace) => readonly RowRace[] = oncePerTrace((trace) => {
  const cycles = findRowRaces(trace).filter((race) => isWarning(race) || trialOf(trace, race) === undefined);
  const explained = new Set(cycles.map((race) => trialOf(trace, race)));
  const added = [...judgementsOf(trace)].flatMap(([trial, judgement]) =>
    judgement.verdict === 'race' && !explained.has(trial) ? raceOf(trace, judgement.harm) : [],
  );
  return [...added, ...cycles];
});

/** Undefined unless both sides of the race are copies of one request. */
export function trialOf(trace: Trace, { write, other }: RowRace): Trial | undefined {
  const trial = trialsByRequest(trace).get(write.request);
  return write.request !== other.request && trial === trialsByRequest(trace).get(other.request) ? trial : undefined;
}

function raceOf(trace: Trace, harm: Harm): RowRace {
  const { write, otherWrite, read = write, otherRead, column } = harm;
  const stretch = unitsOf(trace)
    .stretchesTo(write)
    .find(({ first }) => first === read);
  return {
    kind: kindOf(harm),
    read,
    write,
    call: stretch?.call ?? -1,
    other: otherWrite,
    before: [otherWrite],
    otherRead,
    context: [],
    column,
    isHarmful: true,
    rows: 'same',
    presumedLevel: undefined,
    isFromTrial: true,
  };
}

/** It only chooses the advice. */
function kindOf({ kind, read, write }: Harm): RowRaceKind {
  if (kind === 'lostUpdate') return 'lostUpdate';
  if (read === undefined) return 'overlap';
  if (!canInsert(write)) return 'staleCheck';
  if (kind === 'failed') return 'refusedInsert';
  return read.table === write.table && read.content.count === 0 ? 'insertedTwice' : 'usedTwice';
}

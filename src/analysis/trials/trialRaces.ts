// Adds what trials have shown to the races in databases.

import type { Trace } from '../../model/trace/trace.ts';
import { threadOf } from '../attribution/commandFacts.ts';
import type { CalledAccess } from '../databases/races/callers.ts';
import { findRowRaces, isWarning } from '../databases/races/findRowRaces.ts';
import type { RowRace, RowRaceKind } from '../databases/races/rowRace.ts';
import { unitsOf } from '../databases/races/units.ts';
import { canInsert, type RowAccess } from '../databases/rowAccesses.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { isCalled } from './copyAccesses.ts';
import type { Harm } from './findHarm.ts';
import { judgementsOf } from './judgeTrial.ts';
import { copiesOf, type Trial, trialAt, trialsByRequest } from './trials.ts';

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
  const trial = trialsByRequest(trace).get(write.request) ?? trialAt(trace, threadOf(trace, write.command), write.sentNs);
  const copies = [write, other].map((access) => trial && copiesOf(trial).find(({ accesses }) => accesses.includes(access)));
  return copies[0] !== copies[1] && !copies.includes(undefined) ? trial : undefined;
}

function raceOf(trace: Trace, harm: Harm): RowRace {
  const ifCalled = (access: RowAccess | undefined): CalledAccess | undefined => (access && isCalled(access) ? access : undefined);
  const write = ifCalled(harm.write)!;
  const otherWrite = ifCalled(harm.otherWrite)!;
  const read = ifCalled(harm.read) ?? write;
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
    otherRead: ifCalled(harm.otherRead),
    context: [],
    column: harm.column,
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
  if (kind === 'leftTwice') return 'writeSkew';
  return read === write || (read.table === write.table && read.content.count === 0) ? 'insertedTwice' : 'usedTwice';
}

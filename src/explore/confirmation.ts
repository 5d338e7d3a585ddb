// Confirms a failure by repeating its failing and its passing run. Chance, as from `node:crypto`, can make any delay look like the cause.
//
// A replay that diverges counts neither for nor against the failure. A new run with the same seed and delays takes its place.

import type { Plan } from '../model/schedule/contract.ts';
import type { Schedule } from '../model/schedule/schedule.ts';
import { hasDiverged } from './divergence.ts';
import { haveSameOutcome, type Run, repeatsResult } from './run.ts';
import { delaysOf, planOf } from './shrink.ts';

export interface Repeater {
  run(plan: Plan, usesSourceMaps: boolean): Promise<Run>;
  replay(schedule: Schedule, usesSourceMaps: boolean): Promise<Run>;
}

export interface Confirmed {
  /** The failing run, and its first repetition. They have no details if those vary. */
  readonly failing: Run;
  readonly repeated: Run;
  /** Whether a replay of the failing run has diverged. */
  readonly hasDivergedReplay: boolean;
}

/** How often the failing and the passing run are repeated. Chance passes this test once in 64 times. */
export const verifications = 3;

/** @param onRepeated - is called when both runs have had their results a second time. @returns null if the failure is refuted */
export async function confirmFailure(failing: Run, passing: Run, repeater: Repeater, onRepeated: () => void): Promise<Confirmed | null> {
  const repetitions: Run[] = [];
  let hasDivergedReplay = false;
  while (repetitions.length < verifications) {
    // The first replays use source maps, as the user's replays do. Later replays only have to repeat the outcome.
    const isFirst = repetitions.length === 0;
    const { run, isReplay } = await repeat(failing, repeater, isFirst);
    hasDivergedReplay ||= !isReplay;
    repetitions.push(run);
    if (!haveSameOutcome(run, failing) || isAnotherFailure(failing, repetitions)) return null;
    if ((await repeat(passing, repeater, isFirst)).run.failure !== null) return null;
    if (isFirst && repeatsResult(run, failing)) onRepeated();
  }

  const repeated = repetitions[0]!;
  if (repetitions.every((run) => repeatsResult(run, failing))) return { failing, repeated, hasDivergedReplay };
  return { failing: withoutDetails(failing), repeated: withoutDetails(repeated), hasDivergedReplay };
}

async function repeat(recorded: Run, repeater: Repeater, usesSourceMaps: boolean): Promise<{ run: Run; isReplay: boolean }> {
  const { schedule } = recorded;
  const replayed = await repeater.replay(schedule, usesSourceMaps);
  if (!hasDiverged(recorded, replayed)) return { run: replayed, isReplay: true };
  return { run: await repeater.run(planOf(schedule.seed, delaysOf(schedule)), usesSourceMaps), isReplay: false };
}

/** Details such as the id of a new row differ in each run. Those that two repetitions share, and that none has in common with the run, don't. */
function isAnotherFailure(failing: Run, repetitions: readonly Run[]): boolean {
  if (repetitions.length < verifications || repetitions.some((run) => repeatsResult(run, failing))) return false;
  return new Set(repetitions.map(({ failure }) => failure!.details)).size < repetitions.length;
}

function withoutDetails(run: Run): Run {
  return { ...run, failure: { ...run.failure!, details: undefined } };
}

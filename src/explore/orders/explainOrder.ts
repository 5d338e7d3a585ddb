// Explains a failure among all orders by the last choice at which it could still have been avoided.
//
//     failing     a  b  c  d
//     passing     a  b  e  d  c        no passing run shares more with the failing one
//
// Every tried order that goes on with c after b fails. The passing run postpones c, and d is the first step there that c conflicts with.
// So it fails when c runs before d.

import type { Choice } from '../../model/schedule/choices.ts';
import type { ScheduleStep } from '../../model/schedule/schedule.ts';
import { explainPair, unknownOrder } from '../explainFailure.ts';
import type { ExplainedFailure } from '../exploration.ts';
import type { Run } from '../run.ts';
import { areInConflict } from './conflicts.ts';

/** `passing` is undefined if no run has passed. */
export function explainOrder(failing: Run, runs: readonly Run[]): Pick<ExplainedFailure, 'story'> & { readonly passing: Run | undefined } {
  const own = failing.choices ?? [];
  const candidates = runs.filter(({ failure }) => failure === null).map((run) => ({ run, shared: countShared(own, run.choices ?? []) }));
  const [nearest] = candidates.sort((a, b) => b.shared - a.shared);
  const early = nearest && own[nearest.shared];
  if (early === undefined) return { passing: nearest?.run, story: unknownOrder };

  const { run: passing, shared } = nearest!;
  const rest = passing.choices!.slice(shared);
  const rival = rest.find(({ chosen, footprint }) => chosen === early.chosen || areInConflict(early.footprint, footprint, early.owners));
  const first = stepOf(failing, early);
  const second = rival === undefined || rival.chosen === early.chosen ? undefined : stepOf(passing, rival);
  if (first === undefined || second === undefined) return { passing, story: unknownOrder };
  const pair = { first, second, failing: failing.schedule.threads[0]!, passing: passing.schedule.threads[0]! };
  return { passing, story: { ...explainPair(pair), delays: [] } };
}

function countShared(a: readonly Choice[], b: readonly Choice[]): number {
  const parting = a.findIndex(({ chosen }, at) => chosen !== b[at]?.chosen);
  return parting < 0 ? a.length : parting;
}

function stepOf({ schedule }: Run, { chosen }: Choice): ScheduleStep | undefined {
  return schedule.threads[0]?.steps.find(({ lineage }) => lineage === chosen);
}

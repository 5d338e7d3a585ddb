// Collects the differences in what two runs did, and puts the most likely cause of a failure first.

import { type ChangedTest, isDuring, nearestIn, timeOf } from './changedTests.ts';
import { compareCounts } from './compareCounts.ts';
import { compareOrder } from './compareOrder.ts';
import { compareOutcomes } from './compareOutcomes.ts';
import { compareRaces } from './compareRaces.ts';
import type { Divergence, Run, RunStep } from './step.ts';

/** @param isComplete - whether a step that a trace does not contain has not happened */
export function findDivergences(a: Run, b: Run, tests: readonly ChangedTest[], isComplete: boolean): readonly Divergence[] {
  const isSuspect = (step: RunStep): boolean => tests.some((test) => isDuring(test, step));
  const changes = [...compareOrder(a, isSuspect), ...compareRaces(a), ...compareOutcomes(a, b)];
  const reported = new Set(changes.flatMap(({ kind, steps }) => (kind === 'order' ? steps : [])));
  const all = isComplete ? changes.concat(compareCounts(a, b, reported)) : changes;
  const inOrder = sortByStart(all, tests[0]?.failedIn ?? b);
  const { suspects = [], others = [] } = Object.groupBy(inOrder, ({ steps }) => (steps.some(isSuspect) ? 'suspects' : 'others'));
  return postponeCommon(suspects, true).concat(postponeCommon(others, false));
}

/** The times of a single run are consistent with its causal order. */
function sortByStart(divergences: readonly Divergence[], run: Run): readonly Divergence[] {
  const startOf = ({ steps }: Divergence): number => {
    const near = steps.map((step) => nearestIn(run, step) ?? step);
    const happened = near.filter(({ hasHappened }) => hasHappened);
    return Math.min(...(happened.length > 0 ? happened : near).map(timeOf));
  };
  return divergences
    .map((divergence) => ({ divergence, startNs: startOf(divergence) }))
    .sort((one, other) => one.startNs - other.startNs)
    .map(({ divergence }) => divergence);
}

/** Common differences make way for the others, except for the last one before a failure or change that no other swap explains. */
function postponeCommon(inOrder: readonly Divergence[], endsInFailure: boolean): readonly Divergence[] {
  const firstRare = inOrder.findIndex(({ isCommon }) => !isCommon);
  const wrong = firstRare < 0 && endsInFailure ? inOrder.length : firstRare;
  const kept = inOrder[wrong]?.kind === 'order' ? -1 : wrong - 1;
  const { early = [], late = [] } = Object.groupBy(inOrder, ({ isCommon }, at) => (isCommon && at !== kept ? 'late' : 'early'));
  return early.concat(late);
}

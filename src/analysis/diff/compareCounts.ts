// Reports what happened in only one run, or more often in one.

import { type TextValue, translatableText } from '../../model/texts/translatableText.ts';
import { describeRunStep, nameOfRunSteps, placeOfRunStep } from './describeStep.ts';
import { type Divergence, groupByLabel, happenedInBoth, type Run, type RunStep } from './step.ts';

/** Reports only the first of the additional steps that follow from each other. @param reported - the steps of other differences */
export function compareCounts(a: Run, b: Run, reported: ReadonlySet<RunStep>): readonly Divergence[] {
  const byLabel = [a, b].map(happenedByLabel);
  const alike = ({ label }: RunStep): readonly (readonly RunStep[])[] => byLabel.map((ofRun) => ofRun.get(label) ?? []);
  const countsOf = (step: RunStep): readonly number[] => alike(step).map(({ length }) => length);
  // Equal totals mean that the work was only distributed differently, as in a pool.
  const isAdditional = (step: RunStep): boolean => {
    if (!step.hasHappened || happenedInBoth(step)) return false;
    const [inA, inB] = countsOf(step);
    return step.run === a ? inA > inB : inB > inA;
  };
  const isFirst = (step: RunStep): boolean => isAdditional(step) && !(step.cause !== null && isAdditional(step.cause));
  const steps = [a, b]
    .flatMap((run) => run.steps.all().filter(isFirst))
    // The number of ticks depends on the duration of a run, and output contains times.
    .filter(({ kind }) => kind !== 'interval' && kind !== 'output')
    .map((step) =>
      step.kind === 'callback' && step.effect !== null && isAdditional(step.effect) && !reported.has(step) ? step.effect : step,
    )
    .filter((step) => !reported.has(step));
  return groupByLabel(steps).map(([step]) => describeCount(step, countsOf(step), nameOfRunSteps([step, ...alike(step).flat()])));
}

function happenedByLabel({ steps }: Run): ReadonlyMap<number, readonly RunStep[]> {
  const happened = steps.all().filter(({ hasHappened }) => hasHappened);
  return Map.groupBy(happened, ({ label }) => label);
}

function describeCount(step: RunStep, [inA, inB]: readonly number[], name: TextValue): Divergence {
  const clause = describeRunStep(step, name);
  const isInBoth = inA > 0 && inB > 0;
  // Without a twin, the last common step shows where the other run went another way.
  const other = step.twin ?? step.cause?.twin ?? null;
  return {
    kind: 'count',
    message: isInBoth
      ? translatableText('The runs differ in how often {0}: {1} in A, {2} in B.', clause, { count: inA }, { count: inB })
      : translatableText('Only in {0}: {1}.', step.run.name, clause),
    count: isInBoth ? 1 : inA + inB,
    places: other === null ? [placeOfRunStep(step)] : [placeOfRunStep(step), placeOfRunStep(other)],
    steps: [step],
    isCommon: isInBoth && step.kind !== 'call',
  };
}

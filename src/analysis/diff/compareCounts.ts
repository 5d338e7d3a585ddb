// Reports what happened in only one run, or more often in one.

import { entryOf } from '../../model/entryOf.ts';
import { type TextValue, translatableText } from '../../model/texts/translatableText.ts';
import { baseName, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { describeRunStep, nameOfRunSteps, placeOfRunStep } from './describeStep.ts';
import { isUnchanged, sharedPathOf } from './editedFiles.ts';
import { type Divergence, happenedInBoth, type Run, type RunStep, type StepKind } from './step.ts';

/** The other steps are identified by their text, or are not counted. */
const kindsAtLines: ReadonlySet<StepKind> = new Set(['call', 'resume', 'reaction', 'callback']);

/** Reports only the first of the additional steps that follow from each other. @param reported - the steps of other differences */
export function compareCounts(a: Run, b: Run, reported: ReadonlySet<RunStep>): readonly Divergence[] {
  const namesakes = findNamesakes(a, b);
  const keyOf = ({ label }: RunStep): string | number => namesakes.get(label) ?? label;
  const byKey = [a, b].map((run) => Map.groupBy(happenedSteps(run), keyOf));
  const alike = (step: RunStep): readonly (readonly RunStep[])[] => byKey.map((ofRun) => ofRun.get(keyOf(step)) ?? []);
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
  return Array.from(Map.groupBy(steps, keyOf).values(), ([step]) => {
    const name = nameOfRunSteps([step, ...alike(step).flat()]);
    return namesakes.has(step.label) ? describeNamesakes(step, countsOf(step), name) : describeCount(step, countsOf(step), name);
  });
}

/** Whether equal counts may hide a difference, because the runs may have taken other lines of one name. */
export function hasUnmatchedNamesakes(a: Run, b: Run): boolean {
  if (a.steps.matched.length === Math.max(a.steps.length, b.steps.length)) return false;
  const namesakes = findNamesakes(a, b);
  return [a, b].some((run) => happenedSteps(run).some((step) => step.twin === null && namesakes.has(step.label)));
}

/**
 * In an edited file, nothing tells which of several lines with one name and kind has become which, so they are counted together.
 * Returns the key of that sum by label. A name that only one run has needs none.
 */
function findNamesakes(a: Run, b: Run): ReadonlyMap<number, string> {
  const groups = new Map<string, RunStep[]>();
  for (const run of [a, b]) {
    const other = run === a ? b : a;
    const atLines = happenedSteps(run).filter(({ kind }) => kindsAtLines.has(kind));
    for (const [step] of Map.groupBy(atLines, ({ label }) => label).values()) {
      const file = sourceLocation(run.trace, step.source)?.file;
      if (file === undefined || isUnchanged(run.trace, other.trace, file)) continue;
      entryOf(groups, `${step.kind} ${step.name} ${sharedPathOf(run.trace, other.trace, file)}`, () => []).push(step);
    }
  }
  const isAmbiguous = (steps: readonly RunStep[]): boolean =>
    steps.some(({ run }) => run !== steps[0].run) && steps.some(({ label }) => label !== steps[0].label);
  const ambiguous = [...groups].filter(([, steps]) => isAmbiguous(steps));
  return new Map(ambiguous.flatMap(([key, steps]) => steps.map(({ label }) => [label, key])));
}

function happenedSteps({ steps }: Run): readonly RunStep[] {
  return steps.all().filter(({ hasHappened }) => hasHappened);
}

function describeNamesakes(step: RunStep, [inA, inB]: readonly number[], name: TextValue): Divergence {
  const file = baseName(sourceLocation(step.run.trace, step.source)!.file);
  const clause = describeRunStep(step, name, translatableText('some line of {0}', file));
  return {
    kind: 'count',
    message: translatableText('The runs differ in how often {0}: {1} in A, {2} in B.', clause, { count: inA }, { count: inB }),
    count: 1,
    places: [{ ...placeOfRunStep(step, clause), location: null }],
    steps: [step],
    isCommon: step.kind !== 'call',
  };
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

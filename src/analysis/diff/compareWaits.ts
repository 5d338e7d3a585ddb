// Reports the awaits that took much longer in one run.

import { sumOf } from '../../model/sumOf.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { lineOf, nameOfRunStep, placeOfRunStep } from './describeStep.ts';
import type { Difference } from './difference.ts';
import { groupByLabel, happenedInBoth, type MatchedStep, type Run, type RunStep } from './step.ts';

/** Smaller changes are common between two runs of the same program. */
const minGrowthNs = 100e6;
const minMeanGrowthNs = 5e6;
const minFactor = 2;

/** The largest growth first. Omits callers that only waited for a function that got slower. O(steps). */
export function findLongerWaits(run: Run): readonly Difference[] {
  const resumes = run.steps.matched.filter(happenedInBoth).filter(({ kind }) => kind === 'resume');
  if (resumes.length === 0) return [];
  const growthOfTask = new Float64Array(run.trace.tasks.count);
  for (const step of resumes) growthOfTask[step.task] += growthOf(step);
  const inheritedBy = ({ task, cause }: RunStep): Nanoseconds =>
    cause?.kind === 'resume' && cause.task !== task ? growthOfTask[cause.task] : 0;
  return groupByLabel(resumes)
    .map((steps) => ({ steps, growthNs: sumOf(steps, growthOf) }))
    .filter(({ steps, growthNs }) => isSignificant(steps, growthNs) && sumOf(steps, inheritedBy) < growthNs / 2)
    .sort((one, other) => other.growthNs - one.growthNs)
    .map(({ steps }) => describeWaits(steps));
}

function isSignificant(steps: readonly MatchedStep[], growthNs: Nanoseconds): boolean {
  const beforeNs = sumOf(steps, ({ twin }) => durationOf(twin));
  return growthNs >= Math.max(minGrowthNs, steps.length * minMeanGrowthNs, beforeNs * (minFactor - 1));
}

function describeWaits(steps: readonly MatchedStep[]): Difference {
  const worst = steps.reduce((most, step) => (growthOf(step) > growthOf(most) ? step : most));
  const describe = (step: RunStep, ns: Nanoseconds) => translatableText('{0} waited {1} at {2}', nameOfRunStep(step), { ns }, lineOf(step));
  const ns = sumOf(steps, durationOf);
  const before = { ns: sumOf(steps, ({ twin }) => durationOf(twin)) };
  const count = { count: steps.length };
  const sum = translatableText('{0} waited {1} times at {2}, for {3} in total', nameOfRunStep(worst), count, lineOf(worst), { ns });
  return {
    kind: 'wait',
    message:
      steps.length === 1
        ? translatableText('In {0}, {1}. In {2}, it waited {3}.', worst.run.name, describe(worst, ns), worst.twin.run.name, before)
        : translatableText('In {0}, {1}. In {2}, it waited {3} in total.', worst.run.name, sum, worst.twin.run.name, before),
    count: steps.length,
    places: [worst, worst.twin].map((step) => placeOfRunStep(step, describe(step, durationOf(step)))),
  };
}

function growthOf(step: MatchedStep): Nanoseconds {
  return durationOf(step) - durationOf(step.twin);
}

function durationOf({ run: { trace }, wait }: RunStep): Nanoseconds {
  return trace.waits.endNs.at(wait) - trace.waits.startNs.at(wait);
}

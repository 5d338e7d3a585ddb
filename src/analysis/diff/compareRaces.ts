// Reports calls of `Promise.race` and `Promise.any` that had another winner.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { aggregateOfWait } from '../../model/trace/taskHistory.ts';
import { aggregateModes } from '../../model/vocabulary.ts';
import { describeStep, lineOf, placeOf } from './describeStep.ts';
import { type Divergence, groupByLabel, happenedInBoth, type Run, type RunStep } from './step.ts';

export function compareRaces(a: Run): readonly Divergence[] {
  const changed = a.steps.filter(happenedInBoth).filter((step) => {
    const winner = winnerOf(step);
    return winner > 0 && ![0, winner].includes(winnerOf(step.twin));
  });
  return groupByLabel(changed).map((alike) => {
    const steps = [alike[0], alike[0].twin];
    return {
      kind: 'race',
      message: translatableText(
        'The race at {0} had another winner. In A, {1}. In B, {2}.',
        lineOf(steps[0]),
        ...steps.map(describeWinner),
      ),
      count: alike.length,
      places: steps.map((step) => placeOf(step, describeWinner(step))),
      steps,
      isCommon: false,
    };
  });
}

/** The position of the deciding promise, from 1; 0 if it is unknown, or the step did not wait for a race. */
function winnerOf({ run: { trace }, wait }: RunStep): number {
  const { mode, firstMember, memberSettle } = trace.aggregates;
  const row = aggregateOfWait(trace, wait);
  const waker = trace.waits.wokenBy[wait];
  if (row < 0 || waker < 0 || !['race', 'any'].includes(aggregateModes[mode[row]])) return 0;
  for (let member = firstMember[row]; member < firstMember[row + 1]; member++) {
    if (memberSettle[member] === waker) return member - firstMember[row] + 1;
  }
  return 0;
}

function describeWinner(step: RunStep): TranslatableText {
  const text = translatableText('promise {0} won', { count: winnerOf(step) });
  return step.cause?.effect === step && step.cause.task !== step.task
    ? translatableText('{0} (after {1})', text, describeStep(step.cause))
    : text;
}

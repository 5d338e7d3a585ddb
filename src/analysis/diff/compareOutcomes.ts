// Reports calls that threw in only one run, HTTP responses with another status, and races with another winner.

import { testCalls } from '../../model/testRunners.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { aggregateOfWait } from '../../model/trace/taskHistory.ts';
import { aggregateModes, outcomes } from '../../model/vocabulary.ts';
import { statusOfEvent } from '../activities/statusOfEvent.ts';
import { describeRunStep, lineOf, nameOfRunStep, nameOfRunSteps, placeOfRunStep } from './describeStep.ts';
import { type Divergence, groupByLabel, happenedInBoth, type MatchedStep, type Run, type RunStep } from './step.ts';

/** The error of a test's own function is already a finding. That of a hook is not. */
const testCallee = new RegExp(`^(?:${testCalls.test})(?:\\.|$)`);

export function compareOutcomes(a: Run, b: Run): readonly Divergence[] {
  return [...findRejections(a), ...findRejections(b), ...compareStatuses(a)];
}

/** Without the callers that only passed the error on. */
function findRejections({ steps }: Run): readonly Divergence[] {
  const calls = steps.matched.filter(happenedInBoth).filter((step) => step.kind === 'call' && isRejectedOnlyHere(step));
  if (calls.length === 0) return [];
  const lastSteps = new Map<number, RunStep>(calls.map((call) => [call.task, call]));
  for (const step of steps.all()) if (step.kind === 'resume' && lastSteps.has(step.task)) lastSteps.set(step.task, step);
  const origins = calls.filter(({ task }) => {
    const { kind, cause } = lastSteps.get(task)!;
    return kind === 'call' || cause === null || cause.task === task || !lastSteps.has(cause.task);
  });
  return groupByLabel(origins.filter(({ run, source }) => !testCallee.test(factsAt(run.trace, source).passedTo ?? ''))).map((alike) => {
    const [call] = alike;
    const threw = translatableText('{0} at {1} threw an error', nameOfRunStep(call), lineOf(call));
    const returned = translatableText('{0} at {1} returned', nameOfRunStep(call), lineOf(call.twin));
    return {
      kind: 'outcome',
      message: translatableText('In {0}, {1}. In {2}, it returned.', call.run.name, threw, call.twin.run.name),
      count: alike.length,
      places: [placeOfRunStep(call, threw), placeOfRunStep(call.twin, returned)],
      steps: [lastSteps.get(call.task)!],
      isCommon: false,
    };
  });
}

function isRejectedOnlyHere(call: MatchedStep): boolean {
  const outcomeOf = ({ run, task }: RunStep): string => outcomes[run.trace.tasks.outcome[task]];
  return outcomeOf(call) === 'rejected' && outcomeOf(call.twin) === 'fulfilled';
}

function compareStatuses(a: Run): readonly Divergence[] {
  const changed = a.steps.matched
    .filter(happenedInBoth)
    .filter((step) => step.kind === 'response' && statusOf(step) !== statusOf(step.twin));
  return groupByChange(changed, statusOf).map((alike) => {
    const steps = [alike[0], alike[0].twin];
    const describe = (step: RunStep, name: TextValue = step.name): TranslatableText =>
      translatableText('{0} got status {1}', name, statusOf(step));
    return {
      kind: 'outcome',
      message: translatableText('In A, {0}. In B, {1} instead.', ...steps.map((step) => describe(step, nameOfRunSteps(alike)))),
      count: alike.length,
      places: steps.map((step) => placeOfRunStep(step.effect ?? step, describe(step))),
      steps,
      isCommon: false,
    };
  });
}

/** One message describes a group, so its steps must agree in both runs. */
function groupByChange(steps: readonly MatchedStep[], resultOf: (step: RunStep) => string | number): readonly MatchedStep[][] {
  return [...Map.groupBy(steps, (step) => `${step.label} ${resultOf(step)} ${resultOf(step.twin)}`).values()];
}

function statusOf({ run: { trace }, position }: RunStep): string {
  return String(statusOfEvent(trace, position));
}

/** Reports calls of `Promise.race` and `Promise.any` that had another winner. */
export function compareRaces(a: Run): readonly Divergence[] {
  const changed = a.steps.matched.filter(happenedInBoth).filter((step) => {
    const winner = winnerOf(step);
    return winner > 0 && ![0, winner].includes(winnerOf(step.twin));
  });
  return groupByChange(changed, winnerOf).map((alike) => {
    const steps = [alike[0], alike[0].twin];
    return {
      kind: 'race',
      message: translatableText(
        'The race at {0} had another winner. In A, {1}. In B, {2}.',
        lineOf(steps[0]),
        ...steps.map(describeWinner),
      ),
      count: alike.length,
      places: steps.map((step) => placeOfRunStep(step, describeWinner(step))),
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
    ? translatableText('{0} (after {1})', text, describeRunStep(step.cause))
    : text;
}

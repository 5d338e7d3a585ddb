// Reports calls that threw in only one run, and HTTP responses with another status.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { outcomes } from '../../model/vocabulary.ts';
import { statusOfEvent } from '../requests/statusOfEvent.ts';
import { lineOf, nameOf, placeOf } from './describeStep.ts';
import { type Divergence, groupByLabel, happenedInBoth, type MatchedStep, type Run, type RunStep } from './step.ts';

/** The error of a test's own function is already a finding. */
const definesTest = /^(?:test|it)(?:\.|$)/;

export function compareOutcomes(a: Run, b: Run): readonly Divergence[] {
  return [...findRejections(a), ...findRejections(b), ...compareStatuses(a)];
}

/** Without the callers that only passed the error on. */
function findRejections({ steps }: Run): readonly Divergence[] {
  const calls = steps.filter(happenedInBoth).filter((step) => step.kind === 'call' && isRejectedOnlyHere(step));
  const lastSteps = new Map<number, RunStep>(calls.map((call) => [call.task, call]));
  for (const step of steps) if (step.kind === 'resume' && lastSteps.has(step.task)) lastSteps.set(step.task, step);
  const origins = calls.filter(({ task }) => {
    const { kind, cause } = lastSteps.get(task)!;
    return kind === 'call' || cause === null || cause.task === task || !lastSteps.has(cause.task);
  });
  return groupByLabel(origins.filter(({ run, source }) => !definesTest.test(factsAt(run.trace, source).passedTo ?? ''))).map((alike) => {
    const [call] = alike;
    const threw = translatableText('{0} at {1} threw an error', nameOf(call), lineOf(call));
    const returned = translatableText('{0} at {1} returned', nameOf(call), lineOf(call.twin));
    return {
      kind: 'outcome',
      message: translatableText('In {0}, {1}. In {2}, it returned.', call.run.name, threw, call.twin.run.name),
      count: alike.length,
      places: [placeOf(call, threw), placeOf(call.twin, returned)],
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
  const changed = a.steps.filter(happenedInBoth).filter((step) => step.kind === 'response' && statusOf(step) !== statusOf(step.twin));
  return groupByLabel(changed).map((alike) => {
    const steps = [alike[0], alike[0].twin];
    const describe = (step: RunStep): TranslatableText => translatableText('{0} got status {1}', step.name, statusOf(step));
    return {
      kind: 'outcome',
      message: translatableText('In A, {0}. In B, {1} instead.', ...steps.map(describe)),
      count: alike.length,
      places: steps.map((step) => placeOf(step.effect ?? step, describe(step))),
      steps,
      isCommon: false,
    };
  });
}

function statusOf({ run: { trace }, position }: RunStep): string {
  return String(statusOfEvent(trace, position));
}

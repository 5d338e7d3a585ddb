// Reads from the trace of one run of `explore --retry` which jobs were chosen, and what was injected into them.

import type { Injection, InjectionStep } from '../../model/schedule/retries.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { spanOfFact } from '../activities/taskActivities.ts';
import { causesOfActivity } from '../attribution/handoffs.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Action, actionsOf } from './effects.ts';
import { attemptsAround } from './repeats.ts';

export interface ChosenJob extends Omit<Injection, 'effect'> {
  readonly attempts: readonly SpanIndex[];
  /** False if its library would never run it again. */
  readonly canRunAgain: boolean;
  /** In their order. */
  readonly injections: readonly RecordedInjection[];
}

export interface RecordedInjection extends Injection {
  readonly attempt: SpanIndex;
  readonly step: InjectionStep;
  /** The action after which the attempt was ended. Undefined if the job ran again after a success, or if the trace does not show the action. */
  readonly lost: Action | undefined;
}

export const onlyRetriesNote = 'Errors were injected into jobs, so only repeated jobs and failed tests were looked for.';

/** In the order of their starts. */
export const chosenJobsOf: (trace: Trace) => readonly ChosenJob[] = oncePerTrace((trace) => {
  const steps = observationsOf(trace, 'injectionStep').filter((step) => spanOfFact(trace, step) >= 0);
  const byAttempt = Map.groupBy(steps, (step) => spanOfFact(trace, step));
  const chosen = steps.filter(({ step }) => !isInjection(step)).sort((a, b) => a.timeNs - b.timeNs);
  return chosen.map((choice) => {
    const first = spanOfFact(trace, choice);
    const identity = { job: trace.strings[trace.spans.name[first]], test: choice.test };
    const attempts = attemptsAround(trace, first);
    const injections = attempts.flatMap((span) =>
      (byAttempt.get(span) ?? []).flatMap(({ step, effect, timeNs }) => {
        if (!isInjection(step)) return [];
        const lost = step === 'again' ? undefined : actionsOf(trace, span).findLast(({ doneNs }) => doneNs <= timeNs);
        return [{ ...identity, effect, attempt: span, step, lost }];
      }),
    );
    // Only the sender knows the limit of a job in pg-boss.
    const isLimitedBySender = causesOfActivity(trace, first).some(({ send }) => send?.fact.maxAttempts === 1);
    return { ...identity, attempts, injections, canRunAgain: choice.step === 'chosen' && !isLimitedBySender };
  });
});

export function hasInjections(trace: Trace): boolean {
  return observationsOf(trace, 'injectionStep').some(({ step }) => isInjection(step));
}

function isInjection(step: InjectionStep): boolean {
  return step !== 'chosen' && step !== 'onlyOnce';
}

/** The first sentence on an injection. */
export function describeInjection({ job, effect, step, lost }: RecordedInjection): TranslatableText {
  if (effect === '') return translatableText('The job {0} succeeded, but its queue did not get that result.', job);
  const name = lost?.name ?? translatableText('a write');
  if (lost?.isUncertain)
    return translatableText('The job {0} was interrupted after {1}, which had failed but may have taken effect.', job, name);
  if (step === 'stalled') return translatableText('The job {0} stalled after {1}, which had taken effect.', job, name);
  if (step === 'failed') return translatableText('The job {0} got an error after {1}, which had taken effect.', job, name);
  if (lost === undefined) return translatableText('The job {0} lost the response to a write.', job);
  const isInTransaction = lost.command?.isInTransaction === true;
  return isInTransaction
    ? translatableText('The job {0} lost the response to the commit of {1}, which had taken effect.', job, lost.name)
    : translatableText('The job {0} lost the response to {1}, which had taken effect.', job, lost.name);
}

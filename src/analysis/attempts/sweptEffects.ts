// Tells which effects of one kind of job the sweeps of `explore --retry` have reached, and after which they have ended an attempt.

import type { Trace } from '../../model/trace/trace.ts';
import { type Action, effectsOf } from './effects.ts';
import { type ChosenJob, chosenJobsOf } from './injections.ts';

export interface TracedEffect {
  readonly trace: Trace;
  readonly effect: Action;
}

export function jobsOfKind(trace: Trace, kind: string): readonly ChosenJob[] {
  return chosenJobsOf(trace).filter(({ job }) => job === kind);
}

/** An attempt gets one injection. If the handler swallows that error and completes its work, no attempt gets to the later effects. */
export function hasUnreachedEffects(kind: string, undisturbed: Trace, sweeps: readonly Trace[]): boolean {
  const reached = new Set(sweeps.flatMap((trace) => jobsOfKind(trace, kind).flatMap((job) => reachedBy(trace, job).map(({ key }) => key))));
  return effectsOfKind(undisturbed, kind).some(({ effect }) => !reached.has(effect.key));
}

function reachedBy(trace: Trace, { attempts, injections }: ChosenJob): readonly Action[] {
  return attempts.flatMap((span) => {
    const lost = injections.find(({ attempt }) => attempt === span)?.lost;
    return effectsOf(trace, span).filter(({ doneNs }) => doneNs <= (lost?.doneNs ?? Infinity));
  });
}

/** Each once. The writes of one transaction have one response. */
export function findUndisturbedEffects(kind: string, sweeps: readonly Trace[]): readonly TracedEffect[] {
  const isLost = ({ trace, effect }: TracedEffect): boolean =>
    jobsOfKind(trace, kind).some(({ injections }) => injections.some(({ lost }) => lost?.doneNs === effect.doneNs));
  const effects = sweeps.flatMap((trace) => effectsOfKind(trace, kind));
  return [...Map.groupBy(effects, ({ effect }) => effect.key).values()].flatMap((alike) => (alike.some(isLost) ? [] : [alike[0]]));
}

function effectsOfKind(trace: Trace, kind: string): readonly TracedEffect[] {
  const attempts = jobsOfKind(trace, kind).flatMap((job) => job.attempts);
  return attempts.flatMap((span) => effectsOf(trace, span)).map((effect) => ({ trace, effect }));
}

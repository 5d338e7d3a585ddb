// Compares the effects of a disturbed job with those that it has in an undisturbed run.

import { commandOfSpan } from '../attribution/commandFacts.ts';
import { workByOwner } from '../attribution/remoteWork.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isLease, releases } from '../databases/locks/expiredLocks.ts';
import { type Action, effectsOf } from './effects.ts';
import type { ChosenJob } from './injections.ts';

export interface JobInTrace {
  readonly trace: Trace;
  readonly job: ChosenJob;
}

export interface Change {
  readonly kind: 'repeated' | 'skipped';
  readonly effect: Action;
  /** The trace that has the effect. */
  readonly trace: Trace;
}

/** A skipped effect comes first, because the job then has not done its work. Of the repeated ones, it is the last. */
export function findChange(undisturbed: JobInTrace, disturbed: JobInTrace): Change | undefined {
  const [usual, actual] = [undisturbed, disturbed].map(({ trace, job }) => job.attempts.flatMap((span) => effectsOf(trace, span)));
  // Without a second attempt, the handler has only swallowed an error.
  const [skipped] = disturbed.job.attempts.length > 1 ? findSurplus(usual, actual) : [];
  if (skipped !== undefined) return { kind: 'skipped', effect: skipped, trace: undisturbed.trace };

  const usualShapes = new Set(usual.map(({ shape }) => shape));
  const repeated = findSurplus(actual, usual).findLast(({ shape }) => usualShapes.has(shape));
  return repeated && { kind: 'repeated', effect: repeated, trace: disturbed.trace };
}

/** The effects that are more frequent than in `others`. A line can be unknown in one of the runs, so the shape alone must be too. */
function findSurplus(effects: readonly Action[], others: readonly Action[]): readonly Action[] {
  const isMoreFrequent = (field: 'key' | 'shape'): ((effect: Action) => boolean) => {
    const [own, other] = [effects, others].map((list) => Map.groupBy(list, (effect) => effect[field]));
    return (effect) => own.get(effect[field])!.length > (other.get(effect[field])?.length ?? 0);
  };
  return effects.filter(isMoreFrequent('shape')).filter(isMoreFrequent('key'));
}

/** Whether an action takes a lock with a time limit, which the undisturbed job releases again. A mark that it is done would stay. */
export function takesExpiringLock({ command }: Action, { trace, job }: JobInTrace): boolean {
  if (command === undefined || !isLease(command)) return false;
  const started = job.attempts.flatMap((span) => workByOwner(trace).spans.get(span) ?? []);
  const commands = started.flatMap(({ span }) => commandOfSpan(trace).get(span) ?? []);
  return commands.some((grant) => isLease(grant) && commands.some((each) => releases(each, grant)));
}

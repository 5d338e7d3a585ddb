// Compares the effects of a disturbed job with those that it has in an undisturbed run.

import type { Trace } from '../../model/trace/trace.ts';
import { commandOfSpan } from '../attribution/commandFacts.ts';
import { workByOwner } from '../attribution/remoteWork.ts';
import { isLease, releases } from '../databases/locks/expiredLocks.ts';
import { accessesByCommand } from '../databases/rowAccesses.ts';
import { type Action, effectsOf } from './effects.ts';
import { idempotencyKeysOf } from './idempotencyKeys.ts';
import type { ChosenJob } from './injections.ts';

export interface JobInTrace {
  readonly trace: Trace;
  readonly job: ChosenJob;
}

export interface Change {
  readonly kind: 'repeated' | 'skipped';
  /** At least one, each once. The likeliest cause of harm comes first. */
  readonly effects: readonly Action[];
  /** The trace that has the effects. */
  readonly trace: Trace;
}

/**
 * A skipped effect comes first, because the job then has not done its work. The effects before the lost one have been repeated without
 * harm in earlier runs, so they count only if that one was not repeated.
 */
export function findChange(undisturbed: JobInTrace, disturbed: JobInTrace): Change | undefined {
  const [usual, actual] = [undisturbed, disturbed].map(({ trace, job }) => job.attempts.flatMap((span) => effectsOf(trace, span)));
  // Without a second attempt, the handler has only swallowed an error.
  const skipped = disturbed.job.attempts.length > 1 ? findSurplus(usual, actual) : [];
  if (skipped.length > 0) return { kind: 'skipped', effects: eachOnce(skipped), trace: undisturbed.trace };

  const usualShapes = new Set(usual.map(({ shape }) => shape));
  const repeated = findSurplus(actual, usual).filter(({ shape }) => usualShapes.has(shape));
  if (repeated.length === 0) return undefined;
  const { trace, job } = disturbed;
  const lost = repeated.filter(({ doneNs }) => doneNs === job.injections[0]?.lost?.doneNs);
  const effects = eachOnce(lost.length > 0 ? lost : repeated).sort((a, b) => Number(addsUp(trace, b)) - Number(addsUp(trace, a)));
  return { kind: 'repeated', effects, trace };
}

function eachOnce(effects: readonly Action[]): Action[] {
  return Array.from(Map.groupBy(effects, ({ key }) => key).values(), ([first]) => first);
}

/** Whether its repetition changes something again, as far as its statement or its header shows. */
function addsUp(trace: Trace, { command, span }: Action): boolean {
  if (command === undefined) return !idempotencyKeysOf(trace).has(span);
  const statements = accessesByCommand(trace)
    .get(command)
    ?.map(({ statement }) => statement);
  return statements?.some(({ verb, relative, idempotent }) => verb === 'insert' || relative.size > idempotent.size) ?? true;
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

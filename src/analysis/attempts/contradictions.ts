// Finds the two cases in which a retry contradicts the job itself: it changes its idempotency key, or it fails on its own earlier row.

import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { outcomeOfAttempt } from '../attribution/attempts.ts';
import { isDuplicateKey } from '../databases/races/dependencies.ts';
import { actionsOf } from './effects.ts';
import { hasSameKey, idempotencyKeysOf } from './idempotencyKeys.ts';
import { compare, isInLoop, type NumberedAction, numberActions } from './repeats.ts';

export interface Contradiction {
  readonly earlier: NumberedAction;
  readonly later: NumberedAction;
}

/** Only for the same request. After a call that was refused, a new key is right, and so it is if one attempt sends the request twice. */
export function findChangedKeys(trace: Trace, attempts: readonly SpanIndex[]): readonly Contradiction[] {
  const keys = idempotencyKeysOf(trace);
  const calls = numberActions(attempts, (span) => actionsOf(trace, span).filter((action) => keys.get(action.span)?.request));
  return [...Map.groupBy(calls, ({ action }) => `${keys.get(action.span)!.request} ${action.key}`).values()].flatMap((alike) => {
    const isOncePerAttempt = new Set(alike.map(({ attempt }) => attempt)).size === alike.length;
    const earlier = alike.find(({ action }) => action.isEffect && (!action.isUncertain || trace.spans.status[action.span] === 0));
    // A handler that postpones its job, as for polling, runs again on purpose.
    if (!isOncePerAttempt || earlier === undefined || outcomeOfAttempt(trace, attempts[earlier.attempt - 1]) === 'skipped') return [];

    const later = alike.find(({ action, attempt }) => attempt > earlier.attempt && !hasSameKey(trace, action.span, earlier.action.span));
    return later === undefined ? [] : [{ earlier, later }];
  });
}

/** The insert with which the last attempt has broken a unique index, if an earlier attempt has committed the same one. */
export function findOwnRow(trace: Trace, attempts: readonly SpanIndex[]): Contradiction | undefined {
  const actions = numberActions(attempts, (span) => actionsOf(trace, span));
  const later = actions.findLast(
    ({ action, attempt }) => attempt === attempts.length && action.command && isDuplicateKey(trace, action.command),
  );
  if (later === undefined) return undefined;
  const { key, shape, command } = later.action;
  const candidates = actions.filter(({ action, attempt }) => attempt < later.attempt && action.isEffect && action.shape === shape);
  // The row can have a new id or date in each attempt, but the values of the unique index are the same.
  const isAlike = ({ action }: NumberedAction): boolean =>
    action.key === key &&
    !isInLoop(trace, action) &&
    action.command!.content!.inputs.some((hash) => command!.content!.inputs.includes(hash));
  const withContent = candidates.filter(({ action }) => action.command?.content !== undefined);
  const earlier = withContent.find(({ action }) => compare(trace, action, later.action) === 'yes') ?? withContent.find(isAlike);
  return earlier && { earlier, later };
}

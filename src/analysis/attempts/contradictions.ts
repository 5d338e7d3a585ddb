// Finds the two cases in which a retry contradicts the job itself: it changes its idempotency key, or it fails on its own earlier row.

import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callStartedAt } from '../activities/callStarts.ts';
import { isDuplicateKey } from '../databases/races/dependencies.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { actionsOf } from './effects.ts';
import { compare, isInLoop, type NumberedAction, numberActions } from './repeats.ts';

export interface Contradiction {
  readonly earlier: NumberedAction;
  readonly later: NumberedAction;
}

/** The hashes, by the span of their call. */
export const idempotencyKeysOf: (trace: Trace) => ReadonlyMap<SpanIndex, number> = oncePerTrace(
  (trace) =>
    new Map(observationsOf(trace, 'idempotencyKey').map(({ task, callNs, key }) => [callStartedAt(trace, trace.tasks.thread[task], callNs), key])),
);

/** After a call that was refused, a new key is right. A line that makes several calls in one attempt needs a key for each. */
export function findChangedKeys(trace: Trace, attempts: readonly SpanIndex[]): readonly Contradiction[] {
  const keys = idempotencyKeysOf(trace);
  const calls = numberActions(attempts, (span) => actionsOf(trace, span).filter((action) => keys.has(action.span)));
  return [...Map.groupBy(calls, ({ action }) => action.key).values()].flatMap((alike) => {
    const isOncePerAttempt = new Set(alike.map(({ attempt }) => attempt)).size === alike.length;
    const { lines } = alike[0].action;
    if (!isOncePerAttempt || lines.length === 0 || isInLoop(trace, alike[0].action)) return [];

    const earlier = alike.find(({ action }) => action.isEffect || trace.spans.status[action.span] === 0);
    if (earlier === undefined) return [];
    const later = alike.find(({ action, attempt }) => attempt > earlier.attempt && keys.get(action.span) !== keys.get(earlier.action.span));
    return later === undefined ? [] : [{ earlier, later }];
  });
}

/** The insert with which the last attempt has broken a unique index, if an earlier attempt has committed the same one. */
export function findOwnRow(trace: Trace, attempts: readonly SpanIndex[]): Contradiction | undefined {
  const actions = numberActions(attempts, (span) => actionsOf(trace, span));
  const later = actions.findLast(({ action, attempt }) => attempt === attempts.length && action.command && isDuplicateKey(trace, action.command));
  if (later === undefined) return undefined;
  const isSameRow = ({ action }: NumberedAction): boolean => {
    const sameness = compare(trace, action, later.action);
    return sameness === 'yes' || (sameness === 'perhaps' && !isInLoop(trace, action));
  };
  const earlier = actions.find((each) => each.attempt < later.attempt && each.action.isEffect && each.action.key === later.action.key && isSameRow(each));
  return earlier && { earlier, later };
}

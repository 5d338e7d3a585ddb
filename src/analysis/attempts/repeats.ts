// Finds the effects of a job that a later attempt has repeated. That is a fact and no verdict, because correct jobs do it too.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { factsAt, type SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { endOfActivity } from '../activities/endOfActivity.ts';
import { nextAttemptOf, previousAttemptOf } from '../attribution/handoffs.ts';
import { workByOwner } from '../attribution/remoteWork.ts';
import { conflictOfCommands } from '../databases/conflicts.ts';
import { accessesByCommand, canInsert } from '../databases/rowAccesses.ts';
import { ownLineOf } from './effectLines.ts';
import { type Action, effectsOf } from './effects.ts';
import { hasSameKey, isSameRequest } from './idempotencyKeys.ts';

export interface Repeat {
  /** The later one. */
  readonly effect: Action;
  readonly message: TranslatableText;
  readonly location: SourceLocation | null;
}

/** An action, and the position of its attempt, from 1. */
export interface NumberedAction {
  readonly action: Action;
  readonly attempt: number;
}

/** `perhaps`: the trace does not show whether both are about the same data. */
type Sameness = 'yes' | 'perhaps' | 'no';

/** Limits the comparisons among the actions with one key. */
const maxCompared = 200;

/** All attempts of the job that one of them belongs to, in their order. */
export function attemptsAround(trace: Trace, attempt: SpanIndex): readonly SpanIndex[] {
  let first = attempt;
  while (previousAttemptOf(trace, first) >= 0) first = previousAttemptOf(trace, first);
  const attempts: SpanIndex[] = [];
  for (let each = first; each >= 0; each = nextAttemptOf(trace, each)) attempts.push(each);
  return attempts;
}

/**
 * An attempt lasts until its library has stored the result, which can be after a listener has got it, or after the next attempt has
 * started. Without a call of the user, it is the start of the attempt.
 */
export function endOfHandler(trace: Trace, attempt: SpanIndex): Nanoseconds {
  const handler = [...workByOwner(trace).tasks(attempt)].find((task) => isUserTask(trace, task));
  const endNs = endOfActivity(trace, attempt);
  return handler === undefined ? trace.spans.startNs.at(attempt) : Math.min(endNs, trace.tasks.settledNs.at(handler) || endNs);
}

export function numberActions(
  attempts: readonly SpanIndex[],
  actionsIn: (attempt: SpanIndex) => readonly Action[],
): readonly NumberedAction[] {
  return attempts.flatMap((span, at) => actionsIn(span).map((action) => ({ action, attempt: at + 1 })));
}

/** The first repetition of each effect. */
export function findRepeats(trace: Trace, attempts: readonly SpanIndex[]): readonly Repeat[] {
  if (attempts.length < 2) return [];
  const effects = numberActions(attempts, (span) => effectsOf(trace, span));
  return [...Map.groupBy(effects, ({ action }) => action.key).values()].flatMap((alike) => findRepeat(trace, alike) ?? []);
}

function findRepeat(trace: Trace, alike: readonly NumberedAction[]): Repeat | undefined {
  const earliest = alike.slice(0, maxCompared);
  const latest = alike.filter(({ attempt }) => attempt > alike[0].attempt).slice(0, maxCompared);
  for (const wanted of ['yes', 'perhaps'] as const)
    for (const later of latest) {
      const earlier = earliest.find((each) => each.attempt < later.attempt && compare(trace, each.action, later.action) === wanted);
      if (earlier === undefined) continue;
      return { effect: later.action, message: describeRepeat(earlier, later, wanted), location: ownLineOf(trace, later.action.lines) };
    }
  return undefined;
}

/** For two actions with one key. A job that resumes where it has failed runs the same line for other data. */
export function compare(trace: Trace, earlier: Action, later: Action): Sameness {
  if (earlier.command === undefined || later.command === undefined)
    return hasSameKey(trace, earlier.span, later.span) || isSameRequest(trace, earlier.span, later.span) ? 'yes' : 'perhaps';
  const [before, after] = [earlier.command, later.command].map(({ content }) => content?.inputs.join());
  if (before !== undefined && before === after) return 'yes';

  const conflict = conflictOfCommands(trace, earlier.command, later.command);
  if (conflict === 'same row') return 'yes';
  // A row can get a new id or date each time.
  const isInsert = accessesByCommand(trace).get(later.command)?.some(canInsert) === true;
  return conflict === 'perhaps' || isInsert ? 'perhaps' : 'no';
}

export function isInLoop(trace: Trace, { lines }: Action): boolean {
  return lines.some((line) => factsAt(trace, line).isInLoop === true);
}

function describeRepeat(earlier: NumberedAction, { action, attempt }: NumberedAction, sameness: Exclude<Sameness, 'no'>): TranslatableText {
  const values = [String(attempt), action.name, String(earlier.attempt)] as const;
  if (sameness === 'perhaps') return translatableText('Attempt {0} repeated {1} after attempt {2}, perhaps for other data', ...values);
  if (earlier.action.isUncertain)
    return translatableText('Attempt {0} repeated {1}, which may have taken effect in attempt {2}', ...values);
  return action.command === undefined
    ? translatableText('Attempt {0} repeated {1}, which had succeeded in attempt {2}', ...values)
    : translatableText('Attempt {0} repeated {1}, which attempt {2} had committed', ...values);
}

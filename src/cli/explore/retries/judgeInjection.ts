// Decides whether a failed run shows that its one injection has done harm.

import { ownLineOf } from '../../../analysis/attempts/effectLines.ts';
import { type Change, findChange, takesExpiringLock } from '../../../analysis/attempts/findChange.ts';
import { type ChosenJob, describeInjection, type RecordedInjection } from '../../../analysis/attempts/injections.ts';
import { endOfHandler } from '../../../analysis/attempts/repeats.ts';
import { outcomeOfAttempt } from '../../../analysis/attribution/attempts.ts';
import { handlerOf } from '../../../analysis/rules/request-failed/unknownError.ts';
import type { Injection } from '../../../model/schedule/retries.ts';
import type { PlacedSentence, UncheckedJob } from '../../../model/schedule/retryReport.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { translateText } from '../../../text/translate.ts';
import { type Assertion, findAssertions } from './failedAssertions.ts';
import type { RetryRun } from './retryRuns.ts';

export interface Harm {
  readonly kind: 'harm';
  readonly lost: PlacedSentence;
  readonly change: PlacedSentence;
  /** Those that have failed after the job had ended. */
  readonly assertions: readonly Assertion[];
}

export interface Doubt {
  readonly kind: 'doubt';
  readonly reason: UncheckedJob;
  readonly failure?: PlacedSentence | undefined;
}

const maxNames = 3;

export function judgeInjection(run: RetryRun, injection: Injection, undisturbed: RetryRun): Harm | Doubt {
  const all = findAssertions(run);
  const doubt = (reason: UncheckedJob): Doubt => ({ kind: 'doubt', reason, failure: all[0] });
  const [job, usualJob] = [run, undisturbed].map(({ jobs }) =>
    jobs.find(({ job, test }) => job === injection.job && test === injection.test),
  );
  if (job?.injections[0] === undefined || usualJob === undefined) return doubt('unconfirmed');

  const later = all.filter(({ atNs }) => endOfJob(run.trace, job) <= atNs);
  if (later.length === 0) return doubt('outlasted');
  const assertions = later.filter(({ isTimeout }) => !isTimeout);
  if (assertions.length === 0) return doubt('timeout');

  const usual = { trace: undisturbed.trace, job: usualJob };
  const change = findChange(usual, { trace: run.trace, job });
  if (change === undefined) return doubt('noChange');
  const [recorded] = job.injections;
  if (recorded.lost !== undefined && takesExpiringLock(recorded.lost, usual)) return doubt('lock');
  return { kind: 'harm', lost: describeLoss(run.trace, job, recorded), change: describeChange(change, job), assertions };
}

/** NaN if its last attempt is not in the trace, or has not ended. */
function endOfJob(trace: Trace, { attempts }: ChosenJob): number {
  const last = attempts.at(-1)!;
  const outcome = outcomeOfAttempt(trace, last);
  return outcome === 'retried' || outcome === 'unfinished' ? Number.NaN : endOfHandler(trace, last);
}

function describeLoss(trace: Trace, { attempts }: ChosenJob, injection: RecordedInjection): PlacedSentence {
  const place = injection.lost ? ownLineOf(trace, injection.lost.lines) : sourceLocation(trace, handlerOf(trace, attempts[0]!));
  return { message: translateText(describeInjection(injection)), place };
}

function describeChange({ kind, effects, trace }: Change, { attempts }: ChosenJob): PlacedSentence {
  const names = [...new Set(effects.map(({ name }) => translateText(translatableText('{0}', name))))];
  const shown = names.length > maxNames ? [...names.slice(0, maxNames - 1), `${names.length - maxNames + 1} more effects`] : names;
  const list = new Intl.ListFormat('en').format(shown);
  const place = ownLineOf(trace, effects[0]!.lines);
  if (kind === 'skipped') return { message: `Its retry skipped ${list}, unlike an undisturbed run.`, place };
  return { message: attempts.length > 1 ? `Its retry repeated ${list}.` : `It then repeated ${list}.`, place };
}

// The result of `explore --retry`, apart from its findings. It is also the format of `--json`, so fields may only be added.

import { type TranslatableText, translatableText } from '../texts/translatableText.ts';
import type { SourceLocation } from '../trace/sourceLocation.ts';
import type { GuardedRuns } from './guardedRuns.ts';

export type UncheckedJob =
  | 'lock'
  | 'failsUndisturbed'
  | 'outlasted'
  | 'unconfirmed'
  | 'timeout'
  | 'noChange'
  | 'onlyTogether'
  | 'notRetried'
  | 'notRepeated'
  | 'onlyOnce'
  | 'library'
  | 'notHandled'
  | 'stopped';

/** The most telling first. */
export const uncheckedJobs: Readonly<Record<UncheckedJob, TranslatableText>> = {
  lock: translatableText(
    'The command failed because a retry found the lock of the attempt before it. Check that the back-off outlasts the time limit of that lock.',
  ),
  failsUndisturbed: translatableText(
    'The command failed after an injection, but then also without one. It is flaky, or it needs its data restored before each run.',
  ),
  outlasted: translatableText(
    'The command failed after an immediate retry, but it does not wait for the retry of the library. Shorten the back-off in the tests, or give the job more attempts.',
  ),
  unconfirmed: translatableText('The command failed after an immediate retry, but not in the same way after the retry of the library.'),
  timeout: translatableText('A test or the command timed out after an injection, so no assertion says whether the result was wrong.'),
  noChange: translatableText(
    'The command failed after an injection, but the search could not see which effect was repeated or skipped. The job may be unsafe, or a test may count the calls of a mock.',
  ),
  onlyTogether: translatableText('The command failed with all injections together, but with none of them alone.'),
  notRetried: translatableText(
    'No injection made its library run it again. The handler may catch each error or prevent a retry, as with job.discard(), while its settings forbid one after a stall.',
  ),
  notRepeated: translatableText(
    'The job did not run twice. The command may have ended before that, or the queue may have a new name in each run.',
  ),
  onlyOnce: translatableText('With its settings, its library never runs it twice.'),
  library: translatableText('Only the jobs of BullMQ, Bull, pg-boss and Graphile Worker can be disturbed.'),
  notHandled: translatableText('The command adds it to its queue, but no traced worker runs it.'),
  stopped: translatableText('The search was canceled or reached its limit of runs.'),
};

export interface PlacedSentence {
  readonly message: string;
  readonly place: SourceLocation | null;
}

export interface JobVerdict {
  /** The queue, and the name of the job if it has one. */
  readonly name: string;
  readonly verdict: 'unsafe' | 'no failure' | 'not checked';
  /** Null if it was checked. */
  readonly reason: string | null;
  readonly reasonCode?: UncheckedJob;
  /** If it had no failure: how many injections it got. */
  readonly injections?: number;
  /** If it had no failure: the effects after which no attempt was ended. */
  readonly undisturbed?: readonly PlacedSentence[];
  /** The effects that its attempts have repeated. */
  readonly repeats: readonly PlacedSentence[];
  /**
   * If it is unsafe: the response that was lost, the effect that was repeated or skipped, and the assertion that has failed. If it was not
   * checked, it can have the failure that the reason refers to.
   */
  readonly story: readonly PlacedSentence[];
  /** If it is unsafe: the run that has confirmed that. */
  readonly trace?: string;
}

export interface RetryReport extends GuardedRuns {
  readonly version: 1;
  readonly jobs: readonly JobVerdict[];
  /** How often the command has run. */
  readonly runs: number;
  /** Set if the command has failed without an injection, which ends the search. `output` is its last part. */
  readonly undisturbedFailure?: { readonly ending: string; readonly output: string };
  /** What is missing from the trace of the undisturbed run, as in `check --json`. */
  readonly missing: readonly string[];
  readonly isCanceled: boolean;
  /** Set if a trace could not be written: the reason. */
  readonly unsaved?: string | undefined;
}

export const defaultRetryRuns = 50;

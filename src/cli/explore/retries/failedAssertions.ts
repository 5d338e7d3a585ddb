// Finds what has made a run of `explore --retry` fail: its tests, its uncaught errors, or else its exit code.

import { timeOfEvidence } from '../../../analysis/findings/evidenceTime.ts';
import type { Finding } from '../../../analysis/findings/finding.ts';
import { isFailure } from '../../../analysis/rules/allRules.ts';
import { collectFindings } from '../../../analysis/rules/collectFindings.ts';
import { printedOutputOf } from '../../../analysis/steps/printedOutput.ts';
import type { PlacedSentence } from '../../../model/schedule/retryReport.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { translateText } from '../../../text/translate.ts';
import type { RetryRun } from './retryRuns.ts';

export interface Assertion extends PlacedSentence {
  /** The same in each run that fails in this way. */
  readonly id: string;
  /** Undefined if it is no test that has failed. */
  readonly test: string | undefined;
  readonly atNs: number;
  /** Whether something has only not happened in time. */
  readonly isTimeout: boolean;
}

/** Runners and helpers have no common class of errors for that. */
const timeout = /\btimed? ?out/i;

/** For a run that has not passed. */
export function findAssertions(run: RetryRun): readonly Assertion[] {
  const { ended, trace } = run;
  const failures = collectFindings(trace).filter((finding) => isFailure(finding) && finding.location !== null);
  if (failures.length > 0) return failures.map((finding) => assertionOf(trace, finding));

  const exit = { id: `exit ${ended}`, test: undefined, atNs: Infinity, isTimeout: ended === 'timeLimit' };
  const printed = printedOutputOf(trace).findLast(({ source }) => source !== 0);
  const sentence = `The command ${describeEnding(run)}`;
  if (printed === undefined) return [{ ...exit, message: `${sentence}.`, place: null }];
  return [{ ...exit, message: `${sentence}, and its last output was “${printed.text}”.`, place: sourceLocation(trace, printed.source) }];
}

export function describeEnding({ ended }: Pick<RetryRun, 'ended'>): string {
  if (ended === 'timeLimit') return 'reached its time limit';
  return typeof ended === 'number' ? `exited with ${ended}` : `was ended by ${ended}`;
}

function assertionOf(trace: Trace, { id, name, message, location, evidence }: Finding): Assertion {
  const row = evidence[0]!;
  const isTest = row.kind === 'span';
  const text = translateText(message);
  // The name of a test can speak of timeouts too.
  const error = isTest ? trace.strings[trace.spans.detail[row.index]!]! : text;
  const hasNoError = isTest && trace.spans.source[row.index] === 0;
  const [startNs, endNs] = timeOfEvidence(trace, row);
  return {
    id,
    message: text,
    place: location,
    test: isTest ? name : undefined,
    atNs: endNs || startNs,
    isTimeout: hasNoError || timeout.test(error),
  };
}

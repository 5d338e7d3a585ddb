// A rule finds one kind of problem in a trace and explains it.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { topLevelName } from '../../model/userCode.ts';
import type { Coverage } from '../coverage.ts';
import type { Evidence, Finding, Recurrence, Severity } from './finding.ts';
import type { Thresholds } from './threshold.ts';

export interface Rule {
  /** Identifies the rule in exports: `never-settled`. */
  readonly name: string;
  /** The question that the rule answers. English, for its page and for code scanning. */
  readonly question: string;
  /**
   * What the problem means and how to solve it. English, for its page and for code scanning.
   * A Markdown link leads to the manual, as `docs/guides/races.md`, or to another rule, as `deadlock.md`.
   */
  readonly help: string;
  /** The highest severity of its findings. */
  readonly severity: Severity;
  /** The numbers that decide whether it reports something. Its page lists them. Limits of its searches are not among them. */
  readonly thresholds?: Thresholds;
  /** What to try next, in one sentence. Null if that depends on the program. */
  readonly suggestion: TranslatableText | null;
  /** Set if the rule concludes from what a trace lacks, or from counts. Its findings are then limited to the threads that have this. */
  readonly needs?: Coverage;
  /** What a finding is the cause of: an error that ends the program, or a wait that keeps it from finishing. */
  readonly causes?: 'error' | 'hang';
  /** How a finding describes the whole run. Null if it doesn't. */
  readonly headlines?: { readonly [Key in Occasion]?: (finding: Finding, trace: Trace) => TranslatableText | null };
  /** The row of evidence that has the time of the problem. The first one by default. */
  readonly timedRow?: (evidence: readonly Evidence[]) => Evidence;
  /** Set if each row of the evidence gets a flag on the timeline. By default, only the first does. */
  readonly flagsAllEvidence?: true;
  /** Set if the order of the calls in its evidence explains a finding. The timeline then shows their steps. */
  readonly isAboutOrder?: true;
  /** Set if its errors are wrong results, with which the program continues. The errors of other rules say why it has failed or hangs. */
  readonly isAboutResult?: true;
  /** Set if its findings say where time was lost. Steps do not show durations, so the timeline then opens on the time axis. */
  readonly isAboutTime?: true;
  /**
   * What must happen to the function of a finding before its absence shows that it is gone, in a run that has not ended by itself.
   * Without it, such a run never shows that.
   */
  readonly recursWith?: Recurrence;
  /** Set if the count of a finding has the occurrences of all threads. Other rules may report one example, and drop the rest. */
  readonly countsAllOccurrences?: true;
  /** Returns the most important findings first. */
  readonly find: (trace: Trace) => readonly Found[];
}

/**
 * When a finding is the headline of the timeline, in the order of precedence.
 * - `abort`: even if there is an uncaught error.
 * - `hang`: unless the run has failed with one.
 * - `stop`: if the run was stopped, and the finding is at least a warning.
 * - `wait`: if the run was stopped, and has answered no request.
 * - `result`: if the run has ended well without tests, and the finding is at least a warning.
 */
export type Occasion = 'abort' | 'hang' | 'stop' | 'wait' | 'result';

/** A finding as its rule returns it. */
export interface Found extends Omit<Finding, 'rule' | 'suggestion'> {
  /** Replaces the rule's name, for a finding that explains one of another rule in its place. Users select findings by that name. */
  readonly rule?: string;
  /** Replaces the rule's suggestion. */
  readonly suggestion?: TranslatableText | null;
  /** Rows that are symptoms of this problem; a task includes its waits. Less important findings that have no other evidence are folded in. */
  readonly explains?: Iterable<Evidence>;
}

/** The name of `(async () => …)()`. */
const calledAtOnce = '(async …)()';

/** The name of a function within a sentence. Top-level code has none. */
export function functionName(name: string): TranslatableText | string {
  if (name === calledAtOnce) return translatableText('an anonymous async function');
  return isTopLevel(name) ? translatableText('top-level code') : name;
}

/** The name of a function at the start of a sentence. */
export function capitalizedFunctionName(name: string): TranslatableText | string {
  if (name === calledAtOnce) return translatableText('An anonymous async function');
  return isTopLevel(name) ? translatableText('Top-level code') : name;
}

function isTopLevel(name: string): boolean {
  return name === topLevelName || name === '';
}

// Says in one line which findings of the last run are gone, which are new, and how the times have changed.
//
//   Since the last run · gone: error in reserve · new: warning in close · GET /cart is 2.5 times as fast.
//
// The id of a finding changes when an edit moves its line. Findings are therefore matched by their rule, file and function.

import type { Severity } from '../../analysis/findings/finding.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import { type ExercisedFunction, hasRecurred, keyOfFinding, type NamedFinding, withoutMatches } from '../../report/recurrence.ts';
import { formatCount } from '../../text/format.ts';
import { t, translatable } from '../../text/translate.ts';

/**
 * `whole`: the program has ended by itself and without a failure, and was recorded in full. A missing finding is then gone if its code has
 * run. In other runs, it is gone only if its condition has recurred.
 */
export type Extent = 'running' | 'part' | 'whole';

export interface RunCheck {
  readonly findings: readonly NamedFinding[];
  readonly extent: Extent;
  readonly exercised?: readonly ExercisedFunction[] | undefined;
  /** The keys of the findings of other runs whose code has run. */
  readonly reached?: readonly string[] | undefined;
}

const maxNamed = 3;

const severityTexts: Readonly<Record<Severity, string>> = {
  error: translatable('error in {0}'),
  warning: translatable('warning in {0}'),
  information: translatable('information about {0}'),
};

/** `time`: the sentences on the times of the runs. Null without them if neither run has findings. */
export function describeChanges(
  before: readonly NamedFinding[],
  { findings, extent, exercised = [], reached = [] }: RunCheck,
  time: string | null = null,
): string | null {
  if (before.length + findings.length === 0) return describeTime(time);
  const hasRun = (finding: NamedFinding): boolean => extent === 'whole' && reached.includes(keyOfFinding(finding));
  const isGone = (finding: NamedFinding): boolean => hasRun(finding) || hasRecurred(exercised, finding);
  const { gone = [], unseen = [] } = Object.groupBy(withoutMatches(before, findings), (finding) => (isGone(finding) ? 'gone' : 'unseen'));
  const added = withoutMatches(findings, before);

  const parts = [
    gone.length > 0 && t('gone: {0}', listOf(gone)),
    unseen.length > 0 && t('not seen again: {0}', listOf(unseen)),
    added.length > 0 && t('new: {0}', listOf(added)),
    time,
  ].filter(Boolean);
  return parts.length === 0 ? t('The same findings as in the last run') : [t('Since the last run'), ...parts].join(' · ');
}

export function describeTime(time: string | null): string | null {
  return time === null ? null : `${t('Since the last run')} · ${time}`;
}

function listOf(findings: readonly NamedFinding[]): string {
  const names = findings
    .slice(0, maxNamed)
    .map(({ severity, name, file }) => t(severityTexts[severity], name || baseName(file) || t('the program')));
  const rest = findings.length - maxNamed;
  return rest > 0 ? t('{0} and {1} more', names.join(', '), formatCount(rest)) : names.join(', ');
}

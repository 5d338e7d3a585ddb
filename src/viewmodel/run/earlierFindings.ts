// Decides which findings of the starts that a watcher has replaced the latest start is known to lack.

import type { Finding } from '../../analysis/findings/finding.ts';
import { ruleOf } from '../../analysis/rules/allRules.ts';
import { type ExercisedFunction, hasRecurred, isSubjectOf, keyOfFinding, nameFinding } from '../../report/recurrence.ts';

/** Whether the latest start is known to lack a finding whose evidence is all in earlier starts. That evidence may be only an example. */
function isAbsent(finding: Finding): boolean {
  const { isOfLastRestart, count, evidence } = finding;
  if (isOfLastRestart) return true;
  return ruleOf(finding).countsAllOccurrences === true && (count === 1 || count === evidence.length);
}

/** A function that may still have a finding of an earlier start has not shown that anything is gone. */
export function withoutUnproven(
  exercised: readonly ExercisedFunction[],
  ofEarlierStarts: readonly Finding[],
): readonly ExercisedFunction[] {
  const unproven = ofEarlierStarts.filter((finding) => finding.recursWith !== undefined && !isAbsent(finding)).map(nameFinding);
  return exercised.filter((each) => !unproven.some((finding) => isSubjectOf(each, finding)));
}

/** Counts the findings of earlier starts that the latest one lacks. One of the `latest` may be the same problem at another line. */
export function countAbsent(
  findings: readonly Finding[],
  latest: readonly Finding[],
  exercised: readonly ExercisedFunction[],
): Record<'goneCount' | 'unseenCount', number> {
  const present = new Set(latest.map(nameFinding).map(keyOfFinding));
  const absent = findings.filter((finding) => isAbsent(finding) && !present.has(keyOfFinding(nameFinding(finding))));
  const goneCount = absent.filter((finding) => hasRecurred(exercised, nameFinding(finding))).length;
  return { goneCount, unseenCount: absent.length - goneCount };
}

// Decides whether a run has met the condition of an earlier finding again, so that the finding is gone if that run lacks it.

import type { Finding } from '../analysis/findings/finding.ts';
import type { ExercisedFunction, UncalledFunctions } from '../analysis/workload/exercisedFunctions.ts';

export type { ExercisedFunction };

/** A finding as other runs can recognize it. Its id changes when an edit moves its line. */
export interface NamedFinding extends Pick<Finding, 'rule' | 'severity' | 'name' | 'recursWith' | 'request'> {
  /** Empty if unknown. */
  readonly file: string;
}

export function nameFinding({ rule, severity, name, location, recursWith, request }: Finding): NamedFinding {
  return { rule, severity, name, file: location?.file ?? '', ...(recursWith && { recursWith }), ...(request && { request }) };
}

/** Whether a function or a request is the one that has had the finding. */
export function isSubjectOf(exercised: ExercisedFunction, { file, name, request }: NamedFinding): boolean {
  return exercised.condition === 'request' ? exercised.name === request : exercised.file === file && exercised.name === name;
}

export function hasRecurred(exercised: readonly ExercisedFunction[], finding: NamedFinding): boolean {
  const { recursWith } = finding;
  const isMet = ({ condition }: ExercisedFunction): boolean =>
    condition === recursWith || (recursWith === 'call' && condition === 'overlap');
  return exercised.some((each) => isMet(each) && isSubjectOf(each, finding));
}

/** Whether a run has loaded the file of a finding, and has called its function if that is async and still exists. */
export function hasReached(uncalled: UncalledFunctions, { file, name }: NamedFinding): boolean {
  return file === '' || (Object.hasOwn(uncalled, file) && !uncalled[file].includes(name));
}

export function keyOfFinding({ rule, file, name }: NamedFinding): string {
  return JSON.stringify([rule, file, name]);
}

/** Each of `others` matches one finding, so that one of two alike can be gone. */
export function withoutMatches(findings: readonly NamedFinding[], others: readonly NamedFinding[]): readonly NamedFinding[] {
  const unmatched = Map.groupBy(others, keyOfFinding);
  return findings.filter((finding) => unmatched.get(keyOfFinding(finding))?.pop() === undefined);
}

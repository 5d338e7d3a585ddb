// Decides whether a run has met the condition of an earlier finding again, so that the finding is gone if that run lacks it.

import type { Finding } from '../analysis/findings/finding.ts';
import type { ExercisedFunction } from '../analysis/workload/exercisedFunctions.ts';

export type { ExercisedFunction };

/** A finding as other runs can recognize it. Its id changes when an edit moves its line. */
export interface NamedFinding extends Pick<Finding, 'rule' | 'name' | 'recursWith'> {
  /** Empty if unknown. */
  readonly file: string;
}

export function nameFinding({ rule, name, location, recursWith }: Finding): NamedFinding {
  return { rule, name, file: location?.file ?? '', ...(recursWith && { recursWith }) };
}

export function hasRecurred(exercised: readonly ExercisedFunction[], { file, name, recursWith }: NamedFinding): boolean {
  if (recursWith === undefined) return false;
  const candidates = exercised.filter((each) => each.file === file && each.name === name);
  return candidates.some(({ condition }) => recursWith === 'call' || condition === 'overlap');
}

/** Of the findings whose evidence is all in earlier starts. One with further occurrences may have some in the latest start too. */
export function countAbsent(
  findings: readonly Finding[],
  exercised: readonly ExercisedFunction[],
): Record<'goneCount' | 'unseenCount', number> {
  const absent = findings.filter(({ isOfLastRestart, count, evidence }) => isOfLastRestart || count <= evidence.length);
  const goneCount = absent.filter((finding) => hasRecurred(exercised, nameFinding(finding))).length;
  return { goneCount, unseenCount: absent.length - goneCount };
}

// Sums up the critical path of a report by line, for people and agents. `check --json` has the single steps.

import { sumOfTimes } from '../../model/trace/offCpu.ts';
import type { ReportedStep } from './checkReport.ts';

/** One entry for all steps in which the code at a line did the same, the longest first. */
export function sumByLine(path: readonly ReportedStep[]): readonly ReportedStep[] {
  const byLine = Map.groupBy(path, ({ what, name, detail, place }) => JSON.stringify([what, name, detail, place?.file, place?.line]));
  return Array.from(byLine.values(), (steps) => ({ ...steps[0]!, ...sumOfTimes(steps) })).sort((a, b) => b.ns - a.ns);
}

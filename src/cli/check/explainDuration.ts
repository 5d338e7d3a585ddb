// Finds what took the time of a run, by the cheapest means that gives what its report prints.

import { criticalPath } from '../../analysis/path/criticalPath.ts';
import { endsArbitrarily, isServer } from '../../analysis/path/endsArbitrarily.ts';
import { mayExplainRun } from '../../analysis/path/mayExplainRun.ts';
import { condensePath, type PathPart } from '../../analysis/path/pathParts.ts';
import type { StepList } from '../../analysis/path/stepList.ts';
import { withoutPauses } from '../../analysis/pausable.ts';
import { mostlyComputes, partsOfComputing } from '../../analysis/workload/computingRun.ts';
import { timeOfRequests } from '../../analysis/workload/requestTime.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Workload } from '../../protocol/workload.ts';
import { describeServerLoad, describeWorkload } from '../../report/workload.ts';
import { detailOfStep } from './detailOfStep.ts';

interface Explanation {
  /** The critical path; null if it was not searched. */
  readonly steps: StepList | null;
  readonly path: readonly PathPart[];
  /** For the outcome: the path, or the sums of a run that mostly computes. */
  readonly parts: readonly PathPart[];
}

/** With more, the sums of a server's requests would delay the shell by over 0.1 s. */
const maxBriefSlices = 100_000;

/** `isBrief`: the report prints only the largest part, and no path. */
export function explainDuration(trace: Trace, isBrief: boolean): Explanation {
  if (endsArbitrarily(trace) || (isBrief && !mayExplainRun(trace))) return { steps: null, path: [], parts: [] };
  // With values, the outcome names a call by its inputs, which it finds on the path.
  const needsOnlySums = isBrief && trace.values === undefined && mostlyComputes(trace);
  if (needsOnlySums) return { steps: null, path: [], parts: partsOfComputing(trace, (step) => detailOfStep(trace, step)) };
  const steps = criticalPath(trace);
  const path = condensePath(steps, (step, isShort) => detailOfStep(trace, step, isShort));
  return { steps, path, parts: path };
}

export function explainWorkload(trace: Trace, isBrief: boolean): Workload | null {
  if (!isServer(trace)) return describeWorkload(trace, null);
  if (isBrief && trace.slices.count > maxBriefSlices) return describeServerLoad(trace) ?? describeWorkload(trace, null);
  return describeWorkload(trace, withoutPauses(timeOfRequests(trace)));
}

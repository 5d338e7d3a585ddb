// Explains a run that mostly computes by the sums of its functions. Its critical path would say the same, and costs much more.

import { callbackCodes } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { sumOfTimes } from '../../model/trace/offCpu.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { heldFrom } from '../account/readiness.ts';
import { timeByState } from '../account/threadStates.ts';
import { blocksOf, busyTime } from '../blocks/blocks.ts';
import { namingTaskOf } from '../path/busyCode.ts';
import { minPartOfRun } from '../path/mayExplainRun.ts';
import type { PathPart } from '../path/pathParts.ts';
import { labelOfCode, type PathStep } from '../path/pathSteps.ts';
import { splitStep } from '../path/threadWorkSteps.ts';
import { stretchesIn, stretchesOf } from './stretches.ts';

/** Shorter stretches get no details. */
const minDetailedNs = 1e6;

/** Only the critical path shows whether the run has waited for another thread, such as a worker in the background. */
const thread: ThreadIndex = 0;

/** Whether the first thread ran for so much of the loaded time that no wait and no other thread can explain the run. */
export function mostlyComputes(trace: Trace): boolean {
  const { fromNs, toNs } = loadedRange(trace);
  const shares = trace.threads.map((_, each) => busyTime(trace, each, fromNs, toNs) / (toNs - fromNs));
  const isOnlyBusyThread = shares[thread] > 1 - minPartOfRun && shares.every((share, each) => each === thread || share < minPartOfRun);
  return isOnlyBusyThread && !hasLongWait(trace, (toNs - fromNs) * minPartOfRun);
}

/** Whether a timer or an operation took so long by itself. The busy code may then be a loop in the background. O(blocks). */
function hasLongWait(trace: Trace, minNs: Nanoseconds): boolean {
  const { slices, tasks } = trace;
  return blocksOf(trace)[thread].some((block) => {
    const task = slices.task[block];
    if (!callbackCodes.has(tasks.kind[task])) return false;
    const previous = slices.previous[block];
    const sinceNs = previous < 0 ? tasks.createdNs.at(task) : slices.endNs.at(previous);
    return slices.startNs.at(block) - sinceNs >= minNs && heldFrom(trace, block, sinceNs) - sinceNs >= minNs;
  });
}

function loadedRange({ header }: Trace): TimeRange {
  return header.excerpt ?? { fromNs: 0, toNs: header.durationNs };
}

/** As the parts of a critical path, but in no order. O(slices). */
export function partsOfComputing(trace: Trace, refine: (step: PathStep) => Partial<PathPart>): readonly PathPart[] {
  const { slice, fromNs, toNs } = stretchesOf(trace);
  const loaded = loadedRange(trace);
  const { first, end } = stretchesIn(trace, thread, loaded.fromNs, loaded.toNs);
  const parts: PathPart[] = [];
  const shortSums = new Map<SourceIndex, { readonly name: string; ns: number }>();
  for (let row = first; row < end; row++) {
    const task = trace.slices.task[slice[row]];
    const startNs = Math.max(fromNs[row], loaded.fromNs);
    const ns = toNs[row] - startNs;
    if (ns < minDetailedNs) {
      const source = trace.tasks.source[namingTaskOf(trace, task)];
      entryOf(shortSums, source, () => ({ name: labelOfCode(trace, task, null).name, ns: 0 })).ns += ns;
      continue;
    }
    const times = { thread, startNs, endNs: toNs[row], row: { kind: 'slice', index: slice[row] }, chain: null } as const;
    for (const { source, ...rest } of splitStep(trace, { what: 'ran', ...labelOfCode(trace, task, null), ...times })) {
      const step = { ...rest, location: sourceLocation(trace, source) };
      parts.push({ what: step.what, name: step.name, location: step.location, ns: step.endNs - step.startNs, ...refine(step) });
    }
  }
  for (const [source, { name, ns }] of shortSums) parts.push({ what: 'ran', name, location: sourceLocation(trace, source), ns });
  return [...parts, remainingCpuWait(trace, parts)];
}

/** The wait for a CPU within the short stretches, which have no details. Their time is in the other parts. */
function remainingCpuWait(trace: Trace, parts: readonly PathPart[]): PathPart {
  const { fromNs, toNs } = loadedRange(trace);
  const cpuWaitNs = timeByState(trace, thread, fromNs, toNs).cpuWait - (sumOfTimes(parts).cpuWaitNs ?? 0);
  return { what: 'ran', name: '', location: null, ns: 0, cpuWaitNs };
}

// Sums up consecutive steps: by action, and into the segments of a band.

import { PartSums, totalTime } from '../../analysis/path/pathParts.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { LaneIndex } from '../../model/trace/indexes.ts';
import type { OffCpu } from '../../model/trace/offCpu.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Action, ActionTotal, BandSegment, StoryItem } from '../../protocol/runStory.ts';

export interface ActionStep extends TimeRange, OffCpu {
  readonly action: Action;
  readonly hue: number;
  readonly select: StoryItem;
  /** The function that the step is named after, if `select` belongs to a timer or another callback that it waited for. */
  readonly waiter?: LaneIndex | undefined;
  /** Whether it is a wait with an unknown cause, and the path is only presumed to lead through the timer before it. */
  readonly presumesTimer?: boolean | undefined;
}

/** The largest first. `steps` are in order of time. O(steps in the range). */
export function totalsByAction(
  steps: Pick<readonly ActionStep[], 'length' | 'at'>,
  { fromNs, toNs }: TimeRange,
  counts?: (step: ActionStep) => boolean,
): ActionTotal[] {
  const sums = new PartSums<ActionTotal>();
  for (let at = countBefore(steps.length, (each) => steps.at(each)!.toNs <= fromNs); at < steps.length; at++) {
    const step = steps.at(at)!;
    if (step.fromNs >= toNs) break;
    if (counts?.(step) !== false) addStep(sums, step, Math.min(toNs, step.toNs) - Math.max(fromNs, step.fromNs));
  }
  return sums.longestFirst();
}

function addStep(sums: PartSums<ActionTotal>, step: ActionStep, ns: Nanoseconds): void {
  const { action, hue, select, cpuWaitNs, blockedNs, offCpuNs } = step;
  const part = ns / (step.toNs - step.fromNs);
  sums.add(action.id, {
    action,
    ns,
    hue,
    select,
    ...(cpuWaitNs && { cpuWaitNs: cpuWaitNs * part }),
    ...(blockedNs && { blockedNs: blockedNs * part }),
    ...(offCpuNs && { offCpuNs: offCpuNs * part }),
  });
}

interface Bin {
  readonly fromNs: Nanoseconds;
  toNs: Nanoseconds;
  steps: number;
  readonly sums: PartSums<ActionTotal>;
}

/** Combines the steps that fit into `binNs` together, so there are at most two segments per `binNs`. Steps must have a length. */
export function binSteps(steps: Iterable<ActionStep>, binNs: Nanoseconds): BandSegment[] {
  const bins: Bin[] = [];
  for (const step of steps) {
    const { fromNs, toNs } = step;
    if (bins.length === 0 || toNs - bins.at(-1)!.fromNs > binNs) bins.push({ fromNs, toNs, steps: 0, sums: new PartSums() });
    const bin = bins.at(-1)!;
    bin.toNs = toNs;
    bin.steps++;
    addStep(bin.sums, step, toNs - fromNs);
  }
  return bins.map(segmentOf);
}

function segmentOf({ sums, ...bin }: Bin): BandSegment {
  const totals = sums.longestFirst();
  const running = totals.filter(({ action }) => action.state !== 'waiting' && action.state !== 'starting');
  return { ...bin, runningNs: totalTime(running), largest: totals[0] };
}

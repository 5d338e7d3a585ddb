// Sums up consecutive steps: by action, and into the segments of a band.

import { PartSums, totalTime } from '../../analysis/path/pathParts.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { LaneIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Action, ActionTotal, BandSegment, StoryItem } from '../../protocol/runStory.ts';

export interface ActionStep extends TimeRange {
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
  steps: readonly ActionStep[],
  { fromNs, toNs }: TimeRange,
  counts?: (step: ActionStep) => boolean,
): ActionTotal[] {
  const sums = new PartSums<ActionTotal>();
  for (let at = countBefore(steps.length, (each) => steps[each].toNs <= fromNs); at < steps.length && steps[at].fromNs < toNs; at++) {
    const step = steps[at];
    if (counts?.(step) === false) continue;
    const { action, hue, select } = step;
    sums.add(action.id, { action, ns: Math.min(toNs, step.toNs) - Math.max(fromNs, step.fromNs), hue, select });
  }
  return sums.longestFirst();
}

/** Combines the steps that fit into `binNs` together, so there are at most two segments per `binNs`. Steps must have a length. */
export function binSteps(steps: Iterable<ActionStep>, binNs: Nanoseconds): BandSegment[] {
  const segments: BandSegment[] = [];
  let bin: ActionStep[] = [];
  for (const step of steps) {
    if (bin.length > 0 && step.toNs - bin[0].fromNs > binNs) {
      segments.push(segmentOf(bin));
      bin = [];
    }
    bin.push(step);
  }
  if (bin.length > 0) segments.push(segmentOf(bin));
  return segments;
}

function segmentOf(steps: readonly ActionStep[]): BandSegment {
  const range = { fromNs: steps[0].fromNs, toNs: steps.at(-1)!.toNs };
  const totals = totalsByAction(steps, range);
  const running = totals.filter(({ action }) => action.state === 'running' || action.state === 'loading');
  return { ...range, steps: steps.length, runningNs: totalTime(running), largest: totals[0] };
}

// Sums up consecutive steps into the segments of a band.

import { entryOf } from '../../model/entryOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { type OffCpu, sumOfTimes, type Timed, totalTime } from '../../model/trace/offCpu.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Action, ActionTotal, BandSegment, StoryItem } from '../../protocol/runStory.ts';

export interface ActionStep extends TimeRange, OffCpu {
  readonly action: Action;
  readonly hue: number;
  readonly select: StoryItem;
}

interface Sum {
  time: Timed;
  longest: ActionStep;
}

interface Bin {
  readonly fromNs: Nanoseconds;
  toNs: Nanoseconds;
  steps: number;
  /** By the id of their action. */
  readonly sums: Map<string, Sum>;
}

/** Combines the steps that fit into `binNs` together, so there are at most two segments per `binNs`. Steps must have a length. */
export function binSteps(steps: Iterable<ActionStep>, binNs: Nanoseconds): BandSegment[] {
  const bins: Bin[] = [];
  for (const step of steps) {
    const { fromNs, toNs } = step;
    if (bins.length === 0 || toNs - bins.at(-1)!.fromNs > binNs) bins.push({ fromNs, toNs, steps: 0, sums: new Map() });
    const bin = bins.at(-1)!;
    bin.toNs = toNs;
    bin.steps++;
    const sum = entryOf(bin.sums, step.action.id, () => ({ time: { ns: 0 }, longest: step }));
    sum.time = sumOfTimes([sum.time, { ...step, ns: toNs - fromNs }]);
    if (toNs - fromNs > sum.longest.toNs - sum.longest.fromNs) sum.longest = step;
  }
  return bins.map(segmentOf);
}

function segmentOf({ sums, ...bin }: Bin): BandSegment {
  const totals = Array.from(sums.values(), totalOf).sort((a, b) => b.ns - a.ns);
  const running = totals.filter(({ action }) => action.state !== 'waiting' && action.state !== 'starting');
  return { ...bin, runningNs: totalTime(running), largest: totals[0] };
}

function totalOf({ time, longest: { action, hue, select } }: Sum): ActionTotal {
  return { action, hue, select, ...time };
}

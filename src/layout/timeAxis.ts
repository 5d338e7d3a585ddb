// Positions and labels of the ticks on the time axis.

import type { Nanoseconds } from '../model/units.ts';
import { formatTick } from '../text/format.ts';
import { type Fold, foldTime } from './folds.ts';

interface Tick {
  readonly at: Nanoseconds;
  readonly label: string;
}

export interface TimeAxis {
  /** Distance between two ticks. */
  readonly stepNs: Nanoseconds;
  readonly ticks: readonly Tick[];
}

const second = 1e9;

/** Above one second, steps are round numbers of minutes, hours and days. */
const longSteps: readonly number[] = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200, 86400].map(
  (s) => s * second,
);

/**
 * Ticks at round times within [fromNs, toNs], at most `maxTicks` + 1, and at least a nanosecond apart.
 * Times are strictly increasing, and all labels differ. A fold has no ticks. O(maxTicks).
 */
export function timeAxis(fromNs: Nanoseconds, toNs: Nanoseconds, maxTicks: number, folds: readonly Fold[] = []): TimeAxis {
  const stepNs = stepFor((foldTime(folds, toNs) - foldTime(folds, fromNs)) / Math.max(1, maxTicks));
  const largest = Math.max(Math.abs(fromNs), Math.abs(toNs));
  const ticks: Tick[] = [];
  for (let k = Math.ceil(fromNs / stepNs); k * stepNs <= toNs; k++) {
    const fold = folds.find((each) => k * stepNs >= each.fromNs && k * stepNs < each.toNs);
    if (fold !== undefined) k = Math.floor(fold.toNs / stepNs);
    else ticks.push({ at: k * stepNs, label: formatTick(k * stepNs, stepNs, largest) });
  }
  return { stepNs, ticks };
}

/** The smallest round step of at least `ns`. */
function stepFor(ns: number): number {
  if (!(ns > 1)) return 1;
  if (ns <= second / 2) {
    const power = 10 ** Math.floor(Math.log10(ns) + 1e-9);
    // The tolerance of 1e-9 absorbs rounding errors, so that a round step stays unchanged.
    const factor = [1, 2, 5, 10].find((f) => f * power >= ns * (1 - 1e-9)) ?? 10;
    return Math.round(factor * power);
  }
  const days = 86400 * second;
  return longSteps.find((step) => step >= ns) ?? Math.ceil(ns / days) * days;
}

// Says how well a time is known: the clock of a machine in a merged trace, or a time that was not measured.

import type { MergedMachine } from '../model/stored/merged.ts';
import type { TimeBound } from '../model/trace/trace.ts';
import { formatDuration } from './format.ts';
import { t } from './translate.ts';

/** `±82 µs to ±1.2 ms against a`: the error grows with the time to the nearest message. */
export function describeClock(machines: readonly MergedMachine[], machine: number): string {
  const { anchor, clock } = machines[machine]!;
  if (anchor === machine) return machine === 0 ? t('the reference') : t('placed by wall clock');
  const errors = clock.map(([, , errorNs]) => errorNs);
  const [least, most] = [errors.reduce((a, b) => Math.min(a, b)), errors.reduce((a, b) => Math.max(a, b))];
  return t('±{0} to ±{1} against {2}', formatDuration(least), formatDuration(most), machines[anchor]!.name);
}

/** Adds to a formatted time that it is only a bound, if it is one. */
export function formatBounded(time: string, bound: TimeBound | undefined): string {
  if (bound === undefined) return time;
  return bound === 'earliest' ? t('{0} or later', time) : t('{0} or earlier', time);
}

/** A duration between two machines. `uncertaintyNs`: 0 on one machine, infinite if it is unknown. */
export function formatUncertain(ns: number, uncertaintyNs: number): string {
  if (uncertaintyNs === 0) return formatDuration(ns);
  return Number.isFinite(uncertaintyNs)
    ? `${formatDuration(ns)} ± ${formatDuration(uncertaintyNs)}`
    : t('{0} by wall clock', formatDuration(ns));
}

// Says how well the clock of a machine in a merged trace is known.

import type { MergedMachine } from '../model/stored/merged.ts';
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

/** A duration between two machines. `uncertaintyNs`: 0 on one machine, infinite if it is unknown. */
export function formatUncertain(ns: number, uncertaintyNs: number): string {
  if (uncertaintyNs === 0) return formatDuration(ns);
  return Number.isFinite(uncertaintyNs)
    ? `${formatDuration(ns)} ± ${formatDuration(uncertaintyNs)}`
    : t('{0} by wall clock', formatDuration(ns));
}

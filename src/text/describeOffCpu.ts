// Says how much of a time was not spent on a CPU.

import type { Timed } from '../model/trace/offCpu.ts';
import { formatPercent } from './format.ts';
import { t } from './translate.ts';

/** A smaller part explains little. */
const minShare = 1 / 4;
/** Shorter times cover only one or two samples, which mostly describe the time around them. */
export const minSampledNs = 150e6;

/** Appends the largest part to a text, if it is large: `sign ran (70% waiting for a CPU)`. */
export function withOffCpu(text: string, { ns, cpuWaitNs = 0, blockedNs = 0, offCpuNs = 0 }: Timed): string {
  const share = Math.max(cpuWaitNs, blockedNs, offCpuNs) / ns;
  if (ns < minSampledNs || share < minShare) return text;
  if (offCpuNs > Math.max(cpuWaitNs, blockedNs)) return t('{0} ({1} not on a CPU)', text, formatPercent(share));
  return cpuWaitNs > blockedNs
    ? t('{0} ({1} waiting for a CPU)', text, formatPercent(share))
    : t('{0} ({1} blocked in a call)', text, formatPercent(share));
}

/** Such a time is not called running. */
export function isMostlyOffCpu({ ns, cpuWaitNs = 0, blockedNs = 0, offCpuNs = 0 }: Timed): boolean {
  return ns >= minSampledNs && Math.max(cpuWaitNs, blockedNs, offCpuNs) > ns / 2;
}

// Lets a test of a live recording have the same result on a machine of any speed. Durations are judged on stored traces, and by the soaks.

import type { Finding } from '../../src/analysis/findings/finding.ts';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import type { Thresholds } from '../../src/model/contract/launch.ts';
import type { Trace } from '../../src/model/trace/trace.ts';

/** Longer than any test. */
export const neverNs = 3600e9;

/** No callback is a stall, so none starts a closer look either. */
export const noStalls: Partial<Thresholds> = { stallNs: neverNs };

/** A thread stays at level `watch` until a closer look is demanded. On a busy machine, any callback can stall and start one. */
export const withoutAutomaticLooks: Partial<Thresholds> = { lookNs: 0 };

/** Their findings say that something took long, which is true of any program on a slow enough machine. */
const timedRules: readonly string[] = ['event-loop-blocked', 'slow-await'];

export function isTimed(rule: string): boolean {
  return timedRules.includes(rule);
}

export function untimedFindings(trace: Trace): readonly Finding[] {
  return collectFindings(trace).filter(({ rule }) => !isTimed(rule));
}

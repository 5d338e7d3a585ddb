// Lets a test of a live recording have the same result on a machine of any speed. Durations are judged on stored traces, and by the soaks.

import type { Finding } from '../../src/analysis/findings/finding.ts';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { defaultThresholds, type Thresholds } from '../../src/model/contract/launch.ts';
import type { Trace } from '../../src/model/trace/trace.ts';

/** Longer than any test. */
export const neverNs = 3600e9;

/** No callback is a stall, so none starts a closer look either. */
export const noStalls: Partial<Thresholds> = { stallNs: neverNs };

/**
 * The default of a live test, because any callback can be slow on a busy machine. No callback is a stall, a thread stays at level `watch`
 * until a closer look is demanded, and a stop waits for its heap snapshot.
 */
export const anySpeed: Thresholds = { stallNs: neverNs, lookNs: 0, stopDelayMs: neverNs / 1e6 };

/** For a test about stalls or automatic looks, also one that expects none. */
export const realThresholds: Thresholds = defaultThresholds;

/** Their findings say that something took long, which is true of any program on a slow enough machine. */
const timedRules: readonly string[] = ['event-loop-blocked', 'slow-await'];

export function isTimed(rule: string): boolean {
  return timedRules.includes(rule);
}

export function untimedFindings(trace: Trace): readonly Finding[] {
  return collectFindings(trace).filter(({ rule }) => !isTimed(rule));
}

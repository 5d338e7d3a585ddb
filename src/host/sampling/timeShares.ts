// Computes which share of a sampling interval a thread spent on a CPU and waiting for one.

import { counterScale } from '../../model/trace/counters.ts';

/** Shares are rounded to this step. Smaller changes are noise, and every change costs a record. */
const step = 0.001;

/** Rounds `part` and converts it to the unit of recorded counters. */
export function toRecordedShare(part: number): number {
  return Math.round((Math.round(Math.max(0, part) / step) * step) / counterScale.part);
}

export interface TimeShares {
  readonly running: number;
  readonly runnable: number;
  /** The negative of the waiting time that is in a share, but was not reported yet. Null if the thread sleeps. */
  readonly balanceNs: number | null;
}

/**
 * Computes the shares of the last `passedNs` from the increase of the thread's times. Linux reports a wait for a CPU only after it has
 * ended. A thread that was runnable and has not run since has certainly waited, so that time counts at once, and not again when Linux
 * reports it. Other unreported time counts as sleep: a thread that is runnable now may just have woken up. If it was a wait, a later
 * share is larger than its interval, and readers move the excess back.
 */
export function estimateShares(ranNs: number, waitedNs: number, passedNs: number, balanceNs: number | null, wantsCpu: boolean): TimeShares {
  if (!(passedNs > 0)) return { running: 0, runnable: 0, balanceNs };
  const dueNs = (balanceNs ?? 0) + Math.max(0, waitedNs);
  const isStarved = wantsCpu && balanceNs !== null && ranNs === 0 && waitedNs === 0;
  const runnableNs = isStarved ? passedNs : Math.max(0, dueNs);
  return { running: Math.max(0, ranNs) / passedNs, runnable: runnableNs / passedNs, balanceNs: wantsCpu ? dueNs - runnableNs : null };
}

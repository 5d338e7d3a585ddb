// Records the long calls of synchronous functions that were passed to packages, and the stages of streams: see transform/packageCallbacks.ts.

import { maxMeasuredPerSecond } from '../../../model/kinds/timeKinds.ts';
import { SiteBudgets } from '../../base/siteBudgets.ts';
import { failedCalls } from '../../base/stackOverflow.ts';
import type { Recorder } from '../../recording/recorder.ts';

export interface CallbackProbes {
  /** Such a function starts. @returns the time; 0 if this call is not measured */
  M(site: number, isStage?: boolean): number;
  /** A measured call is over. A stage has no name. */
  O(site: number, startNs: number, name: string | null): void;
}

/** Shorter calls are too frequent to record, and explain no delay. */
const minCallNs = 1e6;

export function createCallbackProbes(recorder: Recorder): CallbackProbes {
  const budgets = new SiteBudgets(recorder.clock, maxMeasuredPerSecond);
  return {
    M(site, isStage) {
      if (!recorder.hasFullDetail || !budgets.take(site)) return 0;
      const startNs = recorder.now();
      if (isStage) recorder.observe('streamStage', site, { isOver: false }, true);
      return startNs;
    },
    O(site, startNs, name) {
      try {
        if (name === null) return recorder.observe('streamStage', site, { isOver: true });
        if (recorder.now() - startNs < minCallNs || recorder.hasEnded) return;
        recorder.endActivity(recorder.startActivity('callback', name, startNs), { outcome: 'unknown', site });
      } catch (error) {
        failedCalls.count++;
        failedCalls.lastError = error;
      }
    },
  };
}

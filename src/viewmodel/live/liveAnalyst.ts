// Analyzes the snapshots of a live trace in steps. Between them, records are replayed and views get their tiles.

import type { Analyst } from '../createTimelineSource.ts';
import type { Findings } from '../findings.ts';
import type { OpenTrace } from '../openTrace.ts';
import type { Pause } from '../runSource.ts';

/** All readers of a trace share one, so that their steps take turns. @param current - returns the newest snapshot */
export function createLiveAnalyst(current: () => OpenTrace, pause: Pause): Analyst {
  let turn = Promise.resolve();
  let started = 0;
  let newest: { readonly ordinal: number; readonly findings: Findings | null } = { ordinal: 0, findings: null };
  const nextTurn = (): Promise<void> => {
    turn = turn.then(pause);
    return turn;
  };
  return {
    async analyze(part) {
      await nextTurn();
      const { analysis } = current();
      const ordinal = ++started;
      do await nextTurn();
      while (analysis.advance(part));
      if (ordinal > newest.ordinal) newest = { ordinal, findings: analysis.findings };
      return analysis;
    },
    // Each update requests the details of the selection again, and must not wait for new findings.
    known: () => (current().origin.isGrowing ? newest.findings : current().analysis.findings),
  };
}

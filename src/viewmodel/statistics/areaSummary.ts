// Summarizes a selected area.

import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { AreaSummary } from '../../protocol/statistics.ts';
import type { Story } from '../run/createStory.ts';
import { laneTimes } from './laneTimes.ts';
import { rankRunning, rankWaiting } from './rankings.ts';
import { caveatOf, describeScope, type Scope } from './scope.ts';

/** Lists only waits in user code: sockets and timers of Node.js wait all the time. */
export function summarizeArea(index: TraceIndex, story: Story, scope: Scope): AreaSummary {
  const { runningNs, sites } = laneTimes(index, scope);
  const inScope = sites.filter(({ lane, source }) => source !== 0 && scope.lanes.has(lane));
  return {
    caveat: caveatOf(index.trace),
    scope: describeScope(index.trace, scope),
    running: rankRunning(index, runningNs, [...scope.lanes]),
    waiting: rankWaiting(index, inScope),
    story: story.ofRange(scope, scope.lanes),
  };
}

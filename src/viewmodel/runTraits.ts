// Finds the traits of a run from which its first view follows, and the searches that fit it.

import { servesClients } from '../analysis/activities/servers.ts';
import { hasSerialWrites } from '../analysis/databases/races/serialWrites.ts';
import { openingOf } from '../analysis/declared.ts';
import { opensInMessages } from '../analysis/nodes/aboutMessages.ts';
import { oncePerTrace } from '../analysis/oncePerTrace.ts';
import { handoffKinds } from '../model/kinds/handoffKinds.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Overview } from '../protocol/timelineSource.ts';
import { countActivities } from './table/tableSpans.ts';

type Traits = Pick<Overview, 'hasActivities' | 'opensInMessages' | 'hasSerialWrites'>;

/** O(spans + messages + commands). A program that has declared its view gets that one. */
export const traitsOf: (trace: Trace) => Traits = oncePerTrace((trace) => {
  const hasActivities = !openingOf(trace)?.view && (countActivities(trace.spans).test > 0 || servesClients(trace) || isWorker(trace));
  const hasRequests = countActivities(trace.spans).request > 0;
  return {
    ...(hasActivities && { hasActivities }),
    ...(opensInMessages(trace) && { opensInMessages: true }),
    ...(hasRequests && hasSerialWrites(trace) && { hasSerialWrites: true }),
  };
});

/** Nodes that call each other as peers are better seen in the Messages view, but jobs are not. */
function isWorker(trace: Trace): boolean {
  const counts = countActivities(trace.spans);
  return counts.job > 0 || (handoffKinds.some((kind) => counts[kind] > 0) && !opensInMessages(trace));
}

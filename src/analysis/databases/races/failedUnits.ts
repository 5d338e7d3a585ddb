// Connects a race with the failure that it has likely caused: that of one of its two units, or of the code that has started them.

import type { SpanIndex, TaskIndex, ThreadIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { activityOutcomes } from '../../../model/vocabulary.ts';
import { descendsFrom } from '../../ancestors.ts';
import { testOfCode } from '../../attribution/owners.ts';
import type { CalledAccess } from './callers.ts';
import type { RowRace } from './rowRace.ts';
import { type Sender, senderOfRequest } from './senders.ts';
import { outermostCall } from './units.ts';

export function hasFailedRequest({ spans }: Trace, { write, other }: RowRace): boolean {
  const isFailed = ({ request, sentNs }: CalledAccess): boolean =>
    request >= 0 && activityOutcomes[spans.outcome[request]] === 'failed' && spans.endNs.at(request) >= sentNs;
  return isFailed(write) || isFailed(other);
}

/** Whether a test has made one of the two units, or has sent its request. */
export function isOfTest(trace: Trace, { write, other }: RowRace, test: SpanIndex): boolean {
  return [write, other].map((access) => originOf(trace, access)).some(({ task, atNs }) => testOfCode(trace, task, atNs) === test);
}

/** Whether a task is within one of the two units. */
export function isWithinUnit(trace: Trace, { write, other }: RowRace, task: TaskIndex): boolean {
  return descendsFrom(trace, task, outermostCall(write, other)) || descendsFrom(trace, task, outermostCall(other, write));
}

/** Whether a task has called both units, or has sent their requests. `task`: −1 for the top-level code of the thread. */
export function hasStartedBoth(trace: Trace, { write, other }: RowRace, task: TaskIndex, thread: ThreadIndex): boolean {
  const isStarted = (access: CalledAccess): boolean => {
    const origin = access.request < 0 ? access.callers[0] : senderOfRequest(trace, access.request);
    if (origin === undefined) return false;
    return task < 0 ? trace.tasks.thread[origin.task] === thread : descendsFrom(trace, origin.task, task);
  };
  return isStarted(write) && isStarted(other);
}

function originOf(trace: Trace, { callers, sentNs, request }: CalledAccess): Sender {
  return senderOfRequest(trace, request) ?? { task: callers[0].task, atNs: sentNs };
}

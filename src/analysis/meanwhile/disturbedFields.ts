// Decides whether two concurrent uses of a field are worth a fact. Calls signal to each other through fields all the time.

import { functionCodes, outcomeCode } from '../../model/codes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Resource, Use } from '../shared/resource.ts';
import { failuresOf } from './failures.ts';

/** One of the two uses is a write. */
export function disturbsCall(trace: Trace, field: Resource, earlier: Use, later: Use): boolean {
  const sharesSlot = earlier.source === later.source;
  return sharesSlot || comesBetweenUses(trace, field, earlier, later) || [earlier, later].some((use) => isLastRead(trace, use));
}

/** Whether the call of `later` had used the field before `write` changed it. */
function comesBetweenUses({ tasks }: Trace, { uses }: Resource, write: Use, later: Use): boolean {
  if (write.verb !== 'write' || !functionCodes.has(tasks.kind[later.task])) return false;
  return uses.some(({ task, startNs }) => task === later.task && startNs < write.startNs);
}

/** Whether a call has read the field in its last step, which ended with an error or with a wait that never ended. */
function isLastRead(trace: Trace, { verb, task, startNs }: Use): boolean {
  const { kind, outcome, lastSlice } = trace.tasks;
  if (verb !== 'read' || startNs < trace.slices.startNs.at(lastSlice[task])) return false;
  const hasThrown = failuresOf(trace).some((failure) => failure.task === task);
  return hasThrown || (functionCodes.has(kind[task]) && outcome[task] !== outcomeCode.fulfilled);
}

// Answers whether code has led to a command or an outgoing call directly. After a timer or a response, a queue may have taken over.

import type { SliceIndex, SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { waitBefore } from '../blocks/blocks.ts';
import { awaitedWorkOf } from './awaitedWork.ts';
import { askingSlice } from './batches.ts';
import { firstReaction } from './handovers.ts';
import { isHandedOver, linksOf } from './sliceLinks.ts';

/** Whether code of the user has made an outgoing call directly. That it has loaded or called a package earlier says nothing. */
export function isCallOfUser(trace: Trace, call: SpanIndex): boolean {
  const { begunIn, context } = linksOf(trace);
  if (isUserTask(trace, trace.spans.task[call])) return true;
  for (let slice = askingSlice(trace, call); slice >= 0; slice = begunIn[slice]) {
    if (isUserTask(trace, trace.slices.task[slice])) return true;
    if (context[begunIn[slice]] !== context[slice] || !followsDirectly(trace, slice)) break;
  }
  return false;
}

/** Whether no timer and no response lies between a slice and the one in which it has begun. It may have waited for a lock or a pool. */
function followsDirectly(trace: Trace, slice: SliceIndex): boolean {
  const links = linksOf(trace);
  const { begunIn, wokenIn, response, context, turn } = links;
  if (turn[begunIn[slice]] === turn[slice]) return true;
  const hasNotWaited = response[slice] < 0 && wokenIn[slice] === begunIn[slice];
  const first = firstReaction(trace, slice);
  return hasNotWaited || (isHandedOver(trace, links, first) && context[wokenIn[first]] >= 0);
}

/** Whether the request's own code has led to a slice without a timer or a response in between. */
export function isStartedDirectly(trace: Trace, asking: SliceIndex, askedNs: Nanoseconds, isLent: boolean): boolean {
  const { begunIn, context } = linksOf(trace);
  const { slices: awaited, returnsTo } = awaitedWorkOf(trace);
  let slice = asking;
  let atNs = askedNs;
  while (isLent || awaited[slice] === 0) {
    const earlier = begunIn[slice];
    if (earlier < 0 || context[earlier] !== context[slice]) return true;
    if (!followsDirectly(trace, slice)) return false;
    atNs = trace.tasks.createdNs.at(trace.slices.task[slice]);
    slice = earlier;
  }
  // A loop that has given the request its result continues with the job of another one.
  return returnsTo[slice] === 0 || atNs < trace.waits.readyNs.at(waitBefore(trace, returnsTo[slice]));
}

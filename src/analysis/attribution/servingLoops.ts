// Finds the commands of a loop or a timer that works through the jobs of several requests, while the request that has started it waits.
//
//     response ── handover ── response ── handover      The holder of a lock would have had to get it again in between.

import { taskCode, timerCodes } from '../../model/codes.ts';
import type { EventIndex, SliceIndex, SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { waitBefore } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { askingSlice, batchesOf } from './batches.ts';
import { handoversOf, isContested } from './handovers.ts';
import { isHandedOver, ledBy, linksOf } from './sliceLinks.ts';

const scheduledCodes: ReadonlySet<number> = new Set([...timerCodes, taskCode.immediate]);
const stages = { none: 0, handedOver: 1, sentAgain: 2 } as const;

/** A request also waits for the jobs that are ahead of its own in a queue. The holder of a lock has neither a loop nor a timer to send for it. */
export function mayBeAhead(trace: Trace, span: SpanIndex, context: SpanIndex): boolean {
  if (servedInLoops(trace).has(span)) return true;
  return isContested(trace, span, context) && scheduledSlicesOf(trace)[askingSlice(trace, span)] === 1;
}

/** By slice: 1 if it descends from the callback of a timer or an immediate, and nothing was handed over to it since. */
const scheduledSlicesOf = oncePerTrace((trace) => {
  const links = linksOf(trace);
  const { begunIn, context } = links;
  const isScheduled = new Uint8Array(trace.slices.count);
  for (let slice = 0; slice < trace.slices.count; slice++) {
    const kind = trace.tasks.kind[trace.slices.task[slice]];
    if (scheduledCodes.has(kind)) isScheduled[slice] = 1;
    else if (context[begunIn[slice]] === context[slice] && !isHandedOver(trace, links, slice))
      isScheduled[slice] = isScheduled[begunIn[slice]];
  }
  return isScheduled;
});

/** The commands and outgoing calls of loops. O(slices). */
const servedInLoops = oncePerTrace((trace): ReadonlySet<SpanIndex> => {
  const links = linksOf(trace);
  const handsOver = findPassingOn(trace);
  const served = new Set<SpanIndex>();
  if (handsOver.size < 2) return served;

  const stageOf = new Uint8Array(trace.slices.count);
  const isInLoop = new Uint8Array(trace.slices.count);
  for (let slice = 0; slice < trace.slices.count; slice++) {
    let stage: number = isHandedOver(trace, links, slice) ? stages.none : (stageOf[ledBy(links, slice)] ?? stages.none);
    if (stage === stages.handedOver && links.response[slice] >= 0) stage = stages.sentAgain;
    if (handsOver.has(slice)) {
      if (stage === stages.sentAgain) isInLoop[slice] = 1;
      stage = stages.handedOver;
    }
    stageOf[slice] = stage;
  }
  for (let slice = trace.slices.count - 1; slice >= 0; slice--) {
    if (isInLoop[slice] === 0 || isHandedOver(trace, links, slice)) continue;
    if (links.response[slice] >= 0) served.add(links.response[slice]);
    if (ledBy(links, slice) >= 0) isInLoop[ledBy(links, slice)] = 1;
  }
  return served;
});

/** The slices that resume another request, except with a connection, a batch, or a promise that their own request shares. */
function findPassingOn(trace: Trace): ReadonlySet<SliceIndex> {
  const { wokenIn, context } = linksOf(trace);
  const { resumed, grants } = handoversOf(trace);
  const handedOver = resumed.filter((slice) => !grants.has(slice));
  const wakers = new Set(handedOver.map((slice) => wokenIn[slice]));
  if (wakers.size === 0) return wakers;

  const settleOf = (slice: SliceIndex): EventIndex => trace.waits.wokenBy[waitBefore(trace, slice)];
  const shared = new Set<EventIndex>();
  for (let slice = 0; slice < trace.slices.count; slice++)
    if (context[slice] === context[wokenIn[slice]] && wakers.has(wokenIn[slice])) shared.add(settleOf(slice));
  const passingOn = new Set(handedOver.filter((slice) => !shared.has(settleOf(slice))).map((slice) => wokenIn[slice]));
  for (const { settler } of batchesOf(trace).values()) passingOn.delete(settler);
  return passingOn;
}

// Finds the commands of a loop that works through the jobs of several requests, while the request that has started it waits for it.
//
//     response ── handover ── response ── handover      The holder of a lock would have had to get it again in between.

import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { batchesOf } from './batches.ts';
import { handoversOf } from './handovers.ts';
import { isHandedOver, ledBy, linksOf } from './sliceLinks.ts';

const stages = { none: 0, handedOver: 1, sentAgain: 2 } as const;

/** The spans of these commands and outgoing calls. O(slices). */
export const servedInLoops: (trace: Trace) => ReadonlySet<SpanIndex> = oncePerTrace((trace) => {
  const links = linksOf(trace);
  const { resumed, grants } = handoversOf(trace);
  const handsOver = new Set(resumed.filter((slice) => !grants.has(slice)).map((slice) => links.wokenIn[slice]));
  for (const { settler } of batchesOf(trace).values()) handsOver.delete(settler);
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

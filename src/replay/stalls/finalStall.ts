// The stall in which a thread ended or was saved. It has no records, so the thread would look idle.

import type { EndlessStall } from '../../model/contract/stackSamples.ts';
import { codeOf, spanKinds } from '../../model/vocabulary.ts';
import type { KnownThread } from '../processes/processes.ts';
import { createSpan, type ReplayedSpan } from '../thread/replayedSpan.ts';

/** How the stall is shown. */
export interface FinalStall {
  /** At level `full`: the slices that are open last until the end. */
  readonly isStillRunning: boolean;
  /** At level `watch`, where these may have no records. */
  readonly spans: readonly ReplayedSpan[];
}

export function finalStall({ header, replay }: KnownThread, stall: EndlessStall | undefined, endNs: number): FinalStall {
  const isOwn =
    stall !== undefined && header.threadId === 0 && replay.ended === null && stall.startNs >= header.startNs && stall.startNs < endNs;
  if (!isOwn || !replay.levels.isWatching) return { isStillRunning: isOwn, spans: [] };
  return { isStillRunning: false, spans: [createSpan(codeOf(spanKinds, 'stall'), stall.startNs, endNs, 0, -1)] };
}

// The stall in which a thread at level `watch` ended or was saved. It has no records, so the thread would look idle.

import type { EndlessStall } from '../model/stackSamples.ts';
import { codeOf, spanKinds } from '../model/vocabulary.ts';
import type { KnownThread } from './processes.ts';
import { createSpan, type ReplayedSpan } from './replayedSpan.ts';

/** Empty if there is none. At level `full`, the slice that still runs shows it. */
export function finalStall({ header, replay }: KnownThread, stall: EndlessStall | undefined, endNs: number): readonly ReplayedSpan[] {
  if (stall === undefined || header.threadId !== 0 || replay.ended !== null || !replay.levels.isWatching) return [];
  return stall.startNs >= header.startNs && stall.startNs < endNs
    ? [createSpan(codeOf(spanKinds, 'stall'), stall.startNs, endNs, 0, -1)]
    : [];
}

// Records the line that keeps writing to a full stream. At once, because a process that runs out of memory has no end to report at.

import { performance } from 'node:perf_hooks';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { Share } from '../../resources/stackBudget.ts';
import type { Fill } from '../../resources/states.ts';
import type { Feature } from '../../sources/feature.ts';

/** Since the buffer was last near its mark. */
interface Growth {
  writes: number;
  size: number;
  /** The size at which to look again. */
  next: number;
  turn: number;
  turns: number;
}

const reportedExcess = 32;
/** One large chunk is no flood. */
const minWrites = 50;
/** A burst within one turn of the event loop is common, and its data is usually in memory anyway. */
const minTurns = 3;
// Captured at startup, because the program may replace them.
const timing = performance.nodeTiming;

export const growingBuffers: Feature = {
  name: 'buffers',
  level: 'watch',
  start({ recorder, stacks }) {
    const growths = new SafeWeakMap<object, Growth>();
    const share = new Share();
    return {
      overfilled(resource, buffer, fill) {
        const known = growths.get(buffer);
        const growth = known !== undefined && fill.size >= known.size / 2 ? known : { writes: 0, size: 0, next: 0, turn: -1, turns: 0 };
        if (growth !== known) growths.set(buffer, growth);
        if (!isFlood(growth, fill)) return;
        const origin = (resource?.piped ?? resource?.origin)?.[0];
        const site = stacks.siteOf(stacks.capture(share)?.[0] ?? origin);
        recorder.observe('bufferOverfilled', site, { ...fill, streamSource: stacks.siteOf(origin) });
        recorder.flush();
      },
    };
  },
};

/** Counts a write, and looks closer whenever the size has grown by half. */
function isFlood(growth: Growth, { size, mark, isObjects }: Fill): boolean {
  growth.writes++;
  growth.size = size;
  if (size < growth.next) return false;
  growth.next = size * 1.5;
  const turn = timing.uvMetricsInfo.loopCount;
  if (turn !== growth.turn) growth.turns++;
  growth.turn = turn;
  const limit = growth.turns >= minTurns ? (isObjects ? 1000 : 8e6) : isObjects ? 1e5 : 32e6;
  return size >= limit && size >= reportedExcess * mark && growth.writes >= minWrites;
}

// Chooses the color of each thread. Threads of one family share it, and it doesn't change while the trace grows.

import { oncePerTrace } from '../analysis/oncePerTrace.ts';
import type { ThreadIndex } from '../model/indexes.ts';
import type { Trace } from '../model/trace.ts';
import { familyKey } from './threadNames.ts';

/** The color of code of Node.js and libraries. All lower hues are for threads. */
export const grayHue = 6;
export const hueCount: number = grayHue + 1;

export function hueOfThread(trace: Trace, thread: ThreadIndex): number {
  return huesOf(trace)[trace.threads[thread].lane];
}

/** By lane: the hue of its thread. A process has that of its first thread, and lanes without a thread are gray. */
export const huesOf: (trace: Trace) => Uint8Array = oncePerTrace((trace) => {
  const hues = new Uint8Array(trace.lanes.length).fill(grayHue);
  const families = new Map<string, number>();
  trace.lanes.forEach(({ kind, thread, parent }, lane) => {
    if (trace.threads[thread] === undefined) return;
    if (kind !== 'thread') {
      hues[lane] = hues[parent];
      return;
    }
    const key = familyKey(trace, thread);
    hues[lane] = families.get(key) ?? hueOfFamily(families.size);
    families.set(key, hues[lane]);
    if (hues[parent] === grayHue) hues[parent] = hues[lane];
  });
  return hues;
});

/** Hues are reused when all are taken, except that of the program's main thread. */
function hueOfFamily(ordinal: number): number {
  return ordinal === 0 ? 0 : 1 + ((ordinal - 1) % (grayHue - 1));
}

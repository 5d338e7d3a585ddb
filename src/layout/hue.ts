// Chooses the color of each thread. Threads of one family share it, and it doesn't change while the trace grows.

import { oncePerTrace } from '../analysis/oncePerTrace.ts';
import { familyKey } from '../analysis/threadNames.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';

/** The color of code of Node.js and libraries. All lower hues are for threads. */
export const grayHue = 6;
export const hueCount: number = grayHue + 1;

export function hueOfThread(trace: Trace, thread: ThreadIndex): number {
  return huesOf(trace)[trace.threads[thread].lane];
}

/** By lane: the hue of its thread. A process has that of its first thread, and lanes without a thread are gray. */
export const huesOf: (trace: Trace) => Uint8Array = oncePerTrace((trace) => {
  const hues = new Uint8Array(trace.lanes.length).fill(grayHue);
  const families = huesOfFamilies(trace);
  trace.lanes.forEach(({ kind, thread, parent }, lane) => {
    if (trace.threads[thread] === undefined) return;
    if (kind !== 'thread') {
      hues[lane] = hues[parent];
      return;
    }
    hues[lane] = families.get(familyKey(trace, thread))!;
    if (hues[parent] === grayHue) hues[parent] = hues[lane];
  });
  return hues;
});

/** In the order in which threads started, because the order of lanes and threads differs between a live trace and its file. */
function huesOfFamilies(trace: Trace): ReadonlyMap<string, number> {
  const byStart = [...trace.threads.keys()].sort((a, b) => trace.threads[a].startNs - trace.threads[b].startNs);
  const keys = new Set([0, ...byStart].map((thread) => familyKey(trace, thread)));
  return new Map(Array.from(keys, (key, ordinal) => [key, hueOfFamily(ordinal)]));
}

/** Hues are reused when all are taken, except that of the program's main thread. */
function hueOfFamily(ordinal: number): number {
  return ordinal === 0 ? 0 : 1 + ((ordinal - 1) % (grayHue - 1));
}

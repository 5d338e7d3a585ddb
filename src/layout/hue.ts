// Chooses the color of each thread. Threads of one family share it, and it is the same in the next run.

import { oncePerTrace } from '../analysis/oncePerTrace.ts';
import { familyKey } from '../analysis/threadNames.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import { eventAt } from '../model/trace/threadEvents.ts';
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

/** In the order in which the program has created the threads. They start in any order, so a live view can change a color while they do. */
function huesOfFamilies(trace: Trace): ReadonlyMap<string, number> {
  const { cause, timeNs } = trace.events;
  const createdNs = trace.threads.map((thread) => timeNs.at(cause[eventAt(thread, 1)]) || thread.startNs);
  const byCreation = [...trace.threads.keys()].sort((a, b) => createdNs[a] - createdNs[b]);
  const keys = new Set([0, ...byCreation].map((thread) => familyKey(trace, thread)));
  return new Map(Array.from(keys, (key, ordinal) => [key, hueOfFamily(ordinal)]));
}

/** Hues are reused when all are taken, except that of the program's main thread. */
function hueOfFamily(ordinal: number): number {
  return ordinal === 0 ? 0 : 1 + ((ordinal - 1) % (grayHue - 1));
}

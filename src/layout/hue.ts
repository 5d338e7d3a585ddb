// Chooses the color of each thread and of each name, so that it is the same in the next run.

import { oncePerTrace } from '../analysis/oncePerTrace.ts';
import { familyKey, inOrderOfCreation, livesOf } from '../analysis/threadNames.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import { eventAt } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';

/** The color of code of Node.js and libraries. All lower hues are for threads. */
export const grayHue = 6;
export const hueCount: number = grayHue + 1;
const allHues = Array.from({ length: grayHue }, (_, hue) => hue);

/**
 * A name chooses its hue, so that it has the same one in each run. If that is taken, it gets the next free one. Names choose in
 * alphabetical order, because counts and times differ between runs.
 */
export function huesOfNames(names: readonly string[], hues: readonly number[] = allHues): ReadonlyMap<string, number> {
  const taken = new Set<number>();
  return new Map(
    names.toSorted().map((name) => {
      if (taken.size === hues.length) taken.clear();
      let at = [...name].reduce((hash, letter) => (Math.imul(hash, 31) + letter.codePointAt(0)!) >>> 0, 0) % hues.length;
      while (taken.has(at)) at = (at + 1) % hues.length;
      taken.add(at);
      return [name, hues[at]];
    }),
  );
}

export function hueOfThread(trace: Trace, thread: ThreadIndex): number {
  return huesOf(trace)[trace.threads[thread].lane];
}

/** By lane: the hue of its thread. A process has that of its first thread, and lanes without a thread are gray. */
export const huesOf: (trace: Trace) => Uint8Array = oncePerTrace((trace) => {
  const hues = new Uint8Array(trace.lanes.length).fill(grayHue);
  const byThread = huesOfThreads(trace);
  trace.lanes.forEach(({ kind, thread, parent }, lane) => {
    if (trace.threads[thread] === undefined) return;
    if (kind !== 'thread') {
      hues[lane] = hues[parent];
      return;
    }
    hues[lane] = byThread[thread];
    if (hues[parent] === grayHue) hues[parent] = hues[lane];
  });
  return hues;
});

/** The threads of a family share a hue, unless there are enough hues for all threads. A restarted thread keeps its hue. */
function huesOfThreads(trace: Trace): readonly number[] {
  const families = huesOfFamilies(trace);
  const hues = trace.threads.map((_, thread) => families.get(familyKey(trace, thread))!);
  const lives = livesOf(trace);
  const originals = new Set(lives.map(({ first }) => first));
  if (originals.size > grayHue) return hues;
  const used = new Set(Array.from(originals, (thread) => hues[thread]));
  const spare = allHues.filter((hue) => !used.has(hue));
  const taken = new Set<number>();
  for (const thread of inOrderOfCreation(trace).filter((each) => originals.has(each))) {
    if (taken.has(hues[thread])) hues[thread] = spare.shift()!;
    taken.add(hues[thread]);
  }
  return lives.map(({ first }) => hues[first]);
}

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

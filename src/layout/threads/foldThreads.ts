// Folds similar threads into bands if there are too many for a strip each.

import { launchersOf } from '../../analysis/launchers.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { familyKey, inOrderOfCreation, livesOf } from '../../analysis/threadNames.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { earlierStartsOf } from './earlierStarts.ts';

type Band = readonly ThreadIndex[];

/** More strips would push the functions out of the view. */
const maxStrips = 12;
const minBandSize = 3;

/**
 * Returns every thread once, alone or in a band. A node and its restarts are always one band, and so are the launchers, and the other starts that a watcher has replaced.
 * Folds threads that run the same file; if that
 * is not enough, those that the same code started, such as the processes of a test runner; finally all workers and all child processes.
 */
export const foldThreads: (trace: Trace) => readonly Band[] = oncePerTrace((trace) => {
  const { threads } = trace;
  const byFamily = (thread: ThreadIndex): string => (threads[thread] === undefined ? '' : familyKey(trace, thread));
  const byKind = (thread: ThreadIndex): string => (thread === 0 ? '' : String(threads[thread].threadId === 0));
  const byCreator = (thread: ThreadIndex): string => `${byKind(thread)} ${byFamily(threads[thread].creator)}`;
  const lives = livesOf(trace);
  const continued = new Set(lives.filter((_, thread) => !earlierStartsOf(trace).has(thread)).map(({ first }) => first));
  const bandOf = (thread: ThreadIndex): number | string => {
    if (launchersOf(trace).has(thread)) return 'launchers';
    return continued.has(lives[thread].first) ? lives[thread].first : 'earlier starts';
  };
  let bands: readonly Band[] = [...Map.groupBy(inOrderOfCreation(trace), bandOf).values()];
  for (const keyOf of [byFamily, byCreator, byKind]) {
    if (bands.length <= maxStrips) break;
    const groups = Map.groupBy(bands, ([first]) => keyOf(first));
    bands = bands.flatMap((band) => {
      const group = groups.get(keyOf(band[0]))!;
      if (group.length < minBandSize) return [band];
      return band === group[0] ? [group.flat()] : [];
    });
  }
  return bands;
});

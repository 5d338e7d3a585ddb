// Says from when a queue has run at most half as many calls of a function at once as before, although it still had work.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isPlainCall } from '../../model/userCode.ts';
import { findAncestor } from '../ancestors.ts';
import { nameOfTask, placeOf } from '../waitGraph/describeWaits.ts';
import { workOfWait } from './workBeneath.ts';

/** For the function that was called most often. A queue can have got its jobs before earlier waits of the same call. */
export function describeFewerCalls(trace: Trace, wait: WaitIndex, toNs: number): readonly TranslatableText[] {
  const { source, createdNs, settledNs } = trace.tasks;
  const all = [...workOfWait(trace, wait, 0)].filter((task) => isPlainCall(trace, task) && createdNs.at(task) < toNs);
  all.sort((a, b) => a - b);
  const [calls = []] = [...Map.groupBy(all, (task) => source[task]).values()].sort((a, b) => b.length - a.length);
  const ends = Float64Array.from(calls, (task) => settledNs.at(task) || Infinity).sort();
  // By call: the most that overlap at its start, or at any later one.
  const most = calls.map((task, at) => at + 1 - countBefore(at, (each) => ends[each] <= createdNs.at(task)));
  for (let at = most.length - 2; at >= 0; at--) most[at] = Math.max(most[at], most[at + 1]);
  const first = most.findIndex((count) => count <= most[0] / 2);
  const [later, fromNs] = [calls.slice(first), createdNs.at(calls[first])];
  if (first < 0 || later.length < 2 * most[0] || fromNs < trace.waits.startNs.at(wait)) return [];
  // A queue that has work keeps its places busy.
  const busyNs = later.reduce((sum, task) => sum + (settledNs.at(task) - createdNs.at(task) || 0), 0);
  if (busyNs < 0.9 * (createdNs.at(later.at(-1)!) - fromNs)) return [];
  const values = [nameOfTask(trace, calls[0]), { ns: fromNs }, { count: most[first] }, { count: most[0] }, { count: later.length }];
  const text = translatableText('from {1} into the run, {0} ran at most {2} at a time instead of {3}, with {4} calls to come', ...values);
  const starter = findAncestor(trace, later[0], (at) => at !== later[0] && isPlainCall(trace, at));
  if (starter <= calls[0] || source[starter] === source[calls[0]]) return [text];
  return [text, translatableText('{0} ({1}) led to the first of these', nameOfTask(trace, starter), placeOf(trace, source[starter]))];
}

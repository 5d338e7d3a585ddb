// Says from when a queue has run at most half as many calls of a function at once as before, although it still had work.
//
//     calls     ████ ████ ████ ████ ████ ████ ████      The overlap is 2, until a failed call does not give its place back.
//               ████ ███✗                               From then on it is 1, and the calls follow each other without a break.
//                         ↑ the drop

import { countBefore } from '../../model/columns/binarySearch.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isPlainCall } from '../../model/userCode.ts';
import { findAncestor } from '../ancestors.ts';
import { nameOfTask, placeOf } from '../waitGraph/describeWaits.ts';
import { workOfWait } from './workBeneath.ts';

interface Drop {
  readonly timeNs: number;
  /** The most calls at once. */
  readonly overlapBefore: number;
  readonly overlapAfter: number;
  readonly laterCalls: readonly TaskIndex[];
}

/** A queue that has work runs a call for at least this part of the time. */
const minBusyShare = 0.9;

export function describeFewerCalls(trace: Trace, wait: WaitIndex, toNs: number): readonly TranslatableText[] {
  const calls = callsOfBusiestFunction(trace, wait, toNs);
  const drop = findDropInOverlap(trace, calls);
  if (drop === null) return [];
  const isDuringWait = drop.timeNs >= trace.waits.startNs.at(wait);
  if (!isDuringWait || !hadWorkLeft(trace, drop)) return [];
  const text = translatableText(
    'from {1} into the run, at most {2} calls of {0} ran concurrently instead of {3}, although {4} were still to run',
    nameOfTask(trace, calls[0]),
    { ns: drop.timeNs },
    { count: drop.overlapAfter },
    { count: drop.overlapBefore },
    { count: drop.laterCalls.length },
  );
  return [text, ...describeStarter(trace, calls[0], drop.laterCalls[0])];
}

/** In the order of their starts. A queue can have got its jobs before earlier waits of the same call, so they count from the start. */
function callsOfBusiestFunction(trace: Trace, wait: WaitIndex, toNs: number): readonly TaskIndex[] {
  const { source, createdNs } = trace.tasks;
  const calls = [...workOfWait(trace, wait, 0)].filter((task) => isPlainCall(trace, task) && createdNs.at(task) < toNs);
  calls.sort((a, b) => a - b);
  const byFunction = [...Map.groupBy(calls, (task) => source[task]).values()];
  return byFunction.sort((a, b) => b.length - a.length)[0] ?? [];
}

/** At the first call from which the overlap stays at half of its peak or less. */
function findDropInOverlap(trace: Trace, calls: readonly TaskIndex[]): Drop | null {
  const peaks = peakOverlapsFrom(trace, calls);
  const first = peaks.findIndex((peak) => peak <= peaks[0] / 2);
  if (first < 0) return null;
  const laterCalls = calls.slice(first);
  return { timeNs: trace.tasks.createdNs.at(laterCalls[0]), overlapBefore: peaks[0], overlapAfter: peaks[first], laterCalls };
}

/** By call: the most calls that overlap at its start, or at any later start. */
function peakOverlapsFrom({ tasks }: Trace, calls: readonly TaskIndex[]): readonly number[] {
  const endsNs = Float64Array.from(calls, (task) => tasks.settledNs.at(task) || Infinity).sort();
  const peaks = calls.map((task, earlier) => {
    const ended = countBefore(earlier, (at) => endsNs[at] <= tasks.createdNs.at(task));
    return earlier - ended + 1;
  });
  for (let at = peaks.length - 2; at >= 0; at--) peaks[at] = Math.max(peaks[at], peaks[at + 1]);
  return peaks;
}

/** The overlap also drops when a queue runs empty, or when its jobs come slowly. */
function hadWorkLeft({ tasks }: Trace, { laterCalls, overlapBefore, timeNs }: Drop): boolean {
  if (laterCalls.length < 2 * overlapBefore) return false;
  const busyNs = laterCalls.reduce((sum, task) => sum + (tasks.settledNs.at(task) - tasks.createdNs.at(task) || 0), 0);
  const lastStartNs = tasks.createdNs.at(laterCalls.at(-1)!);
  return busyNs >= minBusyShare * (lastStartNs - timeNs);
}

/** Names another function that was called while the queue ran, and that has led to the first call after the drop. */
function describeStarter(trace: Trace, firstCall: TaskIndex, firstLaterCall: TaskIndex): readonly TranslatableText[] {
  const { source } = trace.tasks;
  const starter = findAncestor(trace, firstLaterCall, (task) => task !== firstLaterCall && isPlainCall(trace, task));
  const isNewerThanQueue = starter > firstCall;
  if (!isNewerThanQueue || source[starter] === source[firstCall]) return [];
  return [translatableText('the first of these calls followed {0} ({1})', nameOfTask(trace, starter), placeOf(trace, source[starter]))];
}

// How long a thread slept in `Atomics.wait`. That is the only blocking call with records of its own, and it has no slice.

import { reasonCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** In order of time. `totalNs`: the length of each sleep and all before it. */
interface Sleeps {
  readonly endNs: Nanoseconds[];
  readonly totalNs: Nanoseconds[];
  /** That of the caller. */
  readonly wait: WaitIndex[];
}

/** All tasks on the stack wait at once, so a sleep can have several waits. */
const sleepsOf = oncePerTrace(({ waits, tasks, header }) => {
  const byThread = new Map<ThreadIndex, Sleeps>();
  for (let wait = 0; wait < waits.count; wait++) {
    if (waits.reason[wait] !== reasonCode['Atomics.wait']) continue;
    const sleeps = entryOf(byThread, tasks.thread[waits.task[wait]], (): Sleeps => ({ endNs: [], totalNs: [], wait: [] }));
    const endNs = waits.endNs.at(wait) || header.durationNs;
    const ns = endNs - Math.max(waits.startNs.at(wait), sleeps.endNs.at(-1) ?? 0);
    if (ns <= 0) continue;
    sleeps.totalNs.push((sleeps.totalNs.at(-1) ?? 0) + ns);
    sleeps.endNs.push(endNs);
    sleeps.wait.push(wait);
  }
  return byThread;
});

/** O(waits) once, then O(log waits). */
export function atomicsTime(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
  const sleeps = sleepsOf(trace).get(thread);
  return sleeps === undefined ? 0 : sleptUntil(sleeps, toNs) - sleptUntil(sleeps, fromNs);
}

/** The wait of a call of `Atomics.wait` that has taken most of a time; −1 if there is none. */
export function sleeperIn(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): WaitIndex {
  const { endNs = [], wait = [] } = sleepsOf(trace).get(thread) ?? {};
  const at = countBefore(endNs.length, (each) => endNs[each] <= (fromNs + toNs) / 2);
  const ns = at === endNs.length ? 0 : Math.min(toNs, endNs[at]) - Math.max(fromNs, trace.waits.startNs.at(wait[at]));
  return ns > (toNs - fromNs) / 2 ? wait[at] : -1;
}

function sleptUntil({ endNs, totalNs }: Sleeps, atNs: Nanoseconds): Nanoseconds {
  const next = countBefore(endNs.length, (at) => endNs[at] <= atNs);
  const beforeNs = totalNs[next - 1] ?? 0;
  return next === endNs.length ? beforeNs : Math.max(beforeNs, totalNs[next] - (endNs[next] - atNs));
}

// Finds the chains of `then` that still waited at the end of a run, and that the program needed. No task stands for them.

import { taskCode } from '../../model/codes.ts';
import { isStop } from '../../model/contract/launch.ts';
import type { PendingPromiseIndex, SourceIndex } from '../../model/trace/indexes.ts';
import { type PendingPromise, pendingPromiseAt } from '../../model/trace/pendingPromise.ts';
import { runOf } from '../../model/trace/runs.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { timerOfPromise } from '../blocks/pendingWaits.ts';
import { threadHas } from '../coverage.ts';
import { isProvokedByTest } from '../findings/provoked.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { isStillRunning } from '../traceEnd.ts';
import { isGenerator } from '../waitGraph/addGenerators.ts';
import { lastProgress } from '../waitGraph/neededTasks.ts';
import { hungActivityOf, isOverdue } from '../waitGraph/overdue.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import { missedEventOf } from './missedEvents.ts';
import { skipBehind } from './skippedCallbacks.ts';

export interface Chain {
  /** The promise at its start, which only something outside of the chain can settle. */
  readonly promise: PendingPromise;
  /** The promise at its end. */
  readonly leaf: PendingPromiseIndex;
  /** The calls of `then` and `finally` whose callbacks have not run, the nearest first. */
  readonly sources: readonly SourceIndex[];
  /** Whether the wait could not have ended any more. */
  readonly isFinal: boolean;
}

/** O(pending promises + tasks). */
export const findChains: (trace: Trace) => readonly Chain[] = oncePerTrace((trace) => {
  const { pendingPromises: table } = trace;
  if (table.reactions.length === 0) return [];
  const isNeeded = new Set(table.needs);
  const seen = coveredRows(trace);
  const [progress, lastRuns] = [lastProgress(trace), lastReactions(trace)];
  return [...table.reactions].flatMap((leaf) => {
    const found = isNeeded.has(leaf) ? null : follow(trace, leaf, seen);
    if (found === null || found.sources.length === 0) return [];
    const { promise, sources } = found;
    const { thread, creator, source, createdNs } = promise;
    if (!threadHas(trace, thread, 'all records') || isStillRunning(trace, thread) || !isOverdue(trace, thread, createdNs)) return [];
    const activity = hungActivityOf(trace, creator);
    const isFinal = trace.threads[thread].isFinished || activity === 'timedOut';
    const { ended } = runOf(trace, thread);
    const isStopped = ended !== null && isStop(ended);
    if (!(isFinal || isStopped) || timerOfPromise(trace, promise) >= 0 || isProvokedByTest(trace, thread, createdNs)) return [];
    // A later call got past the same callback, as after a newer search: the program went on without this one.
    const isReplaced = (lastRuns.get(`${thread} ${table.source[leaf]}`) ?? 0) > table.createdNs.at(leaf);
    // A single callback is often a listener, for something that need not happen.
    const mayBeListener = (source === 0 || !isFinal || factsAt(trace, source).event !== undefined) && sources.length < 2;
    const isSpare = isReplaced || (mayBeListener && progress[thread] > createdNs);
    const hasCause = (!isReplaced && skipBehind(trace, promise) !== undefined) || missedEventOf(trace, promise, '') !== undefined;
    return isSpare && !hasCause && activity === null ? [] : [{ ...found, isFinal }];
  });
});

function needsOf({ pendingPromises: { needs, needsEnd } }: Trace, row: PendingPromiseIndex): readonly PendingPromiseIndex[] {
  return Array.from({ length: needsEnd[row] - (needsEnd[row - 1] ?? 0) }, (_, at) => needs[(needsEnd[row - 1] ?? 0) + at]);
}

/** What a task awaits is judged with that task, and what has lost a race is not needed. */
export function coveredRows(trace: Trace): Set<PendingPromiseIndex> {
  const { awaits, count, hasLostRace } = trace.pendingPromises;
  const rows = new Set<PendingPromiseIndex>(awaits.promise);
  for (let row = 0; row < count; row++) if (hasLostRace[row] === 1) rows.add(row);
  for (const row of rows) for (const need of needsOf(trace, row)) rows.add(need);
  return rows;
}

/** Null if it leads to an async function, to a generator, or to a row in `seen`. Adds its rows to that. */
function follow(trace: Trace, leaf: PendingPromiseIndex, seen: Set<PendingPromiseIndex>): Omit<Chain, 'isFinal'> | null {
  const { owner, source } = trace.pendingPromises;
  const graph = waitGraphOf(trace);
  const sources: SourceIndex[] = [];
  for (let row = leaf; !seen.has(row) && owner[row] < 0;) {
    seen.add(row);
    const [need] = needsOf(trace, row);
    if (need === undefined && graph.size > 0 && graph.needs.of(graph.ofPromise(row)).some((node) => isGenerator(graph, node))) return null;
    if (need === undefined) return { promise: pendingPromiseAt(trace.pendingPromises, row)!, leaf, sources: sources.reverse() };
    const { builtin } = factsAt(trace, source[row]);
    if ((builtin === 'then' || builtin === 'finally') && isReaction(trace).has(row)) sources.push(source[row]);
    row = need;
  }
  return null;
}

const isReaction = oncePerTrace((trace): ReadonlySet<number> => new Set(trace.pendingPromises.reactions));

/** By thread and site: when the last callback was added that has run. */
function lastReactions({ tasks }: Trace): ReadonlyMap<string, number> {
  const last = new Map<string, number>();
  for (let task = 0; task < tasks.count; task++) {
    if (tasks.kind[task] !== taskCode.promise || tasks.source[task] === 0) continue;
    const key = `${tasks.thread[task]} ${tasks.source[task]}`;
    last.set(key, Math.max(last.get(key) ?? 0, tasks.createdNs.at(task)));
  }
  return last;
}

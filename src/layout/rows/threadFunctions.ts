// Sorts the lanes of each thread into user code and the rest, and chooses what the first screen shows of them.

import { launchersOf } from '../../analysis/launchers.ts';
import { familyKey } from '../../analysis/threadNames.ts';
import type { LaneIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { openWaitOf } from '../../model/trace/taskHistory.ts';
import { codeOf, taskKinds } from '../../model/vocabulary.ts';
import { fairLimit } from '../fairLimit.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { type Callers, hysteresis } from './callTree.ts';

export interface ThreadFunctions {
  readonly thread: ThreadIndex;
  readonly topLevel: LaneIndex | undefined;
  /** In the order of their first calls. */
  readonly functions: readonly LaneIndex[];
  readonly runtime: readonly LaneIndex[];
}

interface FirstScreen {
  /** The other threads share one row. */
  readonly listed: ReadonlySet<ThreadFunctions>;
  readonly expanded: ReadonlySet<ThreadFunctions>;
  /** For each thread. */
  readonly maxFunctions: number;
}

interface Ranked {
  readonly lane: LaneIndex;
  readonly score: number;
}

const root = codeOf(taskKinds, 'root');
const maxListedThreads = 6;
/** With more families, as in a test run, only the first thread is expanded. */
const maxExpandedThreads = 3;
const maxFunctionRows = 30;

export function functionsOfThread(
  { trace, children, groups, isUserLane }: TraceIndex,
  thread: ThreadIndex,
  hideIdle: boolean,
): ThreadFunctions {
  const firstTask = (lane: LaneIndex): number => groups.get(lane)!.tasks[0];
  const lanes = children[trace.threads[thread].lane].filter((lane) => groups.has(lane) && (!hideIdle || groups.get(lane)!.hasRun));
  const topLevel = lanes.find((lane) => trace.tasks.kind[firstTask(lane)] === root);
  const byIsRuntime = Map.groupBy(
    lanes.filter((lane) => lane !== topLevel),
    (lane) => isUserLane[lane] === 0,
  );
  return { thread, topLevel, functions: byIsRuntime.get(false) ?? [], runtime: byIsRuntime.get(true) ?? [] };
}

/** Prefers threads with user functions, and among them the first of each family, then those whose functions took longest. */
export function planFirstScreen(index: TraceIndex, threads: readonly ThreadFunctions[], earlier?: ReadonlySet<LaneIndex>): FirstScreen {
  const { trace } = index;
  const withFunctions = threads.filter(({ functions }) => functions.length > 0);
  const firsts = Array.from(Map.groupBy(withFunctions, ({ thread }) => familyKey(trace, thread)).values(), ([first]) => first);
  const launchers = launchersOf(trace);
  const others = threads.filter(({ thread }) => launchers.size < 2 || !launchers.has(thread));
  const ranked = [...new Set([...firsts, ...byTime(index, withFunctions, earlier), ...others])];
  const total = withFunctions.reduce((sum, { functions }) => sum + functions.length, 0);
  const fitsAll = total <= maxFunctionRows && withFunctions.length <= maxListedThreads;
  const expanded =
    total === 0 ? others.slice(0, 1) : fitsAll ? withFunctions : firsts.slice(0, firsts.length > maxExpandedThreads ? 1 : undefined);
  const sizes = expanded.map(({ functions }) => functions.length);
  return {
    listed: new Set(ranked.length > maxListedThreads + 1 ? ranked.slice(0, maxListedThreads) : ranked),
    expanded: new Set(expanded),
    maxFunctions: Math.min(maxFunctionRows, fairLimit(sizes, maxFunctionRows)),
  };
}

/** The longest first, if not all can be listed. The time of a thread is the longest that one of its functions ran and waited. */
function byTime(index: TraceIndex, threads: readonly ThreadFunctions[], earlier?: ReadonlySet<LaneIndex>): readonly ThreadFunctions[] {
  if (threads.length <= maxListedThreads) return threads;
  const { runningNs, longestWaitNs } = index.sliceTracks.timesByLane(index);
  const scoreOf = ({ thread, functions }: ThreadFunctions): number =>
    functions.reduce((longest: number, lane) => Math.max(longest, runningNs[lane] + longestWaitNs[lane]), 0) *
    (earlier?.has(index.trace.threads[thread].lane) ? hysteresis : 1);
  const scores = new Map(threads.map((own) => [own, scoreOf(own)]));
  return threads.toSorted((a, b) => scores.get(b)! - scores.get(a)!);
}

/** At most `limit` functions: those that ran or waited longest, and their callers. */
export function chooseFunctions(
  index: TraceIndex,
  functions: readonly LaneIndex[],
  callers: Callers,
  limit: number,
  earlier?: ReadonlySet<LaneIndex>,
): ReadonlySet<LaneIndex> {
  const { runningNs, longestWaitNs } = index.sliceTracks.timesByLane(index);
  const rankBy = (timeOf: (lane: LaneIndex) => number) =>
    highestScores(functions, limit, (lane) => timeOf(lane) * (earlier?.has(lane) ? hysteresis : 1));
  const running = rankBy((lane) => runningNs[lane]);
  const waiting = rankBy((lane) => Math.max(longestWaitNs[lane], openWaitTime(index, lane))).filter(({ score }) => score > 0);
  const chosen = new Set<LaneIndex>();
  for (const { lane } of running.flatMap((each, rank) => [each, waiting[rank] ?? each]))
    for (let at = lane; at >= 0 && !chosen.has(at) && chosen.size < limit; at = callers[at]) chosen.add(at);
  return chosen;
}

/** The first `limit` by score, then by lane. O(lanes × limit). */
function highestScores(lanes: readonly LaneIndex[], limit: number, scoreOf: (lane: LaneIndex) => number): readonly Ranked[] {
  const best: Ranked[] = [];
  for (const lane of lanes) {
    const score = scoreOf(lane);
    const rank = best.findLastIndex((other) => (other.score - score || lane - other.lane) > 0) + 1;
    if (rank < limit) best.splice(rank, 0, { lane, score });
    if (best.length > limit) best.pop();
  }
  return best;
}

/** For how long the last call of a function has been waiting at an `await`. */
function openWaitTime({ trace, groups }: TraceIndex, lane: LaneIndex): number {
  const task = groups.get(lane)!.tasks.at(-1)!;
  const wait = trace.tasks.lastSlice[task] < 0 ? -1 : openWaitOf(trace, task);
  return wait < 0 ? 0 : trace.header.durationNs - trace.waits.startNs.at(wait);
}

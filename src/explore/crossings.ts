// Predicts from two logs at which durations of a delay two steps change places, so that shrinking tries only durations between those.
//
// With a delay of 0 ms, a read completes at 1 ms. With 300 ms, a timer comes first, at 10 ms. The two cross at a delay of 9 ms, so
// one run just below that and one just above show whether their order decides. A wrong prediction only costs runs.

import type { ScheduleStep, ThreadSchedule } from '../model/schedule/schedule.ts';
import { stepTraits } from '../model/schedule/stepKinds.ts';
import { clockApis } from '../model/schedule/ticks.ts';
import { lineOf, namedSteps, swappedPairs } from './decidingPair.ts';

/** Shorter than the usual difference between two steps. */
export const resolutionMs = 0.001;
/** More than the error of a prediction, and less than the latency of a step. */
const marginMs = 0.02;
/** A bound that is this near to a crossing needs no further run. */
const nearMs = 0.1;
/** If the turns of a busy loop overtake one line, it doesn't matter which turn decides. The lower bound may be this share of the upper one. */
const shareInLoop = 0.8;

/** The delay with which `step` runs just after `other`. */
export function delayPast(step: ScheduleStep, other: ScheduleStep): number {
  return other.atMs - step.atMs + marginMs;
}

/** From a thread with two durations of a delay: the next one to try, `known` if the deciding pair is, or undefined without a prediction. */
export function predictDuration(low: ThreadSchedule, lowMs: number, high: ThreadSchedule, highMs: number): number | 'known' | undefined {
  const pairs = swappedPairs(namedSteps(high), namedSteps(low));
  const swaps = [...pairs].map(([first, second]) => ({ first, second, ms: lowMs + first.atMs - second.atMs }));
  const branch = findBranch(low, high, highMs - lowMs);
  // The others are consequences of these.
  const crossings = swaps.filter(({ second, ms }) => ms > lowMs - marginMs && ms < highMs + marginMs && !branch.has(second.id));
  if (crossings.length === 0) return undefined;
  const durations = crossings.map(({ ms }) => ms).sort((a, b) => a - b);
  const below = durations[0]! - lowMs > nearMs ? [durations[0]! - marginMs] : [];
  const above = highMs - durations.at(-1)! > nearMs ? [durations.at(-1)! + marginMs] : [];
  if (crossings[0] === swaps[0] && !readsClock(high)) {
    if (crossings.length === 1 && below.length + above.length === 0) return 'known';
    const lines = new Set(crossings.map(({ first, second }) => lineOf(high, first) + lineOf(low, second)));
    const turns = [...new Set(crossings.map(({ first }) => first))];
    if (lines.size === 1 && durations.at(-1)! > shareInLoop * highMs && isCountedLoop(turns, low)) {
      if (isBusy(turns) && lowMs >= shareInLoop * highMs) return 'known';
      if (isBusy(turns) && lowMs === 0) return shareInLoop * highMs;
      // Most often, the end of the loop decides.
      if (lowMs === 0 && above.length === 0) return durations.at(-1)! - marginMs;
    }
  }
  const between = durations.slice(1).map((ms, index) => (ms + durations[index]!) / 2);
  const useful = [...below, ...between, ...above].filter((ms) => ms > lowMs + resolutionMs && ms < highMs - resolutionMs);
  return useful[(useful.length - 1) >> 1];
}

/** Such code can depend on a duration itself, which only a complete bisection tells from an order that changes at about the same time. */
export function readsClock({ sites }: ThreadSchedule): boolean {
  const apis: readonly string[] = Object.values(clockApis);
  return Object.values(sites).some(({ api, call, userCode }) => apis.includes(api) && call !== null && call.file === userCode?.file);
}

/** The file operations that only `low` has, although the delay has not moved their cause. For example, `rm` has found one more file. */
function findBranch(low: ThreadSchedule, high: ThreadSchedule, shiftMs: number): ReadonlySet<string> {
  const times = new Map(high.steps.map(({ lineage, atMs }) => [lineage, atMs]));
  const [unmoved, branch] = [new Set<string>(), new Set<string>()];
  for (const { id, lineage, kind, atMs, cause = '' } of low.steps) {
    const otherMs = times.get(lineage);
    if (otherMs !== undefined && otherMs - atMs < shiftMs / 2) unmoved.add(id);
    const startsBranch = kind === 'effect' && unmoved.has(cause) && !(id in high.delays);
    if (otherMs === undefined && (startsBranch || branch.has(cause))) branch.add(id);
  }
  return branch;
}

/** Unlike a heartbeat, which only accompanies a wait, such a loop has the same turns in the run with the shorter delay. */
function isCountedLoop(turns: readonly ScheduleStep[], other: ThreadSchedule): boolean {
  const lineages = new Set(other.steps.map(({ lineage }) => lineage));
  return turns.length > 1 && turns.every(({ kind, lineage }) => stepTraits[kind].delay === 'pause' && lineages.has(lineage));
}

/** If a loop never sleeps, no further run could show that the outcome changes between two of its turns. */
function isBusy(turns: readonly ScheduleStep[]): boolean {
  const times = turns.map(({ atMs }) => atMs).sort((a, b) => a - b);
  return times.slice(1).every((atMs, index) => atMs - times[index]! <= nearMs);
}

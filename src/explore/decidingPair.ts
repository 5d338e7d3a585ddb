// Finds the two steps whose order decides between passing and failing.

import { isBackground, type ScheduleStep, siteOf, type ThreadSchedule } from '../model/schedule/schedule.ts';
import type { Run } from './run.ts';

export interface DecidingPair {
  /** Comes first in the failing run. */
  readonly first: ScheduleStep;
  /** Comes first in the passing run. The failing run may have ended before it. */
  readonly second: ScheduleStep;
  readonly failing: ThreadSchedule;
  readonly passing: ThreadSchedule;
}

const maxCandidates = 100_000;

/**
 * Returns the earliest pair that the two runs have in different orders, and whose order agrees with the outcome of all `samples`. Other
 * processes can swap more pairs by chance. Null if there is none.
 */
export function findDecidingPair(failingRun: Run, passingRun: Run, samples: readonly Run[]): DecidingPair | null {
  // Of the other background steps, only the timeout of a test can be the reason.
  const includesTimeouts = /timed? ?out/i.test(failingRun.failure!.error);
  const threads = failingRun.schedule.threads.toSorted((a, b) => Object.keys(b.delays).length - Object.keys(a.delays).length);
  for (const failing of threads) {
    const threadOf = (run: Run): ThreadSchedule | undefined => run.schedule.threads.find(({ name }) => name === failing.name);
    const passing = threadOf(passingRun);
    if (passing === undefined) continue;
    const orders = samples.map((run) => ({ hasFailed: run.failure !== null, positions: positionsOf(threadOf(run)?.steps ?? []) }));
    for (const [first, second] of swappedPairs(namedSteps(failing, includesTimeouts), namedSteps(passing, includesTimeouts))) {
      if (orders.every(({ hasFailed, positions }) => isBefore(positions, first.lineage, second.lineage) !== !hasFailed))
        return { first, second, failing, passing };
    }
  }
  return null;
}

/** The steps that a report can name: the user's, and those that a test runner takes for a line of the user. */
export function namedSteps(thread: ThreadSchedule, includesTimeouts = false): readonly ScheduleStep[] {
  const isOfUser = (step: ScheduleStep): boolean => !isBackground(thread, step) || Boolean(siteOf(thread, step.id)?.userCode);
  return thread.steps.filter((step) => isOfUser(step) || (includesTimeouts && step.kind === 'timer'));
}

/** Equal for the steps of all operations that one line has started. */
export function lineOf(thread: ThreadSchedule, { id }: ScheduleStep): string {
  const place = siteOf(thread, id)?.userCode ?? siteOf(thread, id)?.call;
  return `${place?.file}:${place?.line}`;
}

export function positionsOf(steps: readonly ScheduleStep[]): ReadonlyMap<string, number> {
  return new Map(steps.map(({ lineage }, index) => [lineage, index]));
}

/** A step that never ran counts as the later one. Undefined if neither ran. */
export function isBefore(positions: ReadonlyMap<string, number>, a: string, b: string): boolean | undefined {
  const [first, second] = [a, b].map((lineage) => positions.get(lineage) ?? Number.POSITIVE_INFINITY);
  return first === second ? undefined : first! < second!;
}

/** Pairs of a step that has only run in `a` so far, and one that has only run in `b`. */
export function* swappedPairs(
  a: readonly ScheduleStep[],
  b: readonly ScheduleStep[],
): Generator<readonly [ScheduleStep, ScheduleStep], void> {
  const onlyInA = new Map<string, ScheduleStep>();
  const onlyInB = new Map<string, ScheduleStep>();
  let count = 0;
  for (let index = 0; index < Math.max(a.length, b.length) && count < maxCandidates; index++) {
    const [ofA, ofB] = [a[index], b[index]];
    if (ofA?.lineage === ofB?.lineage) continue;
    if (ofA !== undefined && !onlyInB.delete(ofA.lineage)) onlyInA.set(ofA.lineage, ofA);
    if (ofB !== undefined && !onlyInA.delete(ofB.lineage)) onlyInB.set(ofB.lineage, ofB);
    count += onlyInA.size > 0 && onlyInB.size > 0 ? onlyInA.size + onlyInB.size : 0;
    if (ofA !== undefined && onlyInA.has(ofA.lineage)) for (const other of onlyInB.values()) yield [ofA, other];
    if (ofB !== undefined && onlyInB.has(ofB.lineage)) for (const other of onlyInA.values()) if (other !== ofA) yield [other, ofB];
  }
}

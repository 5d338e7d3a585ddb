// Tells a chunk whose size decides between passing and failing from chunks that differ by chance.

import { type ScheduleStep, type ThreadSchedule, userSteps } from '../model/schedule/schedule.ts';
import { positionsOf, swappedPairs } from './decidingPair.ts';
import type { Run } from './run.ts';

/**
 * Returns the first step that differs between the runs, if the same bytes have only arrived in other chunks, and its size agrees with the
 * outcome of all `samples`. Null if other steps have changed their order too, because that order may decide instead.
 */
export function findJoinedChunk(
  failingRun: Run,
  passingRun: Run,
  samples: readonly Run[],
): { readonly thread: ThreadSchedule; readonly step: ScheduleStep } | null {
  const { threads } = failingRun.schedule;
  if (threads.some((thread) => haveOtherOrder(userSteps(thread), stepsIn(passingRun, thread)))) return null;

  for (const thread of threads) {
    const own = userSteps(thread);
    const usual = stepsIn(passingRun, thread);
    const at = own.findIndex((step, index) => step.lineage !== usual[index]?.lineage || lengthOf(step) !== lengthOf(usual[index]));
    const step = own[at];
    if (step === undefined || step.lineage !== usual[at]?.lineage || !isRechunked(own.slice(at), usual.slice(at))) continue;

    const lengthIn = (run: Run): number => lengthOf(stepsIn(run, thread).find(({ lineage }) => lineage === step.lineage));
    if (samples.every((run) => (lengthIn(run) === lengthIn(passingRun)) === (run.failure === null))) return { thread, step };
  }
  return null;
}

/** The largest group of runs in which the same chunks have the same lengths, in the order of `runs`. */
export function withUsualChunks(runs: readonly Run[]): readonly Run[] {
  const lengths = runs.map(({ schedule }) => {
    const chunks = schedule.threads.flatMap((thread) =>
      userSteps(thread).map((step) => [`${thread.name} ${step.lineage}`, lengthOf(step)] as const),
    );
    return new Map(chunks.filter(([, length]) => length > 0));
  });
  const groups = lengths.map((own) =>
    runs.filter((_, at) => [...own].every(([key, length]) => (lengths[at]!.get(key) ?? length) === length)),
  );
  return groups.reduce((largest, group) => (group.length > largest.length ? group : largest), []);
}

function stepsIn({ schedule }: Run, thread: ThreadSchedule): readonly ScheduleStep[] {
  return schedule.threads.filter(({ name }) => name === thread.name).flatMap(userSteps);
}

function lengthOf(step: ScheduleStep | undefined): number {
  return step?.data?.[0] ?? 0;
}

const operationOf = ({ id }: ScheduleStep): string => id.split('#')[0]!;

/** Only steps of both runs count. Data does not, because its steps are numbered anew after a joined chunk. */
function haveOtherOrder(a: readonly ScheduleStep[], b: readonly ScheduleStep[]): boolean {
  const sharedWith = (own: readonly ScheduleStep[], other: readonly ScheduleStep[]): readonly ScheduleStep[] => {
    const positions = positionsOf(other);
    return own.filter(({ kind, lineage }) => kind !== 'data' && positions.has(lineage));
  };
  return !swappedPairs(sharedWith(a, b), sharedWith(b, a)).next().done;
}

/** Both lists start with the chunk. The shorter one must be continued up to the length of the longer one, unless its run has failed at it. */
function isRechunked(failing: readonly ScheduleStep[], passing: readonly ScheduleStep[]): boolean {
  const isSplitInFailing = lengthOf(failing[0]) < lengthOf(passing[0]);
  const [split, [joined]] = isSplitInFailing ? [failing, passing] : [passing, failing];
  const parts = split.filter((step) => operationOf(step) === operationOf(split[0]!));
  if (lengthOf(parts[0]) === 0) return false;

  const hasEndedAtIt = isSplitInFailing && split.length === 1;
  return hasEndedAtIt || parts.reduce((sum, step) => sum + lengthOf(step), 0) >= lengthOf(joined);
}

// The loops that have waited for another call to change their condition, as the tracer has recorded them.
//
//     work    [w1]················[w2: done = true]
//     loop    [l1]····[l2]····[l3]·········[l4]
//
// l2 and l3 are **idle rounds**: a faster `work` would have had fewer of them. So l4 depends on w2 and on l1, but not on l3.

import { callbackCodes, taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { SliceIndex, SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { outcomes } from '../../model/vocabulary.ts';
import { blockOf, type Point, pointOfTask, pointOfThread } from '../blocks/blocks.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface LoopEnd {
  /** The call that has the loop, the interval, or the last of the timers that have restarted each other. */
  readonly task: TaskIndex;
  /** In which the loop has ended, or has gone on after its work. */
  readonly block: SliceIndex;
  /** The ends of the blocks that have changed the condition, the latest first. */
  readonly changes: readonly Point[];
  /** The start of the idle rounds. Null if the loop was at work when the change came. */
  readonly idleSince: Point | null;
}

export interface UnknownLoopEnd {
  readonly source: SourceIndex;
  readonly startNs: Nanoseconds;
  readonly endNs: Nanoseconds;
}

/** Between two timers that restart each other, there can be async functions and reactions. */
const maxTasksBetweenTicks = 4;
const repeatingCodes: ReadonlySet<number> = new Set([taskCode.timer, taskCode.immediate]);

export const loopEndsOf: (trace: Trace) => readonly LoopEnd[] = oncePerTrace((trace) => {
  const facts = observationsOf(trace, 'conditionChanged').filter((fact) => endsLoop(trace, fact));
  const keyOf = (fact: Observation<'conditionChanged'>): string =>
    `${fact.task} ${fact.source} ${fact.idleSinceNs} ${pointOfTask(trace, fact.task, fact.timeNs)?.block}`;
  return [...Map.groupBy(facts, keyOf).values()].flatMap((own) => {
    const { task, timeNs, idleSinceNs } = own[0];
    const block = pointOfTask(trace, task, timeNs)?.block ?? -1;
    const points = own.flatMap(({ changedNs }) => pointOfThread(trace, trace.tasks.thread[task], changedNs) ?? []);
    const changes = points.filter((point) => point.block < block).sort((a, b) => b.atNs - a.atNs);
    if (changes.length === 0) return [];
    return { task, block, changes, idleSince: idleSinceNs === 0 ? null : startOfRounds(trace, task, idleSinceNs) };
  });
});

/** By the block in which the loop has ended. */
export const unknownLoopEndsOf: (trace: Trace) => ReadonlyMap<SliceIndex, UnknownLoopEnd> = oncePerTrace((trace) => {
  const found = new Map<SliceIndex, UnknownLoopEnd>();
  for (const fact of observationsOf(trace, 'loopEndUnknown')) {
    const { task, source, timeNs, startNs } = fact;
    const block = endsLoop(trace, fact) ? pointOfTask(trace, task, timeNs)?.block : undefined;
    if (block !== undefined) found.set(block, { source, startNs: startOfRounds(trace, task, startNs)?.atNs ?? startNs, endNs: timeNs });
  }
  return found;
});

/** A timer has its records at the start of each tick. */
function endsLoop(trace: Trace, { task, timeNs }: Observation): boolean {
  const { tasks, slices } = trace;
  if (tasks.kind[task] === taskCode.interval) return hasStoppedItself(trace, task) && slices.startNs.at(tasks.lastSlice[task]) <= timeNs;
  return !repeatingCodes.has(tasks.kind[task]) || !restartedTimers(trace).has(task);
}

function startOfRounds(trace: Trace, task: TaskIndex, sinceNs: Nanoseconds): Point | null {
  const { tasks } = trace;
  if (!repeatingCodes.has(tasks.kind[task])) return pointOfTask(trace, task, sinceNs);
  const first = earlierTicksOf(trace, task).at(-1) ?? task;
  return pointOfThread(trace, tasks.thread[first], tasks.createdNs.at(first));
}

export function hasStoppedItself({ tasks, slices }: Trace, interval: TaskIndex): boolean {
  const last = tasks.lastSlice[interval];
  return last >= 0 && outcomes[tasks.outcome[interval]] === 'cancelled' && tasks.settledNs.at(interval) <= slices.endNs.at(last);
}

/** The timer from the same line whose callback has started this one; −1 if there is none. */
export function previousTickOf({ tasks }: Trace, timer: TaskIndex): TaskIndex {
  if (!repeatingCodes.has(tasks.kind[timer])) return -1;
  let at = tasks.parent[timer];
  for (let skipped = 0; at >= 0 && skipped < maxTasksBetweenTicks && !callbackCodes.has(tasks.kind[at]); skipped++) at = tasks.parent[at];
  return at >= 0 && tasks.lane[at] === tasks.lane[timer] && tasks.source[at] === tasks.source[timer] ? at : -1;
}

/** The latest first. */
function earlierTicksOf(trace: Trace, timer: TaskIndex): readonly TaskIndex[] {
  const ticks: TaskIndex[] = [];
  for (let tick = previousTickOf(trace, timer); tick >= 0; tick = previousTickOf(trace, tick)) ticks.push(tick);
  return ticks;
}

const restartedTimers = oncePerTrace((trace) => {
  const found = new Set<TaskIndex>();
  for (let task = 0; task < trace.tasks.count; task++) found.add(previousTickOf(trace, task));
  return found;
});

/** By task, in order of time. */
const idleLoopsByTask = oncePerTrace((trace) =>
  Map.groupBy(
    loopEndsOf(trace).filter(({ idleSince }) => idleSince !== null),
    ({ task }) => task,
  ),
);

function isIdleAt(trace: Trace, task: TaskIndex, atNs: Nanoseconds): boolean {
  const loops = idleLoopsByTask(trace).get(task);
  const loop = loops?.[countBefore(loops.length, (at) => loops[at].idleSince!.atNs < atNs) - 1];
  return loop !== undefined && atNs < loop.changes[0].atNs;
}

/** By task: 1 if an idle round has started it. O(tasks), if the trace has such rounds. */
export const idleTasksOf: (trace: Trace) => Uint8Array = oncePerTrace((trace) => {
  const { count, parent, createdNs, kind } = trace.tasks;
  const loops = idleLoopsByTask(trace);
  const isIdle = new Uint8Array(loops.size === 0 ? 0 : count);
  for (const task of loops.keys()) for (const tick of earlierTicksOf(trace, task)) isIdle[tick] = 1;
  for (let task = 0; task < isIdle.length; task++) {
    // The program goes on in the last tick.
    if (loops.has(task) && repeatingCodes.has(kind[task])) continue;
    if (isIdle[parent[task]] || isIdleAt(trace, parent[task], createdNs.at(task))) isIdle[task] = 1;
  }
  return isIdle;
});

export function isInIdleRound(trace: Trace, slice: SliceIndex): boolean {
  const block = blockOf(trace, slice);
  const task = trace.slices.task[block];
  return idleTasksOf(trace)[task] === 1 || isIdleAt(trace, task, trace.slices.startNs.at(block));
}

// The whole graph of waits of a run, in the form that a simulation needs.

import type { SliceIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { eventKinds, outcomes, taskKinds } from '../../model/vocabulary.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { blockOf, blocksOf, type Point, threadOfSlice } from './blocks.ts';
import { lastPointOfRun } from './criticalPath.ts';
import { dependenciesOf } from './dependencies.ts';

/** The lists are indexed by block. */
export interface BlockGraph {
  readonly dependencies: readonly (readonly Point[])[];
  readonly dependents: readonly (readonly SliceIndex[] | undefined)[];
  /** From this time until its start, the block waited for something outside of the graph, such as a timer or the network. */
  readonly delayedFromNs: Float64Array;
  /** The run ends when it has passed all of these. */
  readonly ends: readonly Point[];
}

/** O(slices × log slices). */
export const blockGraphOf: (trace: Trace) => BlockGraph = oncePerTrace((trace) => {
  const { slices, events } = trace;
  const required = requiredWork(trace);
  const dependencies = new Array<readonly Point[]>(slices.count);
  const dependents = new Array<SliceIndex[] | undefined>(slices.count);
  const delayedFromNs = new Float64Array(slices.count);
  for (const own of blocksOf(trace)) {
    let idleFromNs: Nanoseconds = 0;
    for (const block of own) {
      const direct = dependenciesOf(trace, block);
      const joins = direct.filter(({ event }) => eventKinds[events.kind[event]] === 'join');
      const joined = joins.flatMap(({ event }) => required[threadOfEvent(trace, events.cause[event])].splice(0));
      dependencies[block] = [...direct, ...joined.filter(({ atNs }) => atNs < slices.startNs.at(block))];
      for (const { block: earlier } of dependencies[block]) {
        dependents[earlier] ??= [];
        dependents[earlier].push(block);
      }
      // The simulation finds out itself how long a block waits for its thread.
      if (direct.length > 0) delayedFromNs[block] = Math.max(direct[0].atNs, direct[0].what === 'waited' ? 0 : idleFromNs);
      idleFromNs = slices.endNs.at(block);
    }
  }
  const last = lastPointOfRun(trace);
  return { dependencies, dependents, delayedFromNs, ends: last === null ? [] : [last, ...required[threadOfSlice(trace, last.block)]] };
});

/** By thread: the ends of the user's tasks, which kept it running even if nothing awaited them. None if it was ended by force. */
function requiredWork(trace: Trace): Point[][] {
  const { tasks, slices, threads } = trace;
  const isBackground = findBackground(trace);
  const required = threads.map((): Point[] => []);
  for (let task = 0; task < tasks.count; task++) {
    const slice = tasks.lastSlice[task];
    if (slice >= 0 && isUserTask(trace, task) && !isBackground[task] && threads[tasks.thread[task]].isFinished)
      required[tasks.thread[task]].push({ block: blockOf(trace, slice), atNs: slices.endNs.at(slice) });
  }
  return required;
}

/** By task: 1 if it repeats for as long as the program runs, or was started by such a task. A shorter run would have less of it. */
function findBackground({ tasks }: Trace): Uint8Array {
  const isBackground = new Uint8Array(tasks.count);
  for (let task = tasks.count - 1; task >= 0; task--) {
    const [kind, outcome, parent] = [taskKinds[tasks.kind[task]], outcomes[tasks.outcome[task]], tasks.parent[task]];
    const isCutOff = outcome === 'pending' || outcome === 'cancelled';
    if (kind === 'interval' || (isCutOff && (kind === 'timer' || kind === 'async function'))) isBackground[task] = 1;
    // A timer that starts itself again.
    if (isBackground[task] && kind === 'timer' && tasks.lane[parent] === tasks.lane[task]) isBackground[parent] = 1;
  }
  for (let task = 0; task < tasks.count; task++) if (isBackground[tasks.parent[task]]) isBackground[task] = 1;
  return isBackground;
}

// Predicts how much earlier a run would end if some of its waits, or a function, took half as long, by simulating its graph of waits.
//
// Halving a wait of the critical path need not save that half, because another branch can become the longest:
//
//     recorded     a ···· 800 ms ····┐            a halved     a ·· 400 ms ··  ┐
//                  b ··· 700 ms ···  ├─ end                    b ··· 700 ms ···├─ end, 100 ms earlier

import { taskCode } from '../../model/codes.ts';
import { PriorityQueue } from '../../model/columns/priorityQueue.ts';
import type { SliceIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { runOf, runsOf } from '../../model/trace/runs.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { eventKinds, outcomes, spanKinds, taskKinds } from '../../model/vocabulary.ts';
import { endingCallBefore } from '../blocks/arrivals.ts';
import { blockOf, blocksOf, type Point, pointOfTask, threadOfSlice } from '../blocks/blocks.ts';
import { unpolledFrom } from '../blocks/busyTurns.ts';
import { traceHas } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { mayBeInContact, partWithContacts } from '../runContacts.ts';
import { type CodeAtLine, timeUntil } from './codeAtLine.ts';
import { lastPointOfRun, threadOfLastRun } from './criticalPath.ts';
import { dependenciesOf, isOfLoop } from './dependencies.ts';
import type { Dependency } from './directDependencies.ts';
import { idleTasksOf, loopEndsOf } from './loopEnds.ts';
import { periodicTasks } from './periodicWork.ts';
import { previousTurnsOf } from './streamTurns.ts';
import { waiterOf } from './waiters.ts';

/** By block: from which recorded time on the delay before it, and its code, take half as long. */
interface Speedup {
  readonly delays: Map<SliceIndex, Nanoseconds>;
  readonly code: Map<SliceIndex, Nanoseconds>;
  /** A function that takes half as long in all of its calls. */
  readonly ofFunction?: CodeAtLine;
}

/** For predictions that the user has not asked for, and that must not delay anything. */
const maxQuickSlices = 30_000;

/** `isTurn`: the block starts a call of a stream's method, which waits for the previous call. Its own delay does not follow that one. */
type Edge = Point & Pick<Dependency, 'loop'> & { readonly isTurn?: true };

/** The lists are indexed by block. */
interface BlockGraph {
  readonly dependencies: readonly (readonly Edge[])[];
  readonly dependents: readonly (readonly SliceIndex[] | undefined)[];
  /** Between these times, the block waited for something outside of the graph, such as a timer or the network. */
  readonly delayedFromNs: Float64Array;
  readonly delayedToNs: Float64Array;
  /** By thread: what it has to finish, apart from what a join already waits for. */
  readonly required: readonly (readonly Point[])[];
}

/** Whether the run has exited, and the trace has all of its dependencies and undisturbed times. `of`: a thread of the run. */
export function canPredict(trace: Trace, of: ThreadIndex = threadOfLastRun(trace)): boolean {
  const { spans } = trace;
  for (let span = 0; span < spans.count; span++)
    if (['paused', 'stopped'].includes(spanKinds[spans.kind[span]]) && mayBeInContact(trace, spans.thread[span], of)) return false;
  // A shell can exit although its program was killed, as by `timeout`. Shorter waits would not have ended that one earlier.
  const last = lastPointOfRun(trace, of);
  if (last !== null && trace.threads[threadOfSlice(trace, last.block)].exitCode === null) return false;
  const part = partWithContacts(trace, [of]);
  const isWhole = runsOf(part).every(({ header }) => header.excerpt === null && header.imported === undefined);
  return typeof runOf(trace, of).ended?.code === 'number' && isWhole && traceHas(part, 'all records');
}

export function canPredictQuickly(trace: Trace, of?: ThreadIndex): boolean {
  return trace.slices.count <= maxQuickSlices && canPredict(trace, of);
}

/**
 * Requires {@link canPredict}. Assumes that the program would do the same work on the same threads. O(slices × log slices).
 * Null if the user's code would end much earlier, but a callback of Node.js or a library would not: no record says whether that one follows
 * from the waits, as the closing of a pipe does.
 */
export function savingIfHalved(trace: Trace, halvable: readonly WaitIndex[] | CodeAtLine, of?: ThreadIndex): Nanoseconds | null {
  const last = lastPointOfRun(trace, of);
  if (last === null) return 0;
  const required = blockGraphOf(trace).required[threadOfSlice(trace, last.block)];
  const speedup = 'byBlock' in halvable ? { ...speedupOf(trace, []), ofFunction: halvable } : speedupOf(trace, halvable);
  const halved = simulate(trace, speedup);
  // Comparing two simulations cancels most of what the model gets wrong about the order of blocks.
  const savingAt = (ends: readonly Point[]): Nanoseconds => Math.max(0, unchanged(trace)(ends) - halved(ends)) || 0;
  const savedNs = savingAt([last, ...required]);
  const [task, ownNs] = [trace.slices.task[last.block], savingAt(required)];
  // A timer ends when it is due, whatever else happens.
  const isOutside = taskKinds[trace.tasks.kind[task]] !== 'timer' && !isUserTask(trace, task);
  const endedTogether = unchanged(trace)([last]) - unchanged(trace)(required) < ownNs / 2;
  return isOutside && endedTogether && savedNs < ownNs / 2 ? null : savedNs;
}

/** The waits at a line that have ended, including those for the result of a `then` there. O(waits). */
export function waitsAtLine(trace: Trace, { file, line }: Omit<SourceLocation, 'column'>): readonly WaitIndex[] {
  const { waits, tasks, sources, strings } = trace;
  const found: WaitIndex[] = [];
  for (let wait = 0; wait < waits.count; wait++) {
    const source = tasks.kind[waits.task[wait]] === taskCode.promise ? waiterOf(trace, wait).source : waits.source[wait];
    const isAtLine = sources.line[source] === line || sources.line[source] + (sources.facts[source]?.linesBelow ?? 0) === line;
    if (isAtLine && strings[sources.file[source]] === file && !Number.isNaN(waits.endNs.at(wait))) found.push(wait);
  }
  return found;
}

const unchanged = oncePerTrace((trace) => simulate(trace, speedupOf(trace, [])));

/** A wait is half as long if everything that it depends on is twice as fast while it lasts. */
function speedupOf(trace: Trace, halved: readonly WaitIndex[]): Speedup {
  const { waits, slices } = trace;
  const { dependencies } = blockGraphOf(trace);
  const speedup: Speedup = { delays: new Map(), code: new Map() };
  for (const wait of halved.toSorted((a, b) => waits.startNs.at(a) - waits.startNs.at(b))) {
    const sinceNs = waits.startNs.at(wait);
    const resumed = pointOfTask(trace, waits.task[wait], waits.endNs.at(wait));
    // A timer that was cancelled has blocked nothing.
    const isCancelled = !(slices.startNs.at(trace.tasks.lastSlice[waits.task[wait]]) > sinceNs) && waits.wokenBy[wait] < 0;
    const pending = resumed === null || isCancelled ? [] : [resumed.block];
    for (const block of pending) {
      if (speedup.delays.has(block)) continue;
      speedup.delays.set(block, sinceNs);
      for (const earlier of dependencies[block]) {
        if (earlier.atNs <= sinceNs || earlier.isTurn) continue;
        // A loop that sleeps less does not get its change earlier.
        if (earlier.loop !== undefined && isOfLoop(trace, earlier.loop, waits.task[wait])) continue;
        if (!speedup.code.has(earlier.block)) speedup.code.set(earlier.block, sinceNs);
        pending.push(earlier.block);
      }
    }
  }
  return speedup;
}

/** Each thread runs its blocks one at a time, in the order in which they become ready. The result says when all points have passed; NaN if there is a cycle. */
function simulate(trace: Trace, { delays, code, ofFunction }: Speedup): (points: readonly Point[]) => Nanoseconds {
  const { slices, threads } = trace;
  const { dependencies, dependents, delayedFromNs, delayedToNs } = blockGraphOf(trace);
  const readyNs = new Float64Array(slices.count);
  const startNs = new Float64Array(slices.count).fill(Number.NaN);
  const fulfilled = new Uint32Array(slices.count);
  const idleFromNs = new Float64Array(threads.length);
  const queue = new PriorityQueue<number>((a, b) => (readyNs[a] - readyNs[b] || a - b) < 0);
  const timeOf = ({ block, atNs }: Point): Nanoseconds =>
    startNs[block] + lengthOf(slices.startNs.at(block), atNs, code.get(block)) - timeUntil(ofFunction?.byBlock.get(block), atNs) / 2;
  const latestOf = (points: readonly Point[]): Nanoseconds => points.reduce((latest, point) => Math.max(latest, timeOf(point)), 0);
  const release = (block: SliceIndex): void => {
    const all = dependencies[block];
    const causes = all.at(-1)?.isTurn ? all.filter(({ isTurn }) => !isTurn) : all;
    const delayedNs = latestOf(causes) + lengthOf(delayedFromNs[block], delayedToNs[block], delays.get(block));
    readyNs[block] = causes === all ? delayedNs : Math.max(delayedNs, latestOf(all));
    queue.add(block);
  };
  for (const own of blocksOf(trace)) for (const block of own) if (dependencies[block].length === 0) release(block);
  for (let block = queue.take(); block !== undefined; block = queue.take()) {
    const thread = threadOfSlice(trace, block);
    startNs[block] = Math.max(readyNs[block], idleFromNs[thread]);
    idleFromNs[thread] = timeOf({ block, atNs: slices.endNs.at(block) });
    for (const later of dependents[block] ?? []) if (++fulfilled[later] === dependencies[later].length) release(later);
  }
  return latestOf;
}

function lengthOf(fromNs: Nanoseconds, toNs: Nanoseconds, halvedFromNs = toNs): Nanoseconds {
  return toNs - fromNs - Math.max(0, toNs - Math.max(fromNs, halvedFromNs)) / 2;
}

/** The whole graph of waits of a run, in the form that a simulation needs. O(slices × log slices). */
const blockGraphOf: (trace: Trace) => BlockGraph = oncePerTrace((trace) => {
  const { slices, events } = trace;
  const required = requiredWork(trace);
  const previousTurns = previousTurnsOf(trace);
  const dependencies = new Array<readonly Edge[]>(slices.count);
  const dependents = new Array<SliceIndex[] | undefined>(slices.count);
  const [delayedFromNs, delayedToNs] = [new Float64Array(slices.count), new Float64Array(slices.count)];
  for (const own of blocksOf(trace)) {
    let idleFromNs: Nanoseconds = 0;
    for (const block of own) {
      const direct = dependenciesOf(trace, block);
      const joins = direct.filter(({ event }) => eventKinds[events.kind[event]] === 'join' && endingCallBefore(trace, event) === null);
      const joined = joins.flatMap(({ event }) => required[threadOfEvent(trace, events.cause[event])].splice(0));
      const turns = (previousTurns.get(block) ?? []).map((point): Edge => ({ ...point, isTurn: true }));
      dependencies[block] = [...direct, ...joined.filter(({ atNs }) => atNs < slices.startNs.at(block)), ...turns];
      for (const { block: earlier } of dependencies[block]) {
        dependents[earlier] ??= [];
        dependents[earlier].push(block);
      }
      // The simulation finds out itself how long a block waits for its thread.
      if (direct.length > 0) delayedFromNs[block] = Math.max(direct[0].atNs, direct[0].what === 'waited' ? 0 : idleFromNs);
      const busyNs = direct[0]?.what === 'waited' ? unpolledFrom(trace, block) : undefined;
      delayedToNs[block] = Math.max(delayedFromNs[block], Math.min(busyNs ?? Infinity, slices.startNs.at(block)));
      idleFromNs = slices.endNs.at(block);
    }
  }
  return { dependencies, dependents, delayedFromNs, delayedToNs, required };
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
function findBackground(trace: Trace): Uint8Array {
  const { tasks } = trace;
  const [isPeriodic, isIdle] = [periodicTasks(trace), idleTasksOf(trace)];
  const isBackground = new Uint8Array(tasks.count);
  for (let task = 0; task < tasks.count; task++) {
    const [kind, outcome] = [taskKinds[tasks.kind[task]], outcomes[tasks.outcome[task]]];
    const isCutOff = (outcome === 'pending' || outcome === 'cancelled') && (kind === 'timer' || kind === 'async function');
    // Without a record, an interval that has stopped itself may still have waited for a flag.
    const mayPoll = kind === 'interval' && !endedLoops(trace).has(task);
    if (isPeriodic[task] || isCutOff || mayPoll || isBackground[tasks.parent[task]]) isBackground[task] = 1;
  }
  return isBackground.map((value, task) => value || isIdle[task]);
}

const endedLoops = oncePerTrace((trace) => new Set(loopEndsOf(trace).map(({ task }) => task)));

// Counters that are computed from tasks instead of being sampled: use of the libuv thread pool and event-loop delay.

import { isPoolWork } from '../../model/kinds/resourceKinds.ts';
import { resourceOf, slicesOf } from '../../model/trace/taskHistory.ts';
import { type CounterKind, taskCodesOf } from '../../model/vocabulary.ts';
import type { RowTables } from '../rows/viewTables.ts';
import type { AssignedSeries } from './processCounters.ts';

/** The tasks of a run, as needed for these counters. `thread` is the index of a thread. */
export interface Activity {
  readonly durationNs: number;
  /** Visits the requests to the libuv thread pool. `endNs`: start of the callback; NaN while the request is pending. */
  eachRequest(visit: (thread: number, createdNs: number, endNs: number) => void): void;
  /** Visits the waits of tasks that Node.js calls back. Times are NaN if they are unknown. */
  eachWait(visit: (thread: number, readyNs: number, endNs: number) => void): void;
}

/** Maximum number of steps in a series. If there are more, the run is divided into this number of intervals, with one step each. */
const maxSteps = 50_000;
/** Minimum length of a sample of the event-loop delay. */
const delayStepNs = 10e6;

/** Kinds of tasks that the event loop calls back, as codes in `taskKinds`. */
export const callbackKinds: ReadonlySet<number> = taskCodesOf('callback');

/** Reads the activity from the tables of a trace. */
export function activityOf(tables: RowTables, durationNs: number): Activity {
  const { tasks, slices, waits } = tables;
  return {
    durationNs,
    eachRequest(visit) {
      for (let task = 0; task < tasks.count; task++) {
        if (!isPoolWork(resourceOf(tables, task))) continue;
        const first = slicesOf(tables, task)[0];
        // Without a callback, it may have been synchronous, like that of `pbkdf2Sync`.
        if (first === undefined && resourceOf(tables, task) === 'crypto request') continue;
        const end = first === undefined ? tasks.settledNs.at(task) : slices.startNs.at(first);
        visit(tasks.thread[task], tasks.createdNs.at(task), end);
      }
    },
    eachWait(visit) {
      for (let wait = 0; wait < waits.count; wait++) {
        const task = waits.task[wait];
        if (callbackKinds.has(tasks.kind[task])) visit(tasks.thread[task], waits.readyNs.at(wait), waits.endNs.at(wait));
      }
    },
  };
}

/**
 * Returns by process the number of running and of queued requests to its libuv thread pool. O(requests log requests).
 * @param processOf - by thread: the index of its process
 * @param sizes - by process: the number of threads in its pool
 */
export function poolSeries(
  { durationNs, eachRequest }: Activity,
  processOf: readonly number[],
  sizes: readonly number[],
): readonly (readonly AssignedSeries[])[] {
  const changes: { readonly begins: number[]; readonly ends: number[] }[] = sizes.map(() => ({ begins: [], ends: [] }));
  eachRequest((thread, createdNs, endNs) => {
    const { begins, ends } = changes[processOf[thread]];
    begins.push(createdNs);
    ends.push(Number.isNaN(endNs) ? durationNs : endNs);
  });
  return changes.map(({ begins, ends }, process) =>
    begins.length === 0 ? [] : splitByPoolSize(sizes[process], countOutstanding(begins, ends, durationNs)),
  );
}

interface Steps {
  readonly fromNs: number[];
  readonly value: number[];
  readonly endNs: number;
}

/** Counts the pending requests over time. If there are too many steps, keeps the maximum of each interval; see {@link maxSteps}. */
function countOutstanding(begins: readonly number[], ends: readonly number[], durationNs: number): Steps {
  const starts = Float64Array.from(begins).sort();
  const stops = Float64Array.from(ends).sort();
  const partNs = starts.length * 2 > maxSteps ? Math.max(1, durationNs / maxSteps) : 0;
  const steps: Steps = { fromNs: [0], value: [0], endNs: durationNs };
  let begun = 0;
  let ended = 0;
  while (begun < starts.length || ended < stops.length) {
    const time = Math.min(starts[begun] ?? Infinity, stops[ended] ?? Infinity);
    while (begun < starts.length && starts[begun] <= time) begun++;
    while (ended < stops.length && stops[ended] <= time) ended++;
    addStep(steps, time, begun - ended, partNs);
  }
  return steps;
}

function addStep({ fromNs, value }: Steps, time: number, now: number, partNs: number): void {
  const last = value.length - 1;
  if (time - fromNs[last] < partNs || time === fromNs[last]) {
    value[last] = partNs === 0 ? now : Math.max(value[last], now);
    return;
  }
  fromNs.push(time);
  value.push(now);
}

function splitByPoolSize(size: number, { fromNs, value, endNs }: Steps): readonly AssignedSeries[] {
  const part = (kind: CounterKind, of: (count: number) => number): AssignedSeries => ({
    ...mergeSteps(fromNs, value.map(of)),
    kind,
    endNs,
  });
  const busy = part('poolBusy', (count) => Math.min(count, size));
  const queued = part('poolQueued', (count) => Math.max(0, count - size));
  return queued.value.some((count) => count > 0) ? [busy, queued] : [busy];
}

/** Returns by thread how long callbacks were ready before they ran. O(waits). */
export function delaySeries({ durationNs, eachWait }: Activity, threads: number): readonly (AssignedSeries | null)[] {
  const stepNs = Math.max(delayStepNs, durationNs / maxSteps);
  const longest = Array.from({ length: threads }, () => new Map<number, number>());
  eachWait((thread, readyNs, endNs) => {
    const delay = endNs - readyNs;
    // Also skips waits without both times, because comparisons with NaN are false.
    if (!(delay > 0)) return;
    const own = longest[thread];
    const step = Math.floor(endNs / stepNs);
    own.set(step, Math.max(own.get(step) ?? 0, delay));
  });
  return longest.map((own) => (own.size === 0 ? null : delaySteps(own, stepNs)));
}

function delaySteps(longest: ReadonlyMap<number, number>, stepNs: number): AssignedSeries {
  const fromNs = [0];
  const value = [0];
  let last = 0;
  for (const [step, delay] of [...longest].sort(([a], [b]) => a - b)) {
    if (step > last) {
      fromNs.push(last * stepNs);
      value.push(0);
    }
    fromNs.push(step * stepNs);
    value.push(delay);
    last = step + 1;
  }
  return { ...mergeSteps(fromNs, value), kind: 'eventLoopDelay', endNs: last * stepNs };
}

/** Removes steps that don't change the value, and all but the last of several steps at the same time. */
function mergeSteps(fromNs: readonly number[], value: readonly number[]): Pick<AssignedSeries, 'fromNs' | 'value'> {
  const times: number[] = [];
  const values: number[] = [];
  for (const [at, time] of fromNs.entries()) {
    if (fromNs[at + 1] === time || values.at(-1) === value[at]) continue;
    times.push(time);
    values.push(value[at]);
  }
  return { fromNs: times, value: values };
}

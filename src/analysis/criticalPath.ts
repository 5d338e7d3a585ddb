// The critical path: the steps that determined how long the program took, up to the last code that ran on its main thread.

import { eventAt } from '../model/threadEvents.ts';
import type { Trace } from '../model/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { PathSearch, type Position } from './pathSearch.ts';
import type { PathStep } from './pathSteps.ts';

/** Each iteration of a loop with an `await` has several steps. */
const maxSteps = 200_000;
/** Shorter steps are combined if they belong to the same code, as a fraction of the run. */
const minPart = 1 / 1000;

/** In the order of time. Empty if the program still runs or was stopped by a signal. O(tasks + steps × log waits of a task). */
export function criticalPath(trace: Trace): readonly PathStep[] {
  const { ended, durationNs } = trace.header;
  if (ended === null || ended.code === null) return [];
  const search = new PathSearch(trace);
  let position = lastPosition(trace);
  for (let step = 0; position !== null && step < maxSteps && !search.isExhausted; step++) position = search.stepBack(position);
  return condense(search.steps.list.reverse(), durationNs * minPart);
}

/** The steps of a path with the most time, summed up by what happened and where. Null if the path is empty. */
export function longestPart(path: readonly PathStep[]): PathStep | null {
  const parts = new Map<string, PathStep>();
  for (const step of path) addTo(parts, step);
  return [...parts.values()].reduce<PathStep | null>((longest, part) => (longest !== null && longest.ns >= part.ns ? longest : part), null);
}

/** The end of the last slice on a thread that no other thread started. */
function lastPosition({ tasks, slices, threads }: Trace): Position | null {
  let last: Position | null = null;
  for (let task = 0; task < tasks.count; task++) {
    const slice = tasks.lastSlice[task];
    const thread = threads[tasks.thread[task]];
    if (slice < 0 || thread.creator >= 0) continue;
    const atNs = slices.endNs.at(slice);
    if (last === null || atNs > last.atNs) last = { task, atNs, event: eventAt(thread, thread.eventCount), ended: null };
  }
  return last;
}

/** Combines the short steps between two long ones by their code, and drops what is still short. */
function condense(steps: readonly PathStep[], minNs: Nanoseconds): readonly PathStep[] {
  const condensed: PathStep[] = [];
  let short = new Map<string, PathStep>();
  const addShort = (): void => {
    for (const step of short.values()) if (step.ns >= minNs) condensed.push(step);
    short = new Map();
  };
  for (const step of steps) {
    if (step.ns < minNs) addTo(short, step);
    else {
      addShort();
      condensed.push(step);
    }
  }
  addShort();
  return condensed;
}

function addTo(parts: Map<string, PathStep>, step: PathStep): void {
  const { what, name, location, ns } = step;
  const key = `${what} ${name} ${location?.file}:${location?.line}:${location?.column}`;
  parts.set(key, { ...step, ns: ns + (parts.get(key)?.ns ?? 0) });
}

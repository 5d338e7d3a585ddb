// The probes that the program calls: they choose the current level, and catch stack overflows.

import { failedCalls, requireStackForLoops } from '../../base/stackOverflow.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Probes } from './probes.ts';

/** The probes that differ at level `watch`. They need not return the value that they take. */
export type WatchProbes = Pick<Probes, 'e' | 'b' | 'k'> & {
  readonly [Name in 'x' | 'c' | 'r' | 'q' | 'y' | 't' | 's' | 'w' | 'f']: (...args: Parameters<Probes[Name]>) => void;
};

type Binary = (id: number, value: unknown) => void;
type Ternary = (id: number, site: number, value: unknown) => void;

const doNothing = (): void => {};
/** The id of a coroutine that has started on an almost full stack. Its steps have no records. */
const unrecordedTask = 0;

/**
 * Only the start of a coroutine can throw, like any call, if the stack has no room to enter its other probes. Any other probe would drop
 * its value, which may be a rejected promise.
 * @param watch - `full` if the thread never changes its level
 */
export function createLevelProbes(recorder: Recorder, full: Probes, watch: WatchProbes): Probes {
  const starting =
    (atFull: (site: number) => number, atWatch: (site: number) => number) =>
    (site: number): number => {
      try {
        return recorder.hasFullDetail ? atFull(site) : atWatch(site);
      } catch (error) {
        failedCalls.count++;
        failedCalls.lastError = error;
        requireStackForLoops();
        return unrecordedTask;
      }
    };
  const unary =
    <Value>(atFull: (value: Value) => void, atWatch: (value: Value) => void) =>
    <T extends Value>(value: T): T => {
      try {
        if (recorder.hasFullDetail) atFull(value);
        else atWatch(value);
      } catch (error) {
        failedCalls.count++;
        failedCalls.lastError = error;
      }
      return value;
    };
  const binary =
    (atFull: Binary, atWatch: Binary) =>
    <T>(id: number, value: T): T => {
      if (id === unrecordedTask) return value;
      try {
        if (recorder.hasFullDetail) atFull(id, value);
        else atWatch(id, value);
      } catch (error) {
        failedCalls.count++;
        failedCalls.lastError = error;
      }
      return value;
    };
  const ternary =
    (atFull: Ternary, atWatch: Ternary) =>
    <T>(id: number, site: number, value: T): T => {
      if (id === unrecordedTask) return value;
      try {
        if (recorder.hasFullDetail) atFull(id, site, value);
        else atWatch(id, site, value);
      } catch (error) {
        failedCalls.count++;
        failedCalls.lastError = error;
      }
      return value;
    };
  // The observer of tasks runs after the record of a resumption, and before the record of an end. A further function would cost each await.
  const resuming =
    (atFull: Binary, atWatch: Binary) =>
    <T>(task: number, value: T): T => {
      if (task === unrecordedTask) return value;
      try {
        if (recorder.hasFullDetail) atFull(task, value);
        else atWatch(task, value);
        recorder.taskObserver?.resumed(task, value);
      } catch (error) {
        failedCalls.count++;
        failedCalls.lastError = error;
      }
      return value;
    };
  const ending =
    (step: 'throwing' | 'exiting', atFull: (task: number) => void, atWatch: (task: number) => void) =>
    (task: number): number => {
      if (task === unrecordedTask) return task;
      try {
        recorder.taskObserver?.[step](task);
        if (recorder.hasFullDetail) atFull(task);
        else atWatch(task);
      } catch (error) {
        failedCalls.count++;
        failedCalls.lastError = error;
      }
      return task;
    };
  const looping =
    (atLevel: Ternary): Ternary =>
    (task, site, value) => {
      recorder.taskObserver?.looping(task, value);
      atLevel(task, site, value);
    };
  return {
    ...full,
    e: starting(full.e, watch.e),
    b: starting(full.b, watch.b),
    x: ending('exiting', full.x, watch.x),
    c: ending('throwing', full.c, watch.c),
    s: ternary(full.s, watch.s),
    w: ternary(full.w, watch.w),
    f: ternary(looping(full.f), looping(watch.f)),
    r: resuming(full.r, watch.r),
    q: resuming(full.q, watch.q),
    y: binary(full.y, watch.y),
    t: binary(full.t, watch.t),
    L: ternary(full.L, doNothing),
    k: binary(full.k, watch.k),
    j: binary(full.j, doNothing),
    J: binary(full.J, doNothing),
    p: ternary(full.p, doNothing),
    a: unary<unknown>(full.a, doNothing),
    l: ternary(full.l as Ternary, full.l as Ternary),
  };
}

// The probes that the program calls: they choose the current level, and catch stack overflows.

import { failedCalls } from '../../base/stackOverflow.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { TaskObserver } from '../../recording/taskRecorder.ts';
import type { Probes } from './probes.ts';

/** The probes that differ at level `watch`. They need not return the value that they take. */
export type WatchProbes = Pick<Probes, 'e' | 'b' | 'k'> & {
  readonly [Name in 'x' | 'c' | 'r' | 'q' | 'y' | 't' | 's' | 'w' | 'f']: (...args: Parameters<Probes[Name]>) => void;
};

type Binary = (id: number, value: unknown) => void;
type Ternary = (id: number, site: number, value: unknown) => void;

const doNothing = (): void => {};

/**
 * Only the start of a coroutine can throw, like any call. Any other probe would drop its value, which may be a rejected promise.
 * @param watch - `full` if the thread never changes its level
 */
export function createLevelProbes(recorder: Recorder, full: Probes, watch: WatchProbes): Probes {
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
      try {
        if (recorder.hasFullDetail) atFull(id, site, value);
        else atWatch(id, site, value);
      } catch (error) {
        failedCalls.count++;
        failedCalls.lastError = error;
      }
      return value;
    };
  // Their observer runs after the record of a resumption, and before the record of an end.
  const resuming = (atFull: Binary, atWatch: Binary) => {
    const resume = binary(atFull, atWatch);
    return <T>(task: number, value: T): T => {
      resume(task, value);
      if (recorder.taskObserver !== undefined) notify('resumed', task, value);
      return value;
    };
  };
  const ending = (step: 'throwing' | 'exiting', end: (task: number) => void) => (task: number) => {
    if (recorder.taskObserver !== undefined) notify(step, task, undefined);
    end(task);
  };
  const loop = ternary(full.f, watch.f);
  const notify = (step: keyof TaskObserver, task: number, value: unknown): void => {
    try {
      recorder.taskObserver![step](task, value);
    } catch (error) {
      failedCalls.count++;
      failedCalls.lastError = error;
    }
  };
  return {
    ...full,
    e: (site) => (recorder.hasFullDetail ? full.e(site) : watch.e(site)),
    b: (site) => (recorder.hasFullDetail ? full.b(site) : watch.b(site)),
    x: ending('exiting', unary(full.x, watch.x)),
    c: ending('throwing', unary(full.c, watch.c)),
    s: ternary(full.s, watch.s),
    w: ternary(full.w, watch.w),
    f(task, site, value) {
      if (recorder.taskObserver !== undefined) notify('looping', task, value);
      return loop(task, site, value);
    },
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

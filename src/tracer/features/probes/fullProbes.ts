// The probes of the full level: record when each coroutine runs, where it waits, and for which promise.

import { ranSinceReading } from '../../base/clock.ts';
import { getPrototypeOf, isProxy } from '../../base/intrinsics.ts';
import { refuse } from '../../base/refusals.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Tracer } from '../../sources/feature.ts';
import { hasOwnThen } from '../../tasks/ownThen.ts';
import type { Promises } from '../../tasks/promises.ts';
import { createStateProbes } from '../sharedState/stateProbes.ts';
import { Aggregates } from '../synchronization/aggregates.ts';
import { createLockProbe } from '../synchronization/lockProbe.ts';
import type { ForeignTimers } from '../timers/foreignTimers.ts';
import { createCallbackProbes } from './callbackProbes.ts';
import { followLoopWaits } from './loopWaits.ts';
import { type Probes, rootTask } from './probes.ts';
import { createReturnProbes } from './returnProbes.ts';

const { getOwnPropertyNames } = Object;
/** Bounds the cost in a hot loop. Sites whose ids differ by a multiple of `counters` share the limit. */
const maxChecksPerSite = 1000;
const counters = 0x10000;
/** A nested call that shares a counter can only hide promises. */
const startCounters = 256;

/** The part of callers/callers.ts that records the start of a thread's first calls. */
interface FirstCalls {
  readonly callsLeft: number;
  enter(site: number): number;
}

/** @param topLevelSuspended - called with each site where top-level code suspends */
export function createFullProbes(
  tracer: Tracer,
  timers: ForeignTimers,
  callers: FirstCalls,
  topLevelSuspended: (site: number) => void,
): Probes {
  const { recorder, promises } = tracer;
  const { clock } = recorder;
  const startLoop = followLoopWaits(tracer);
  /** Whether the running coroutine is about to return an object, which may be a thenable. */
  let returnsObject = false;
  /** Sets the clock to the time at which the running task resumed. */
  const setResumeTime = (task: number): void => {
    if (task === rootTask) recorder.isRootWaiting = false;
    // If nothing was recorded since a reaction started, that reaction is this continuation. The clock's last reading is its start.
    if (recorder.isReactionPending) recorder.markReactionAsContinuation();
    else clock.now(ranSinceReading.microtasks);
  };
  const suspend = (task: number, site: number, awaited: number): void => {
    recorder.creationSite = 0;
    if (task === rootTask) {
      recorder.isRootWaiting = true;
      topLevelSuspended(site);
    }
    clock.ran = ranSinceReading.returning;
    recorder.suspend(task, site, awaited);
  };
  const aggregates = new Aggregates(recorder);
  return Object.freeze({
    ...createStateProbes(recorder),
    ...createCallbackProbes(recorder),
    e(site: number): number {
      clock.now(ranSinceReading.instant);
      clock.ran = ranSinceReading.program;
      return callers.callsLeft > 0 ? callers.enter(site) : recorder.enter(site);
    },
    b(site: number): number {
      clock.now(ranSinceReading.instant);
      clock.ran = ranSinceReading.instant;
      return callers.callsLeft > 0 ? callers.enter(site) : recorder.enter(site);
    },
    y<T>(task: number, value: T): T {
      recorder.begin().resumeYield(clock.read(), task);
      return value;
    },
    f<T>(task: number, site: number, value: T): T {
      if (task === rootTask) topLevelSuspended(site);
      recorder.begin().forAwait(clock.read(), task, site);
      // Later iterations pass no iterable: undefined, or 0 under a debugger.
      if (value) startLoop(site);
      return value;
    },
    l: createLockProbe(recorder, promises),
    m: rootTask,
    x(task: number): void {
      clock.now(ranSinceReading.instant);
      recorder.creationSite = 0;
      recorder.endedTasks++;
      // The coroutine's promise settles immediately, unless it follows another one.
      if (returnsObject) recorder.exit(task);
      else recorder.exitBeforeSettle(task);
      clock.ran = returnsObject ? ranSinceReading.returning : ranSinceReading.settling;
      returnsObject = false;
    },
    c(task: number): void {
      returnsObject = false;
      recorder.begin().throwing(task);
    },
    s<T>(task: number, site: number, value: T): T {
      clock.now(ranSinceReading.instant);
      suspend(task, site, promises.expectAwait(value));
      return value;
    },
    w<T>(task: number, site: number, value: T): T {
      clock.now(ranSinceReading.returning);
      suspend(task, site, promises.expectPromiseAwait(value as object));
      return value;
    },
    r<T>(task: number, value: T): T {
      setResumeTime(task);
      clock.ran = ranSinceReading.program;
      recorder.resume(task);
      return value;
    },
    q<T>(task: number, value: T): T {
      setResumeTime(task);
      clock.ran = ranSinceReading.instant;
      recorder.resumeBeforeInstantProbe(task);
      return value;
    },
    t<T>(task: number, value: T): T {
      returnsObject = (typeof value === 'object' && value !== null) || typeof value === 'function';
      const id = returnsObject ? promises.idOf(value) : 0;
      if (id !== 0 && !hasOwnThen(value as object)) recorder.begin().returnPromise(task, id);
      return value;
    },
    ...createReturnProbes(recorder),
    ...createIgnoredProbes(recorder, promises),
    k<T>(site: number, value: T): T {
      timers.calling(site);
      recorder.creationSite = site;
      return value;
    },
    p<T>(site: number, mode: number, members: T): T {
      recorder.creationSite = site;
      aggregates.begin(members, mode);
      return members;
    },
    a<T>(promise: T): T {
      recorder.creationSite = 0;
      aggregates.end(promises.idOf(promise));
      return promise;
    },
  });
}

/** Records the promises that are returned to code which drops them, or uses them as plain values. */
function createIgnoredProbes(recorder: Recorder, promises: Promises): Pick<Probes, 'j' | 'I' | 'J'> {
  const checks = new Uint16Array(counters);
  const promisesBefore = new Float64Array(startCounters);
  return {
    j(site, value) {
      if (typeof value !== 'object') return value;
      if (checks[site % counters] === maxChecksPerSite) return refuse('repeats') ?? value;
      checks[site % counters]!++;
      const id = promises.idOf(value);
      if (id !== 0 && isPlain(value)) recorder.observe('ignoredPromise', site, { newer: recorder.promises - id, alternatives: 0 });
      return value;
    },
    I(site) {
      promisesBefore[site % startCounters] = recorder.promises;
      return site;
    },
    J(site, value) {
      const newer = recorder.promises - promisesBefore[site % startCounters]! - 1;
      if (newer < 0) return value;
      if (checks[site % counters] === maxChecksPerSite) return refuse('repeats') ?? value;
      checks[site % counters]!++;
      recorder.observe('ignoredPromise', site, { newer, alternatives: newer });
      return value;
    },
  };
}

/** Other promises have further uses, such as `cancel`. Works in every realm: a subclass has a longer chain of prototypes. */
function isPlain(promise: unknown): boolean {
  let link = promise;
  for (let step = 0; step < 3 && link !== null && !isProxy(link); step++) link = getPrototypeOf(link);
  return link === null && getOwnPropertyNames(promise).length === 0;
}

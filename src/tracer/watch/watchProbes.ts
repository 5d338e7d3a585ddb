// The probes of a thread that can change its level: at `watch` they add to the journal, otherwise they call those of level `full`.

import { util } from '../nodeUtil.ts';
import { type Probes, rootTask } from '../probes.ts';
import type { Recorder } from '../recorder.ts';
import { entryKinds } from './entryWriter.ts';
import type { Journal } from './journal.ts';

const { isPromise } = util.types;

interface Dependencies {
  readonly recorder: Recorder;
  readonly journal: Journal;
  readonly full: Probes;
  /** The sites of calls of `Atomics`, the only calls that have records at level `watch`. */
  readonly atomicsSites: ReadonlySet<number>;
  topLevelSuspended(site: number): void;
}

/** Task ids are the same at both levels, so a task can start at one and end at the other. */
export function createWatchProbes({ recorder, journal, full, atomicsSites, topLevelSuspended }: Dependencies): Probes {
  const enter = (site: number): number => {
    journal.add(entryKinds.enter, recorder.lastTask + 1, site);
    return ++recorder.lastTask;
  };
  const suspend = <T>(task: number, site: number, value: T): T => {
    if (task === rootTask) topLevelSuspended(site);
    journal.add(entryKinds.suspend, task, site);
    return value;
  };
  const suspendOnCall = <T>(task: number, site: number, value: T): T => {
    if (task === rootTask) topLevelSuspended(site);
    journal.addInstant(entryKinds.suspendOnCall, task, site);
    return value;
  };
  const resume = <T>(task: number, value: T): T => {
    journal.add(entryKinds.resume, task, 0);
    return value;
  };
  return {
    ...full,
    e: (site) => (recorder.journal === undefined ? full.e(site) : enter(site)),
    b: (site) => (recorder.journal === undefined ? full.b(site) : enter(site)),
    x: (task) => (recorder.journal === undefined ? full.x(task) : journal.add(entryKinds.exit, task, 0)),
    s: (task, site, value) => (recorder.journal === undefined ? full.s(task, site, value) : suspend(task, site, value)),
    w: (task, site, value) => (recorder.journal === undefined ? full.w(task, site, value) : suspendOnCall(task, site, value)),
    f: (task, site, value) => (recorder.journal === undefined ? full.f(task, site, value) : suspend(task, site, value)),
    r: (task, value) => (recorder.journal === undefined ? full.r(task, value) : resume(task, value)),
    q: (task, value) => (recorder.journal === undefined ? full.q(task, value) : resume(task, value)),
    c(task) {
      if (recorder.journal === undefined) return full.c(task);
      // After a rejected `await`, this is the task's first probe.
      journal.add(entryKinds.resume, task, 0);
      journal.addInstant(entryKinds.throwing, task, 0);
    },
    y(task, value) {
      if (recorder.journal === undefined) return full.y(task, value);
      journal.add(entryKinds.resumeYield, task, 0);
      return value;
    },
    t(task, value) {
      if (recorder.journal === undefined) return full.t(task, value);
      // `isPromise` takes longer than a probe, and a task without records usually ends without any.
      if (typeof value === 'object' && value !== null && (!journal.isRecorded(task) || isPromise(value)))
        journal.addInstant(entryKinds.returnPromise, task, 0);
      return value;
    },
    k: (site, value) => (recorder.journal === undefined || atomicsSites.has(site) ? full.k(site, value) : value),
    j: (site, value) => (recorder.journal === undefined ? full.j(site, value) : value),
    J: (site, value) => (recorder.journal === undefined ? full.J(site, value) : value),
    p: (site, mode, members) => (recorder.journal === undefined ? full.p(site, mode, members) : members),
    a: (promise) => (recorder.journal === undefined ? full.a(promise) : promise),
  };
}

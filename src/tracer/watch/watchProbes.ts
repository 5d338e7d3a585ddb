// The probes of level `watch`, which add to the journal.

import { util } from '../patching/nodeUtil.ts';
import type { WatchProbes } from '../probes/levelProbes.ts';
import { rootTask } from '../probes/probes.ts';
import type { Recorder } from '../recorder.ts';
import { siteShift } from './entries.ts';
import { entryKinds } from './entryWriter.ts';
import type { Journal } from './journal.ts';

const { isPromise } = util.types;

interface Dependencies {
  readonly recorder: Recorder;
  readonly journal: Journal;
  /** The sites of calls of `Atomics`, the only calls that have records at level `watch`. */
  readonly atomicsSites: ReadonlySet<number>;
  topLevelSuspended(site: number): void;
}

/** Task ids are the same at both levels, so a task can start at one and end at the other. */
export function createWatchProbes({ recorder, journal, atomicsSites, topLevelSuspended }: Dependencies): WatchProbes {
  const suspend = (task: number, site: number): void => {
    if (task === rootTask) topLevelSuspended(site);
    journal.add(entryKinds.suspend | (site << siteShift), task);
  };
  return {
    e(site) {
      journal.add(entryKinds.enter | (site << siteShift), recorder.lastTask + 1);
      return ++recorder.lastTask;
    },
    b(site) {
      journal.add(entryKinds.enter | (site << siteShift), recorder.lastTask + 1);
      journal.expectInstant();
      return ++recorder.lastTask;
    },
    x: (task) => journal.add(entryKinds.exit, task),
    s: suspend,
    f: suspend,
    w(task, site) {
      if (task === rootTask) topLevelSuspended(site);
      journal.addInstant(entryKinds.suspendOnCall | (site << siteShift), task);
    },
    r: (task) => journal.add(entryKinds.resume, task),
    q(task) {
      journal.add(entryKinds.resume, task);
      journal.expectInstant();
    },
    y: (task) => journal.add(entryKinds.resumeYield, task),
    c(task) {
      // After a rejected `await`, this is the task's first probe.
      journal.add(entryKinds.resume, task);
      journal.addInstant(entryKinds.throwing, task);
    },
    t(task, value) {
      // `isPromise` takes longer than a probe, and a task without records usually ends without any.
      if (typeof value === 'object' && value !== null && (!journal.isRecorded(task) || isPromise(value)))
        journal.addInstant(entryKinds.returnPromise, task);
    },
    k(site, value) {
      if (atomicsSites.size !== 0 && atomicsSites.has(site)) recorder.creationSite = site;
      return value;
    },
  };
}

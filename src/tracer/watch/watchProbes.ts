// The probes of level `watch`, which add to the journal.

import type { WatchProbes } from '../levelProbes.ts';
import { util } from '../nodeUtil.ts';
import { rootTask } from '../probes.ts';
import type { Recorder } from '../recorder.ts';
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
    journal.add(entryKinds.suspend, task, site);
  };
  return {
    e(site) {
      journal.add(entryKinds.enter, recorder.lastTask + 1, site);
      return ++recorder.lastTask;
    },
    b(site) {
      journal.add(entryKinds.enter, recorder.lastTask + 1, site);
      journal.expectInstant();
      return ++recorder.lastTask;
    },
    x: (task) => journal.add(entryKinds.exit, task, 0),
    s: suspend,
    f: suspend,
    w(task, site) {
      if (task === rootTask) topLevelSuspended(site);
      journal.addInstant(entryKinds.suspendOnCall, task, site);
    },
    r: (task) => journal.add(entryKinds.resume, task, 0),
    q(task) {
      journal.add(entryKinds.resume, task, 0);
      journal.expectInstant();
    },
    y: (task) => journal.add(entryKinds.resumeYield, task, 0),
    c(task) {
      // After a rejected `await`, this is the task's first probe.
      journal.add(entryKinds.resume, task, 0);
      journal.addInstant(entryKinds.throwing, task, 0);
    },
    t(task, value) {
      // `isPromise` takes longer than a probe, and a task without records usually ends without any.
      if (typeof value === 'object' && value !== null && (!journal.isRecorded(task) || isPromise(value)))
        journal.addInstant(entryKinds.returnPromise, task, 0);
    },
    k(site, value) {
      if (atomicsSites.size !== 0 && atomicsSites.has(site)) recorder.creationSite = site;
      return value;
    },
  };
}

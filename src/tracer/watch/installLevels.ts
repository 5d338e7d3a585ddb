// Connects the parts of a thread that can change its level.

import type { LevelOption } from '../../model/contract/levels.ts';
import type { Site } from '../../model/facts/sites.ts';
import type { StallDetector } from '../eventLoop/stallDetector.ts';
import { util } from '../patching/nodeUtil.ts';
import type { WatchProbes } from '../probes/levelProbes.ts';
import { rootTask } from '../probes/probes.ts';
import type { Recorder } from '../recorder.ts';
import type { TurnCounter } from '../recording/mapping.ts';
import type { RecordedResources } from '../tasks/asyncResources.ts';
import { installPromiseHooks } from '../tasks/promiseHooks.ts';
import type { Promises } from '../tasks/promises.ts';
import { AwaitedCalls } from './awaitedCalls.ts';
import { siteShift } from './entries.ts';
import { entryKinds } from './entryWriter.ts';
import { Journal } from './journal.ts';
import { LevelPolicy } from './levelPolicy.ts';
import { LevelSwitch } from './levelSwitch.ts';
import { Turns } from './turns.ts';

interface Dependencies {
  readonly option: Exclude<LevelOption, 'full'>;
  readonly lookNs: number | undefined;
  readonly folder: string;
  readonly recorder: Recorder;
  readonly resources: RecordedResources;
  readonly promises: Promises;
  readonly stallDetector: StallDetector;
  readonly addon: TurnCounter | undefined;
  hasProgramHooks(): boolean;
}

export interface Levels extends Pick<LevelSwitch, 'update' | 'startRequest'> {
  /** `first`: id of the file's first site. */
  addSites(first: number, sites: readonly Site[]): void;
  createProbes(topLevelSuspended: (site: number) => void): WatchProbes;
}

const { isPromise } = util.types;

/** The first call of `update` enables the hooks, if the first level has any. */
export function installLevels(dependencies: Dependencies): Levels {
  const { option, folder, recorder, stallDetector, addon, hasProgramHooks } = dependencies;
  const turns = new Turns(recorder, stallDetector, addon);
  const awaitedCalls = new AwaitedCalls();
  const journal = new Journal(recorder, turns, awaitedCalls);
  const policy = new LevelPolicy(option, recorder.clock.time, dependencies.lookNs);
  const setHooks = (isEnabled: boolean): void => (isEnabled ? enableHooks(dependencies) : disableHooks(dependencies));
  const levels = new LevelSwitch({ recorder, policy, journal, turns, folder, setHooks, hasProgramHooks });
  // The calls of `Atomics` are the only ones that have records at level `watch`.
  const atomicsSites = new Set<number>();
  recorder.endLastTurn = () => turns.end();
  recorder.lookCloser = (reason) => levels.lookCloser(reason);
  return {
    update: () => levels.update(),
    startRequest: () => levels.startRequest(),
    addSites(first, sites) {
      awaitedCalls.add(first, sites);
      sites.forEach(({ builtin }, index) => {
        if (builtin === 'Atomics') atomicsSites.add(first + index);
      });
    },
    createProbes: (topLevelSuspended) => createWatchProbes(recorder, journal, atomicsSites, topLevelSuspended),
  };
}

function enableHooks({ recorder, resources, promises, stallDetector, hasProgramHooks }: Dependencies): void {
  resources.enable(hasProgramHooks());
  installPromiseHooks(promises.hooks, recorder);
  // The main script is not a turn of the event loop.
  if (resources.interruptions > 0) stallDetector.restart(recorder.now());
}

function disableHooks({ recorder, resources, promises, stallDetector, hasProgramHooks }: Dependencies): void {
  if (resources.isEnabled) stallDetector.startTurn(recorder.clock.time, recorder.clock.time);
  else resources.awaitFirstTick(hasProgramHooks());
  resources.disable();
  recorder.removePromiseHooks();
  promises.forget();
}

/**
 * The probes of level `watch`, which add to the journal. Task ids are the same at both levels, so a task can start at one and end at the
 * other.
 */
function createWatchProbes(
  recorder: Recorder,
  journal: Journal,
  atomicsSites: ReadonlySet<number>,
  topLevelSuspended: (site: number) => void,
): WatchProbes {
  const suspend = (task: number, site: number): void => {
    if (task === rootTask) topLevelSuspended(site);
    journal.add(entryKinds.suspend | (site << siteShift), task);
  };
  return {
    e: (site) => journal.enter(site),
    b(site) {
      const task = journal.enter(site);
      journal.expectInstant();
      return task;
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

// Connects the parts of a thread that can change its level.

import type { LevelOption } from '../../../model/contract/levels.ts';
import type { Site } from '../../../model/facts/sites.ts';
import { util } from '../../base/nodeUtil.ts';
import { setFullDetail } from '../../base/patch.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { type Feature, shared, type Tracer } from '../../sources/feature.ts';
import { installPromiseHooks } from '../../tasks/promiseHooks.ts';
import type { WatchProbes } from '../probes/levelProbes.ts';
import { rootTask } from '../probes/probes.ts';
import { AwaitedCalls } from './awaitedCalls.ts';
import { LevelPolicy } from './levelPolicy.ts';
import { LevelSwitch } from './levelSwitch.ts';
import { Sampler } from './sampler.ts';
import * as stepKinds from './stepKinds.ts';
import { siteShift } from './stepLayout.ts';
import { Turns } from './turns.ts';

export interface Levels extends Pick<LevelSwitch, 'update' | 'startRequest'> {
  /** `first`: id of the file's first site. */
  addSites(first: number, sites: readonly Site[]): void;
  createProbes(topLevelSuspended: (site: number) => void): WatchProbes;
}

const { isPromise } = util.types;

/** Undefined if the thread stays at level `full`. A debugger needs the hooks of that level to follow tasks. */
export const levelsOf: (tracer: Tracer) => Levels | undefined = shared((tracer) => {
  const { level, isDebugged } = tracer.contract;
  return level === 'full' || isDebugged ? undefined : installLevels(tracer, level);
});

export const levelChanges: Feature = {
  name: 'levels',
  level: 'watch',
  start(tracer) {
    const levels = levelsOf(tracer);
    return { sitesAdded: levels?.addSites, afterActivity: levels?.update };
  },
};

/** The first call of `update` enables the hooks, if the first level has any. */
function installLevels(tracer: Tracer, option: Exclude<LevelOption, 'full'>): Levels {
  const { folder, thresholds } = tracer.contract;
  const { recorder, stallDetector, addon, hasProgramHooks } = tracer;
  const turns = new Turns(recorder, stallDetector, addon);
  const awaitedCalls = new AwaitedCalls();
  const sampler = new Sampler(recorder, turns, awaitedCalls);
  const policy = new LevelPolicy(option, recorder.clock.time, thresholds?.lookNs);
  const setHooks = (isEnabled: boolean): void => {
    setFullDetail(isEnabled);
    if (isEnabled) enableHooks(tracer);
    else disableHooks(tracer);
  };
  const levels = new LevelSwitch({ recorder, policy, sampler, turns, folder, setHooks, hasProgramHooks });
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
    createProbes: (topLevelSuspended) => createWatchProbes(recorder, sampler, atomicsSites, topLevelSuspended),
  };
}

function enableHooks({ recorder, resources, promises, stallDetector, hasProgramHooks }: Tracer): void {
  resources.enable(hasProgramHooks());
  installPromiseHooks(promises.hooks, recorder);
  // The main script is not a turn of the event loop.
  if (resources.interruptions > 0) stallDetector.restart(recorder.now());
}

function disableHooks({ recorder, resources, promises, stallDetector, hasProgramHooks }: Tracer): void {
  if (resources.isEnabled) stallDetector.startTurn(recorder.clock.time, recorder.clock.time);
  else resources.awaitFirstTick(hasProgramHooks());
  resources.disable();
  recorder.removePromiseHooks();
  promises.forget();
}

/**
 * The probes of level `watch`, which tell the sampler. Task ids are the same at both levels, so a task can start at one and end at the
 * other.
 */
function createWatchProbes(
  recorder: Recorder,
  sampler: Sampler,
  atomicsSites: ReadonlySet<number>,
  topLevelSuspended: (site: number) => void,
): WatchProbes {
  const suspend = (task: number, site: number): void => {
    if (task === rootTask) topLevelSuspended(site);
    sampler.add(stepKinds.suspend | (site << siteShift), task);
  };
  return {
    e: (site) => sampler.enter(site),
    b: (site) => sampler.enter(site),
    x: (task) => sampler.add(stepKinds.exit, task),
    s: suspend,
    f: suspend,
    w(task, site) {
      if (task === rootTask) topLevelSuspended(site);
      sampler.add(stepKinds.suspendOnCall | (site << siteShift), task);
    },
    r: (task) => sampler.resume(task),
    q: (task) => sampler.resume(task),
    y: (task) => sampler.add(stepKinds.resumeYield, task),
    c(task) {
      // After a rejected `await`, this is the task's first probe.
      sampler.resume(task);
      sampler.add(stepKinds.throwing, task);
    },
    t(task, value) {
      // `isPromise` takes longer than a probe, and a task without records usually ends without any.
      if (typeof value === 'object' && value !== null && (!sampler.isRecorded(task) || isPromise(value)))
        sampler.add(stepKinds.returnPromise, task);
    },
    k(site, value) {
      if (atomicsSites.size !== 0 && atomicsSites.has(site)) recorder.creationSite = site;
      return value;
    },
  };
}

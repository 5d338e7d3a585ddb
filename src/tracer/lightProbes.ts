// The probes of the light level: record when each coroutine runs and where it waits, but no promises.

import { unknownAwaited } from '../model/wire/records.ts';
import { ranSinceReading } from './clock.ts';
import { util } from './nodeUtil.ts';
import { createSharedProbes, type Probes, rootTask } from './probes.ts';
import type { Recorder } from './recorder.ts';
import type { ResourceSites } from './resourceSites.ts';

const { types } = util;

/**
 * A coroutine that resumes always reads the clock, because unrecorded promise reactions may have run since the last record.
 * @param topLevelSuspended - called with each site where top-level code suspends
 */
export function createLightProbes(
  recorder: Recorder,
  resourceSites: ResourceSites,
  topLevelSuspended: (site: number) => void = () => {},
): Probes {
  const clock = recorder.clock;
  const suspend = (task: number, site: number): void => {
    recorder.creationSite = 0;
    if (task === rootTask) topLevelSuspended(site);
    clock.ran = ranSinceReading.returning;
    recorder.suspend(task, site, unknownAwaited);
  };
  return Object.freeze({
    ...createSharedProbes(recorder, topLevelSuspended),
    x(task: number): void {
      clock.now(ranSinceReading.instant);
      recorder.exit(task);
      recorder.creationSite = 0;
      clock.ran = ranSinceReading.returning;
    },
    c(task: number): void {
      recorder.begin().throwing(task);
    },
    s<T>(task: number, site: number, value: T): T {
      clock.now(ranSinceReading.instant);
      suspend(task, site);
      return value;
    },
    w<T>(task: number, site: number, value: T): T {
      clock.now(ranSinceReading.returning);
      suspend(task, site);
      return value;
    },
    r<T>(task: number, value: T): T {
      clock.read();
      recorder.resume(task);
      return value;
    },
    q<T>(task: number, value: T): T {
      clock.read();
      clock.ran = ranSinceReading.instant;
      recorder.resumeBeforeInstantProbe(task);
      return value;
    },
    t<T>(task: number, value: T): T {
      // Id 0: the settling of that promise is not recorded.
      if (types.isPromise(value)) recorder.begin().returnPromise(task, 0);
      return value;
    },
    I: (site: number): number => site,
    J: <T>(_site: number, value: T): T => value,
    j<T>(_site: number, value: T): T {
      return value;
    },
    k<T>(site: number, value: T): T {
      // Ignores sites that create promises: without promise records, the next async resource would get their site.
      if (resourceSites.has(site)) recorder.creationSite = site;
      return value;
    },
    p<T>(_site: number, _mode: number, members: T): T {
      return members;
    },
    a<T>(promise: T): T {
      return promise;
    },
  });
}

// Records the process of `node --test` itself in less detail. It only starts the test files and formats their results.
//
// That takes thousands of ticks and promise reactions in Node.js. They count as part of the callback of the event loop that has caused
// them, so each child process, message and line of output still has its cause.

import { isMainThread } from 'node:worker_threads';
import { isStartedWith } from '../../base/startOptions.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
import { installPromiseHooks } from '../../tasks/promiseHooks.ts';

export const runnerProcess: Feature = {
  name: 'the test runner',
  level: 'full',
  start(tracer) {
    if (!onlyStartsTests(tracer)) return;
    const { recorder, resources, promises } = tracer;
    const setJoined = (isJoined: boolean): void => {
      resources.joinsTicks = isJoined;
      recorder.observe('ticksJoined', 0, { isJoined });
      if (isJoined) recorder.removePromiseHooks();
      else installPromiseHooks(promises.hooks, recorder);
    };
    return {
      ready: () => setJoined(true),
      // A reporter or a global setup is recorded like any other code of the user.
      userSourceLoaded: () => resources.joinsTicks && setJoined(false),
    };
  },
};

function onlyStartsTests({ contract }: Tracer): boolean {
  const isOrdinary =
    contract.level === 'auto' && !contract.isDebugged && contract.attached === undefined && contract.scheduler === undefined;
  return isOrdinary && isIsolatingRunner();
}

/** Whether this is the thread of `node --test` that starts a process for each test file. */
export function isIsolatingRunner(): boolean {
  const mayRunTests = isStartedWith('--test-isolation') || isStartedWith('--experimental-test-isolation');
  return isMainThread && process.execArgv.includes('--test') && !mayRunTests;
}

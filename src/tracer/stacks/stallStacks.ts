// Records which line ran during a stall of the main thread, from the samples of the addon's watchdog.

import { dirname, join, sep } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { observationKinds } from '../../model/kinds/observationKinds.ts';
import type { LaunchContract } from '../../model/launch.ts';
import { busiestStack, parseSamples, samplesFileSuffix } from '../../model/stackSamples.ts';
import { codeOf } from '../../model/vocabulary.ts';
import { guarded } from '../patchMethod.ts';
import type { Recorder } from '../recorder.ts';
import type { Watchdog } from '../recording/mapping.ts';
import type { StallListener } from '../stallDetector.ts';
import type { UserStacks } from './userStacks.ts';

const stallFrame: number = codeOf(observationKinds, 'stallFrame');
/** The addon calls V8, whose binary interface can change with each major version of Node.js. */
const testedNodes: readonly number[] = [22, 24, 26];
/** The watchdog falls asleep only after more idle time than this. */
const wakeAfterIdleNs = 10e6;

/** Undefined if the thread can't be sampled. */
export function sampleStalls(
  watchdog: Watchdog,
  contract: LaunchContract,
  recorder: Recorder,
  stacks: UserStacks,
): StallListener | undefined {
  const isTested = testedNodes.includes(Number.parseInt(process.versions.node, 10)) && process.versions.electron === undefined;
  if (!isMainThread || !isTested || contract.isDebugged) return undefined;
  watchdog.startWatchdog(join(contract.folder, process.pid + samplesFileSuffix), dirname(contract.preload) + sep, BigInt(contract.origin));
  let wokenAtIdleNs = 0;
  return {
    onTurn(idleNs) {
      if (idleNs - wokenAtIdleNs < wakeAfterIdleNs) return;
      wokenAtIdleNs = idleNs;
      watchdog.wakeWatchdog();
    },
    onStall: (startNs, endNs) =>
      guarded(() => {
        busiestStack(parseSamples(watchdog.takeSamples()), startNs, endNs).forEach((frame) => {
          recorder.observe(stallFrame, stacks.siteOf(frame, true), (startNs / 1e6) >>> 0, 0, frame.callee);
        });
        // Even without a result, so that the time spent here does not look as if the event loop had waited.
        recorder.observe(stallFrame, 0, (startNs / 1e6) >>> 0);
      }),
  };
}

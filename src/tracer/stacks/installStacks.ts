// Installs the records that take their source location from the stack: stalls, handles, closed connections and second answers.

import type { LaunchContract } from '../../model/contract/launch.ts';
import type { StallDetector } from '../eventLoop/stallDetector.ts';
import type { Loading } from '../loading/installLoading.ts';
import { stateOfChild } from '../obstacles/obstacleStates.ts';
import type { Obstacles } from '../obstacles/obstacles.ts';
import { watchResponses } from '../obstacles/watchResponses.ts';
import type { Recorder } from '../recorder.ts';
import type { Watchdog } from '../recording/mapping.ts';
import type { AsyncResources } from '../tasks/asyncResources.ts';
import { type OnConnectionEnd, recordConnectionEnds } from './connectionEnds.ts';
import { followHandles } from './handleOrigins.ts';
import { OpenHandles } from './openHandles.ts';
import { watchAnswers } from './secondAnswers.ts';
import { sampleStalls } from './stallStacks.ts';
import { UserStacks } from './userStacks.ts';

interface StackDependencies {
  readonly contract: LaunchContract;
  readonly recorder: Recorder;
  readonly resources: AsyncResources;
  readonly stallDetector: StallDetector;
  readonly loading: Loading | undefined;
  readonly obstacles: Obstacles;
  readonly watchdog: Watchdog | undefined;
}

export interface StackRecords {
  readonly handles: OpenHandles;
  readonly onConnectionEnd: OnConnectionEnd;
  /** To be called when an HTTP server has received a request. */
  onRequest(): void;
}

/** Undefined if stacks can't be read. */
export function installStacks({
  contract,
  recorder,
  resources,
  stallDetector,
  loading,
  obstacles,
  watchdog,
}: StackDependencies): StackRecords | undefined {
  if (loading?.places === undefined) return undefined;
  const stacks = new UserStacks(recorder, loading.places);
  const handles = new OpenHandles(recorder, stacks);
  const origins = followHandles(resources, stacks, handles);
  resources.onInit(['PROCESSWRAP'], (_asyncId, _type, handle) => {
    const frame = origins.get(handle)?.[0];
    obstacles.watch(handle, () => stacks.siteOf(frame), stateOfChild);
  });
  watchResponses(obstacles, stacks);
  const onRequest = watchAnswers(recorder, stacks, loading.registerPatch);
  stallDetector.listener = watchdog && sampleStalls(watchdog, contract, recorder, stacks);
  return { handles, onRequest, onConnectionEnd: recordConnectionEnds(recorder, stacks, origins) };
}

// Replays the observations of jobs: functions that a lock or a limiter calls when it is their turn.

import { observationKinds } from '../../model/kinds/observationKinds.ts';
import { codeOf } from '../../model/vocabulary.ts';
import { taskCode } from '../codes.ts';
import type { ThreadTasks } from '../thread/threadTasks.ts';

interface ObservedJob {
  readonly kind: number;
  readonly task: number;
  readonly promise: number;
}

const queued = codeOf(observationKinds, 'jobQueued');
const started = codeOf(observationKinds, 'jobStarted');
const returned = codeOf(observationKinds, 'jobReturned');

export function isJobWithPromise(kind: number): boolean {
  return kind === queued || kind === returned;
}

/** In `limit(() => load(page))`, the job is the call of `load`. */
export function resolveJob({ promises, tasks }: ThreadTasks, job: ObservedJob): ObservedJob {
  const owner = promises.owner[job.promise];
  return job.kind === returned && tasks.kind[owner] === taskCode['async function'] ? { kind: started, task: owner, promise: 0 } : job;
}

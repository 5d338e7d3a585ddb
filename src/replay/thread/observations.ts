// Replays the observations of one thread: decodes their fields, and converts the ids in them.

import { taskCode } from '../../model/codes.ts';
import type { Ids, StoredValue } from '../../model/facts/fields.ts';
import { type Observation, observationKinds, observationTypes } from '../../model/facts/observations.ts';
import { replayWebLock } from '../synchronization/webLocks.ts';
import type { ThreadTasks } from './threadTasks.ts';

/** Null if the kind, or a name in a field, is from a newer release. */
export function decodeObservation(
  thread: ThreadTasks,
  ids: Ids,
  code: number,
  site: number,
  values: readonly StoredValue[],
): Observation | null {
  const kind = observationKinds[code];
  const task = thread.stack.task < 0 ? thread.root : thread.stack.task;
  if (kind === undefined || task < 0) return null;
  const { fields } = observationTypes[kind];
  const observation = fields.decode(values, ids, {
    kind,
    timeNs: thread.nowNs,
    task,
    source: ids.site(site),
  }) as Observation;
  if (!fields.knowsNames(values)) return null;
  if (observation.kind === 'signalAborted')
    return { ...observation, isForCall: thread.tasks.kind[thread.promises.owner[observation.promise]] === taskCode['async function'] };
  // In `limit(() => load(page))`, the job is the call of `load`.
  const owner = observation.kind === 'jobReturned' ? thread.promises.owner[observation.promise] : -1;
  const isCall = observation.kind === 'jobReturned' && thread.tasks.kind[owner] === taskCode['async function'];
  return isCall ? { ...observation, kind: 'jobStarted', task: owner, promise: 0 } : replayWebLock(thread, observation);
}

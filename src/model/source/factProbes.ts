// What the probe `l` can report. The position of a name is its code in instrumented source.

/** Each but `lockComputed` becomes the observation of the same name. */
export const lockProbes = [
  'lockRequested',
  'lockGranted',
  'lockGrantedToCallback',
  'lockReleased',
  'poolUsed',
  'jobQueued',
  'jobStarted',
  'jobReturned',
  'nestedJobQueued',
  'leaseRequested',
  'leaseGranted',
  'watchRequested',
  'promiseKept',
  'lockComputed',
] as const;

/** Each passes a response that the tracer watches. */
const obstacleProbes = ['unansweredRequest', 'responseKept'] as const;

/** See transform/duties. */
const dutyProbes = ['callbackSkipped', 'callbackCalled', 'flagLeft', 'flagTested', 'flagChanged', 'callbackRepeated'] as const;
const continuationProbes = ['continuationPassed', 'continuationCalled', 'stepCompleted'] as const;
export type DutyProbe = (typeof dutyProbes | typeof continuationProbes)[number];

/** See tracer/features/nodes/stateFollower.ts, which relies on their order. */
const stateProbes = ['stateAssigned', 'stateConstant', 'stateFile'] as const;
export type StateProbe = (typeof stateProbes)[number];

export type FactProbe =
  (typeof lockProbes | typeof obstacleProbes)[number] | DutyProbe | 'listenerPassed' | 'senderCalled' | 'senderResumed' | StateProbe;
export const factProbes: readonly FactProbe[] = [
  ...lockProbes,
  ...obstacleProbes,
  ...dutyProbes,
  'listenerPassed',
  'senderCalled',
  'senderResumed',
  ...continuationProbes,
  ...stateProbes,
];

/**
 * What the probe of an assignment to a field of `--node-state` knows about the object or variable that has the field.
 * - `holder`: it has the state. `newHolder`: it also takes the place of an earlier one.
 * - `alias`: it is reached through a parameter or a local variable, and counts only if it is the known holder.
 * - `onlyAlias`: as `alias`, in a file that assigns in no other way. It has the state unless a `holder` exists.
 * - `whole`: it is the first value of a state that is replaced as a whole. `nextWhole`: it is assigned to such a state.
 * - `candidate`: it was created with the field, and nothing assigns to that. `nextCandidate`: it replaces the one of the same name.
 * - `made`: it is a copy or the result of a call, and is kept. If it has the field, an `onlyAlias` may be this object or its rival.
 * - `madeLocally`: as `made`, in a local or reassigned variable of a file with a template. It may be a message, so it is no rival.
 */
export type StateClaim =
  'holder' | 'newHolder' | 'alias' | 'onlyAlias' | 'whole' | 'nextWhole' | 'candidate' | 'nextCandidate' | 'made' | 'madeLocally';

const roleWords = ['role', 'state', 'status', 'phase', 'mode', 'stage', 'behavio'];

/** Whether a field of this name has one of a few kinds as its value, and not a peer or a quantity. */
export function isRoleName(name: string): boolean {
  // The traced program may have replaced the methods of arrays.
  const lower = name.toLowerCase();
  for (let at = 0; at < roleWords.length; at++) if (lower.includes(roleWords[at]!)) return true;
  return false;
}

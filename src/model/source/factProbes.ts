// What the probe `l` can report. The position of a name is its code in instrumented source.

/** Each becomes the observation of the same name. */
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
] as const;

/** Each passes a response that the tracer watches. */
const obstacleProbes = ['unansweredRequest', 'responseKept'] as const;

/** See transform/duties. */
const dutyProbes = ['callbackSkipped', 'callbackCalled', 'flagLeft', 'flagTested', 'flagChanged', 'callbackRepeated'] as const;
export type DutyProbe = (typeof dutyProbes)[number];

export type FactProbe = (typeof lockProbes | typeof obstacleProbes)[number] | DutyProbe | 'listenerPassed' | 'stateAssigned';
export const factProbes: readonly FactProbe[] = [...lockProbes, ...obstacleProbes, ...dutyProbes, 'listenerPassed', 'stateAssigned'];

/**
 * What the probe `stateAssigned` knows about the object or variable that has the field.
 * - `holder`: it has the state. `newHolder`: it also takes the place of an earlier one.
 * - `alias`: it is reached through a parameter or a local variable, and counts only if it is the known holder.
 * - `onlyAlias`: as `alias`, in a file that assigns in no other way. It has the state unless a `holder` exists.
 * - `candidate`: it was created with the field, and nothing assigns to that. `nextCandidate`: it replaces the one of the same name.
 */
export type StateClaim = 'holder' | 'newHolder' | 'alias' | 'onlyAlias' | 'candidate' | 'nextCandidate';

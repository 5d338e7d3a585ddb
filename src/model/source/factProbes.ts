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
] as const;

/** Each passes an object that the tracer watches: a stream, a response or an emitter. */
const obstacleProbes = ['unfinishedWrite', 'unansweredRequest', 'responseKept', 'unheardEvent', 'lateListener'] as const;

export type FactProbe = (typeof lockProbes | typeof obstacleProbes)[number] | 'listenerPassed';
export const factProbes: readonly FactProbe[] = [...lockProbes, ...obstacleProbes, 'listenerPassed'];

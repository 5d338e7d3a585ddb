// The kinds of sites and observations of format 1, by their codes.

// biome-ignore format: a list that never changes
export const firstSiteKinds: readonly string[] = [
  'async function', 'async generator', 'await', 'for await', 'yield', 'call', 'error', 'ignored line', 'ignored file', 'dropped',
  'dropped in try', 'used as value', 'first step', 'next step', 'loop step', 'rest of step', 'access', 'lock', 'awaited event',
  'destructured', 'caller', 'predicate result', 'not returned', 'returned in try', 'returned before cleanup', 'named callback',
  'awaited callback API', 'possible loop step', 'timer callback',
];

// biome-ignore format: a list that never changes
export const firstObservationKinds: readonly string[] = [
  'unknown', 'ignoredPromise', 'firstAccess', 'otherWrite', 'secondAccess', 'missingContext', 'foreignContext', 'stallFrame',
  'errorFrame', 'handleCreated', 'handlesOpen', 'handlesReleased', 'connectionClosed', 'connectionFailed', 'firstAnswer',
  'secondAnswer', 'lockRequested', 'lockGranted', 'lockGrantedToCallback', 'lockReleased', 'poolUsed', 'jobQueued', 'jobStarted',
  'jobReturned', 'lockLimitReached', 'timedSleep', 'leaseRequested', 'leaseGranted', 'unreadOutput', 'openInput', 'unreadResponse',
  'pausedResponse', 'unfinishedWrite', 'unreadTransform', 'unansweredRequest', 'obstacleCleared', 'unheardEvent', 'lateListener',
  'nestedJobQueued', 'watchRequested', 'listenerPassed', 'omittedRequests',
];

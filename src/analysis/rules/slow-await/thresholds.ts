// The thresholds of the rule `slow-await`.

import { count, duration, share, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<
  'minRequestNs' | 'minTestNs' | 'minRunNs' | 'minLongestPart' | 'minQueuedNs' | 'minHeldWaitNs' | 'minHolds'
> = {
  minRequestNs: duration(100e6, 'A request counts as slow if it takes at least this long, because users then notice the delay.'),
  minTestNs: duration(1e9, 'A test counts as slow if it takes at least this long. Shorter tests are common and harmless.'),
  minRunNs: duration(250e6, 'A run counts as slow if it takes at least this long, not counting its start-up.'),
  minLongestPart: share(
    1 / 4,
    'The longest wait at a line must be this share of all waiting at that line. Otherwise the line is not slow, but only runs often.',
  ),
  minQueuedNs: duration(500e6, 'A call must have waited this long for a mutex. Shorter waits are normal for a mutex.'),
  minHeldWaitNs: duration(
    50e6,
    'An await of a call that holds the mutex counts if it takes at least this long. Shorter awaits are normal under a lock.',
  ),
  minHolds: count(
    3,
    'At least this many calls must have waited at the line while they held the mutex. A single slow call is often an initialization that the others need.',
  ),
};

// The thresholds of the rule `slow-await`.

import { count, duration, share, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<
  'minRequestNs' | 'minTestNs' | 'minRunNs' | 'minLongestPart' | 'minQueuedNs' | 'minHeldWaitNs' | 'minHolds'
> = {
  minRequestNs: duration(100e6, 'A request is slow from this time on, at which users notice it.'),
  minTestNs: duration(1e9, 'A test is slow from this time on. Shorter ones are common, and harmless.'),
  minRunNs: duration(250e6, 'A run is slow from this time on, not counting its start-up.'),
  minLongestPart: share(
    1 / 4,
    "The longest wait at the line must be this part of the line's time. Otherwise the line is frequent, not slow.",
  ),
  minQueuedNs: duration(500e6, 'A call must have waited this long for a mutex. Shorter queues are what a mutex is for.'),
  minHeldWaitNs: duration(50e6, 'A wait of a holder counts from this length on. Shorter ones are the ordinary work under a lock.'),
  minHolds: count(3, 'So many holders must have waited at the line. A single slow one is often an initialization that the others need.'),
};

// The thresholds of the rule `resource-exhausted`.

import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minHeldNs' | 'minTimeoutNs'> = {
  minHeldNs: duration(
    1e9,
    'Unless a call has timed out, every open transaction must be at least this old. A newer transaction shows that the pool still hands out connections.',
  ),
  minTimeoutNs: duration(5e7, 'A failed attempt to acquire a resource counts as a timeout only if it waited at least this long.'),
};

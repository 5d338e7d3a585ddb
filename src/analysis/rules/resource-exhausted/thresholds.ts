// The thresholds of the rule `resource-exhausted`.

import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minHeldNs' | 'minTimeoutNs'> = {
  minHeldNs: duration(
    1e9,
    'Unless a call has failed, all transactions must be this old. A younger one shows that the pool still serves calls.',
  ),
  minTimeoutNs: duration(5e7, 'A request for a resource that fails sooner did not wait for a timeout.'),
};

// The thresholds of the rule `out-of-memory`.

import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'lastCollectionsNs'> = {
  lastCollectionsNs: duration(
    10e9,
    'The last garbage collections can take this long, and no buffer grows meanwhile. One that stopped growing this much earlier can still be the cause.',
  ),
};

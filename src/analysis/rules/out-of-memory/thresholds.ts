// The thresholds of the rule `out-of-memory`.

import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'lastCollectionsNs'> = {
  lastCollectionsNs: duration(
    10e9,
    'A buffer is named as the cause if it still grew in the second half of the run, or up to this time before that half. The last garbage collections can take so long, and nothing grows meanwhile.',
  ),
};

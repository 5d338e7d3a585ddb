// The thresholds of the rule `out-of-memory`.

import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'lastCollectionsNs'> = {
  lastCollectionsNs: duration(
    10e9,
    'The buffer of a stream is named as the cause if it last grew in the second half of the run, or at most this long before it. The margin allows for the final garbage collections, during which no buffer grows.',
  ),
};

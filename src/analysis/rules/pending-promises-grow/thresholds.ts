// The thresholds of the rule `pending-promises-grow`.

import { count, duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minGrowthNs' | 'minSlowdown'> = {
  minGrowthNs: duration(300e6, 'If the promises do settle, their number must grow for this long. A shorter growth is only a burst.'),
  minSlowdown: count(10, 'The slowest of them must then take this many times as long as the first, which shows that they queue.'),
};

// The thresholds of the rule `pending-promises-grow`.

import { count, duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minGrowthNs' | 'minSlowdown'> = {
  minGrowthNs: duration(
    300e6,
    'If the promises settle eventually, the number of pending ones must keep growing for at least this long. A shorter growth is only a burst.',
  ),
  minSlowdown: count(
    10,
    'If the promises settle eventually, the slowest must take this many times as long as the first, which shows that they wait in a queue.',
  ),
};

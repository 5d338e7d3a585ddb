// The thresholds of the rule `event-loop-blocked`.

import { defaultThresholds } from '../../../model/contract/launch.ts';
import { count, duration, share, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<
  'minStallNs' | 'noticeableNs' | 'minEndlessNs' | 'minSuspiciousNs' | 'notableShare' | 'minRounds' | 'minStartNs' | 'maxRoundNs'
> = {
  minStallNs: duration(defaultThresholds.stallNs, 'A callback that takes this long is a stall, as a long task is in browsers.'),
  noticeableNs: duration(200e6, 'From this length on, users notice the delay, and the finding is a warning.'),
  minEndlessNs: duration(
    500e6,
    'A stall that lasts until its process is killed must have taken this long. A shorter one may have been about to end.',
  ),
  minSuspiciousNs: duration(
    1e9,
    'On a busy machine, such a stall is only information unless it has run for this long. Shorter work may only seem endless.',
  ),
  notableShare: share(1 / 4, 'The finding mentions the wait for a CPU if that took this part of the stall.'),
  minRounds: count(50, 'A loop of microtasks or ticks needs this many rounds. Fewer are an ordinary chain of promises.'),
  minStartNs: duration(1e9, 'Before the first callback, such a loop must last this long, because loading modules looks alike.'),
  maxRoundNs: duration(
    5e6,
    'Its rounds then take at most this long on average. Slower ones may have waited for something that has no callback.',
  ),
};

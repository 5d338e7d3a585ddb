// The thresholds of the rule `event-loop-blocked`.

import { defaultThresholds } from '../../../model/contract/launch.ts';
import { count, duration, share, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<
  'minStallNs' | 'noticeableNs' | 'minEndlessNs' | 'minSuspiciousNs' | 'notableShare' | 'minRounds' | 'minStartNs' | 'maxRoundNs'
> = {
  minStallNs: duration(defaultThresholds.stallNs, 'A callback that takes this long is a stall, as a long task is in browsers.'),
  noticeableNs: duration(
    200e6,
    'A stall of at least this length is a warning, because users notice the delay. A stall that mostly waited for a CPU counts only if its code took this long.',
  ),
  minEndlessNs: duration(
    500e6,
    'A stall that lasts until its process is killed is reported only if it took at least this long. A shorter one may have been about to end.',
  ),
  minSuspiciousNs: duration(
    1e9,
    'On a busy machine, a stall that lasts until the process is killed is a warning only if the code has used a CPU for this long.',
  ),
  notableShare: share(1 / 4, 'The finding mentions the wait for a CPU if that wait was at least this share of the stall.'),
  minRounds: count(
    50,
    'A loop of microtasks or ticks is reported only after this many rounds. Fewer rounds are an ordinary chain of promises.',
  ),
  minStartNs: duration(
    1e9,
    'Before the first callback of the program, a loop of microtasks or ticks must last this long, because loading modules looks similar.',
  ),
  maxRoundNs: duration(
    5e6,
    'The rounds of a loop of microtasks or ticks must take at most this long on average. Slower rounds may have waited for something that has no callback.',
  ),
};

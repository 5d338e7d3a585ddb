// The thresholds of the rule `pool-size`.

import { count, duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<
  'minComputationNs' | 'minFileOperationNs' | 'minQueuedNs' | 'minWorkersPerCpu' | 'minRunningNs' | 'minCrowdedNs'
> = {
  minComputationNs: duration(
    10e6,
    'A computation occupies a thread of the pool if it takes this long. Shorter ones leave the pool free for most of the time.',
  ),
  minFileOperationNs: duration(100e6, 'The same for a file operation. On a busy machine, any of them can take tens of milliseconds.'),
  minQueuedNs: duration(100e6, 'A request must have waited this long for a thread of the pool. Shorter waits occur in any burst.'),
  minWorkersPerCpu: count(3, 'So many workers per CPU must be busy at once. A few more than there are CPUs do no harm.'),
  minRunningNs: duration(
    250e6,
    'A worker counts as busy from this CPU time on, which is more than its start takes. Unlike the wait for a CPU, it does not depend on other programs.',
  ),
  minCrowdedNs: duration(500e6, 'They must be busy together for this long, so that workers which replace each other do not count.'),
};

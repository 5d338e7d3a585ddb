// The thresholds of the rule `pool-size`.

import { count, duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<
  'minComputationNs' | 'minFileOperationNs' | 'minQueuedNs' | 'minWorkersPerCpu' | 'minRunningNs' | 'minCrowdedNs'
> = {
  minComputationNs: duration(
    10e6,
    'A computation counts as occupying a thread of the libuv thread pool if it takes this long. Shorter ones leave the pool free for most of the time.',
  ),
  minFileOperationNs: duration(
    100e6,
    'A file operation counts as occupying a thread of the pool if it takes this long. On a busy machine, any file operation can take tens of milliseconds.',
  ),
  minQueuedNs: duration(100e6, 'A request must have waited this long for a thread of the pool. Shorter waits occur in any burst.'),
  minWorkersPerCpu: count(3, 'At least this many workers per CPU must be busy at the same time. A few more workers than CPUs do no harm.'),
  minRunningNs: duration(
    250e6,
    'A worker counts as busy once it has used this much CPU time, which is more than it needs to start. Unlike the wait for a CPU, CPU time does not depend on other programs.',
  ),
  minCrowdedNs: duration(
    500e6,
    'The workers must be busy at the same time for this long, so that workers which replace each other do not count.',
  ),
};

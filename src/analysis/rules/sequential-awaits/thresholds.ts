// The thresholds of the rule `sequential-awaits`.

import { count, duration, share, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minSavingNs' | 'minSavingShare' | 'minMedianIdleNs' | 'minQueries' | 'minWaitedShare'> = {
  minSavingNs: duration(25e6, 'Starting the calls together must save this much. Less is not worth a change.'),
  minSavingShare: share(0.25, 'Starting the calls together must also save this share of their total time.'),
  minMedianIdleNs: duration(
    1.5e6,
    'The calls must typically wait this long. Shorter waits, as for a cached file, are mostly work of other threads or a wait for a CPU.',
  ),
  minQueries: count(10, 'A loop must send the same command this often. A few repetitions are often written out on purpose.'),
  minWaitedShare: share(
    0.5,
    'A loop that repeats a command must spend this share of its time on the commands. That excludes polling loops, which mostly sleep.',
  ),
};

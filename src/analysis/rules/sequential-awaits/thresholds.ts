// The thresholds of the rule `sequential-awaits`.

import { count, duration, share, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minSavingNs' | 'minSavingShare' | 'minMedianIdleNs' | 'minQueries' | 'minWaitedShare'> = {
  minSavingNs: duration(25e6, 'Starting the calls together must save this much. Less is not worth a change.'),
  minSavingShare: share(0.25, 'It must also save this part of the time of the series.'),
  minMedianIdleNs: duration(
    1.5e6,
    'The calls must typically wait this long. Shorter waits, as for a cached file, are mostly work of other threads or a wait for a CPU.',
  ),
  minQueries: count(10, 'A loop must send the same command this often. A few repetitions are often written out on purpose.'),
  minWaitedShare: share(0.5, 'Such a loop must spend this part of its time on the commands. The rest of a loop that polls is its pause.'),
};

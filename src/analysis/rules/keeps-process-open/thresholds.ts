// The thresholds of the rule `keeps-process-open`.

import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minDelayNs'> = {
  minDelayNs: duration(
    900e6,
    'The rule reports a timeout that delayed the exit at least this long. The value is just below the common timeout of one second.',
  ),
};

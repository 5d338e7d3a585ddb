// The thresholds of the rule `keeps-process-open`.

import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minDelayNs'> = {
  minDelayNs: duration(
    900e6,
    'A timeout must have delayed the exit this long. That is a little less than a second, which is a common timeout.',
  ),
};

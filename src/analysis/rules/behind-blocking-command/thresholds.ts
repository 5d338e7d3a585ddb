// The thresholds of the rule `behind-blocking-command`.

import { minBlockedNs } from '../../../model/trace/commands.ts';
import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minDelayNs'> = {
  minDelayNs: duration(
    minBlockedNs,
    'A command must have waited this long behind a blocking one. Shorter delays happen on any shared connection.',
  ),
};

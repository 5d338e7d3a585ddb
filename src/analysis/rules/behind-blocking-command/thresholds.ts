// The thresholds of the rule `behind-blocking-command`.

import { minBlockedNs } from '../../../model/trace/commands.ts';
import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minDelayNs'> = {
  minDelayNs: duration(
    minBlockedNs,
    'The rule reports a command that waited at least this long behind a blocking command. Shorter delays happen on any shared connection.',
  ),
};

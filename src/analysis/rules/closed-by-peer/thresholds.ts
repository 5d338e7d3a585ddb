// The thresholds of the rule `closed-by-peer`.

import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'maxNoticeNs' | 'maxPortAgeNs'> = {
  maxNoticeNs: duration(2e9, 'An error of a client is attributed to the exit of its server only if it occurs within this time.'),
  maxPortAgeNs: duration(10e9, 'The error must follow the close within this time. Later, the same ports may belong to another connection.'),
};

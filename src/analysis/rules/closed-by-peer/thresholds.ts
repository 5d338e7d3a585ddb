// The thresholds of the rule `closed-by-peer`.

import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'maxNoticeNs' | 'maxPortAgeNs'> = {
  maxNoticeNs: duration(2e9, 'A client notices the end of its server within this time. A later error has another cause.'),
  maxPortAgeNs: duration(10e9, 'The error must follow the close within this time. Later, the same ports may belong to another connection.'),
};

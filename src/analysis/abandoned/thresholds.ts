// How long work may go on after its caller has given up.

import { duration, type Thresholds } from '../findings/threshold.ts';

export const thresholds: Thresholds<'promptNs' | 'noticeableNs'> = {
  promptNs: duration(
    20e6,
    'A cancelled call needs only a few turns of the event loop. Work that ends within this time after its caller gave up has ended promptly, whatever it did.',
  ),
  noticeableNs: duration(100e6, 'Work without an effect only costs time, so it is reported if it goes on for at least this long.'),
};

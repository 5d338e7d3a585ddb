// The thresholds of the rule `continues-after-timeout`.

import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'cancellationNs'> = {
  cancellationNs: duration(
    20e6,
    'A cancelled handler needs only a few turns of the event loop, so it ends within this time after its connection. One that lasts longer has continued.',
  ),
};

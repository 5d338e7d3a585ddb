// The thresholds of the rule `listeners-pile-up`.

import { count, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minListeners'> = {
  minListeners: count(
    30,
    'The rule reports an event that has at least this many listeners. That is three times the number at which Node.js warns by default.',
  ),
};

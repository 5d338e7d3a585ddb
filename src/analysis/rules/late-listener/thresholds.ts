// The thresholds of the rule `late-listener`.

import { duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'maxHandOverNs'> = {
  maxHandOverNs: duration(
    20e6,
    'If nothing else links an emitter to a handler, the handler must be called within this time after its creation. An older emitter is probably shared, and its earlier events were meant for others.',
  ),
};

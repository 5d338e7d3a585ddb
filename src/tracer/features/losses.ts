// Records what the budgets have refused, and the errors that hooks and probes have caught without a stack left to report them.

import { tracerLimits } from '../../model/kinds/tracerLimits.ts';
import { fail, isStackOverflow } from '../base/guard.ts';
import { refusals } from '../base/refusals.ts';
import { failedCalls } from '../base/stackOverflow.ts';
import type { Feature } from '../sources/feature.ts';

export const losses: Feature = {
  name: 'limits',
  level: 'watch',
  start({ recorder }) {
    const recorded = { ...refusals };
    const record = (isRepeated: boolean): void => {
      const error = failedCalls.lastError;
      failedCalls.lastError = undefined;
      if (error !== undefined && !isStackOverflow(error)) fail('calls', error);
      for (let at = 0; at < tracerLimits.length; at++) {
        const limit = tracerLimits[at]!;
        const count = refusals[limit];
        if (count !== recorded[limit] || (isRepeated && count > 0)) recorder.observe('limitReached', 0, { limit, count }, true);
        recorded[limit] = count;
      }
    };
    return { statesRead: () => record(false), checkpoint: () => record(true) };
  },
};

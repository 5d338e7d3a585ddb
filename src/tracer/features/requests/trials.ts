// Records the steps of `explore --duplicate`, which the scheduler publishes.

import { type TrialMessage, trialChannel } from '../../../model/schedule/trials.ts';
import { subscribe } from '../../base/guard.ts';
import type { Tracer } from '../../sources/feature.ts';
import { effectReaderOf } from '../../sources/outsideEffects.ts';
import { Connection } from './connection.ts';
import { createNameLimit, normalizePath, urlPathOf } from './frameworkRoutes.ts';

export function recordTrials(tracer: Tracer): void {
  const { recorder } = tracer;
  const nameOf = createNameLimit();
  subscribe<TrialMessage>('requests', trialChannel, ({ step, trial, copy = 'first', response, target, effect }) => {
    if (effect !== undefined) {
      const read = effectReaderOf(tracer)(effect);
      if (read !== undefined) recorder.observe('trialStep', read.site, { step, trial, copy, requestNs: 0, route: read.target });
      return;
    }
    const requestNs = response === undefined ? 0 : Connection.arrivalOf(response);
    const route = target === undefined ? '' : nameOf(target.method, normalizePath(urlPathOf(target.url)));
    recorder.observe('trialStep', 0, { step, trial, copy, requestNs, route });
  });
}

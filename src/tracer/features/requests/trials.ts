// Records the steps of `explore --duplicate`, which the scheduler publishes.

import { type TrialMessage, trialChannel } from '../../../model/schedule/trials.ts';
import { subscribe } from '../../base/guard.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { Connection } from './connection.ts';
import { createNameLimit, normalizePath, urlPathOf } from './frameworkRoutes.ts';

export function recordTrials(recorder: Recorder): void {
  const nameOf = createNameLimit();
  subscribe<TrialMessage>('requests', trialChannel, ({ step, trial, copy = 'first', response, target }) => {
    const requestNs = response === undefined ? 0 : Connection.arrivalOf(response);
    const route = target === undefined ? '' : nameOf(target.method, normalizePath(urlPathOf(target.url)));
    recorder.observe('trialStep', 0, { step, trial, copy, requestNs, route });
  });
}

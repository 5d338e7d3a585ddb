// The probe around calls that acquire or release a lock: see transform/locks.

import { observationKinds } from '../../model/kinds/observationKinds.ts';
import { codeOf } from '../../model/vocabulary.ts';
import { util } from '../patching/nodeUtil.ts';
import { PromiseStamp } from '../tasks/promiseStamp.ts';
import type { Recorder } from '../recorder.ts';
import { LockIds, type Path } from './lockIds.ts';

/** `kind`: code in `observationKinds`. `operands`: the value of the probed expression and, for some kinds, the path to the lock. */
export type LockProbe = (site: number, kind: number, operands: readonly unknown[]) => readonly unknown[];

const maxObservations = 300_000;
const limitReached = codeOf(observationKinds, 'lockLimitReached');
const jobQueued = codeOf(observationKinds, 'jobQueued');
const jobReturned = codeOf(observationKinds, 'jobReturned');
const leaseRequested = codeOf(observationKinds, 'leaseRequested');
const nestedJobQueued = codeOf(observationKinds, 'nestedJobQueued');
const { isPromise } = util.types;

export function createLockProbe(recorder: Recorder): LockProbe {
  const ids = new LockIds();
  let count = 0;
  return (site, kind, operands) => {
    if (count === maxObservations) return operands;
    const value = operands[0];
    const recordsPromise = kind === jobQueued || kind === jobReturned || kind === leaseRequested || kind === nestedJobQueued;
    const promise = recordsPromise && isPromise(value) ? PromiseStamp.of(value) : 0;
    recorder.observe(kind, site, operands.length > 1 ? ids.idAt(operands[1] as Path) : 0, promise);
    if (++count === maxObservations) recorder.observe(limitReached, 0, 0);
    return operands;
  };
}

// The probe around calls that acquire or release a lock: see transform/locks.

import { lockProbes } from '../../../model/source/factProbes.ts';
import { util } from '../../base/nodeUtil.ts';
import { PromiseStamp } from '../../base/promiseStamp.ts';
import { refuse } from '../../base/refusals.ts';
import { SiteBudgets } from '../../base/siteBudgets.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Operand } from '../sharedState/operands.ts';
import { lockIdAt } from './lockIds.ts';

/** `kind`: code in `factProbes`. `operands`: the value of the probed expression and, for some kinds, the path to the lock. */
export type LockProbe = (site: number, kind: number, operands: readonly unknown[]) => readonly unknown[];

const maxObservations = 300_000;
const maxKeptPerSecond = 200;
const { isPromise } = util.types;

export function createLockProbe(recorder: Recorder): LockProbe {
  const keptBudgets = new SiteBudgets(recorder.clock, maxKeptPerSecond);
  let count = 0;
  return (site, code, operands) => {
    const kind = lockProbes[code]!;
    const value = operands[0];
    if (kind === 'promiseKept') {
      const promise = recorder.hasFullDetail && keptBudgets.take(site) && isPromise(value) ? PromiseStamp.of(value) : 0;
      if (promise !== 0) recorder.observe(kind, site, { promise });
      return operands;
    }
    if (count === maxObservations) return refuse('locks') ?? operands;
    const recordsPromise = kind === 'jobQueued' || kind === 'jobReturned' || kind === 'leaseRequested' || kind === 'nestedJobQueued';
    const promise = recordsPromise && isPromise(value) ? PromiseStamp.of(value) : 0;
    recorder.observe(kind, site, { lock: operands.length > 1 ? lockIdAt(operands[1] as Operand) : 0, promise });
    if (++count === maxObservations) recorder.observe('lockLimitReached', 0, {});
    return operands;
  };
}

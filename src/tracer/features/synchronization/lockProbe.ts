// The probe around calls that acquire or release a lock: see transform/locks.

import { lockProbes } from '../../../model/source/factProbes.ts';
import { refuse } from '../../base/refusals.ts';
import { SiteBudgets } from '../../base/siteBudgets.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Promises } from '../../tasks/promises.ts';
import type { Operand } from '../sharedState/operands.ts';
import { bindPath, lockIdAt } from './lockIds.ts';

/** `kind`: code in `factProbes`. `operands`: the value of the probed expression and, for some kinds, the path to the lock. */
export type LockProbe = (site: number, kind: number, operands: readonly unknown[]) => readonly unknown[];

const maxObservations = 300_000;
const maxKeptPerSecond = 200;

export function createLockProbe(recorder: Recorder, promises: Promises): LockProbe {
  const keptBudgets = new SiteBudgets(recorder.clock, maxKeptPerSecond);
  let count = 0;
  return (site, code, operands) => {
    const kind = lockProbes[code]!;
    const value = operands[0];
    if (kind === 'lockComputed') {
      bindPath(operands[1] as Operand, value, operands[2] === true);
      return operands;
    }
    if (kind === 'promiseKept') {
      const promise = recorder.hasFullDetail && keptBudgets.take(site) ? promises.idOf(value) : 0;
      if (promise !== 0) recorder.observe(kind, site, { promise });
      return operands;
    }
    if (count === maxObservations) return refuse('locks') ?? operands;
    const recordsPromise = kind === 'jobQueued' || kind === 'jobReturned' || kind === 'leaseRequested' || kind === 'nestedJobQueued';
    const promise = recordsPromise ? promises.idOf(value) : 0;
    recorder.observe(kind, site, { lock: operands.length > 1 ? lockIdAt(operands[1] as Operand) : 0, promise });
    if (++count === maxObservations) recorder.observe('lockLimitReached', 0, {});
    return operands;
  };
}

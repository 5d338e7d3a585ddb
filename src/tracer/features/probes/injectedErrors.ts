// Lets an `await` throw for `explore --retry`. No other probe ever throws into the program.

import type { Tracer } from '../../sources/feature.ts';
import { findInjector } from '../../sources/injector.ts';
import type { Probes } from './probes.ts';

export function withInjectedErrors(probes: Probes, { contract }: Tracer): Probes {
  if (!contract.hasInjector) return probes;
  // Only the probe of an `await` has a value.
  const r = <T>(task: number, ...values: [T]): T => {
    const value = probes.r(task, values[0]);
    const injector = findInjector(contract);
    const error = values.length > 0 ? injector?.resume() : injector?.recover();
    if (error !== undefined) throw error;
    return value;
  };
  return { ...probes, r, q: r };
}

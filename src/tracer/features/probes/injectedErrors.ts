// Lets an `await` throw or stall for `explore --retry`. No other probe ever throws into the program.

import { siteKinds } from '../../../model/facts/sites.ts';
import type { Tracer } from '../../sources/feature.ts';
import { findInjector } from '../../sources/injector.ts';
import { topicOf } from '../../sources/topics.ts';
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
  const awaits = followAwaitSites();
  const withStall =
    (suspend: Probes['s']): Probes['s'] =>
    (task, site, value) => {
      const awaited = suspend(task, site, value);
      const injector = awaits.has(site) ? findInjector(contract) : undefined;
      return injector === undefined ? awaited : (injector.suspend(awaited) as typeof value);
    };
  return { ...probes, r, q: r, s: withStall(probes.s), w: withStall(probes.w) };
}

/** A `yield` has the same probe as an `await`, but its value must stay as it is. */
function followAwaitSites(): ReadonlySet<number> {
  const awaits = new Set<number>();
  topicOf('sitesAdded').listen('injected errors', (first, sites) => {
    for (const [at, { kind }] of sites.entries()) if (siteKinds[kind] === 'await') awaits.add(first + at);
  });
  return awaits;
}

// Records the `return` that hands on a promise or a thenable. It gives a query that its function does not await a line.

import { getPrototypeOf, isProxy } from '../../base/intrinsics.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Probes } from './probes.ts';

const { hasOwn } = Object;
/** A thread without services records only so many. They cover the calls that are made before the first command is sent. */
const maxReturnsWithoutCommands = 1000;

export function createReturnProbes(recorder: Recorder): Pick<Probes, 'Z' | 'L'> {
  let returnsLeft = maxReturnsWithoutCommands;
  return {
    Z: () => recorder.promises,
    L(site, promisesBefore, value) {
      const isWanted = recorder.hasCommands || returnsLeft > 0;
      if (!isWanted || !mayBeThenable(value)) return value;
      if (!recorder.hasCommands) returnsLeft--;

      const last = recorder.promises;
      recorder.observe('thenableReturned', site, { first: last > promisesBefore ? promisesBefore + 1 : 0, last }, true);
      return value;
    },
  };
}

/** Runs no getter and no trap of the program. */
function mayBeThenable(value: unknown): boolean {
  if (typeof value !== 'object' && typeof value !== 'function') return false;
  for (let link: unknown = value; link !== null; link = getPrototypeOf(link))
    if (isProxy(link) || hasOwn(link as object, 'then')) return true;
  return false;
}

// Records the promises that are returned to code which drops them, or uses them as plain values.

import { util } from '../patching/nodeUtil.ts';
import type { Recorder } from '../recorder.ts';
import type { Promises } from '../tasks/promises.ts';
import type { Probes } from './probes.ts';

const { getOwnPropertyNames, getPrototypeOf } = Object;
const { isProxy } = util.types;
/** Bounds the cost in a hot loop. Sites whose ids differ by a multiple of `counters` share the limit. */
const maxChecksPerSite = 1000;
const counters = 0x10000;
/** A nested call that shares a counter can only hide promises. */
const startCounters = 256;

export function createIgnoredProbes(recorder: Recorder, promises: Promises): Pick<Probes, 'j' | 'I' | 'J'> {
  const checks = new Uint16Array(counters);
  const promisesBefore = new Float64Array(startCounters);
  return {
    j(site, value) {
      if (typeof value !== 'object' || checks[site % counters] === maxChecksPerSite) return value;
      checks[site % counters]!++;
      const id = promises.idOf(value);
      if (id !== 0 && isPlain(value)) recorder.observe('ignoredPromise', site, { newer: recorder.promises - id, alternatives: 0 });
      return value;
    },
    I(site) {
      promisesBefore[site % startCounters] = recorder.promises;
      return site;
    },
    J(site, value) {
      const newer = recorder.promises - promisesBefore[site % startCounters]! - 1;
      if (newer < 0 || checks[site % counters] === maxChecksPerSite) return value;
      checks[site % counters]!++;
      recorder.observe('ignoredPromise', site, { newer, alternatives: newer });
      return value;
    },
  };
}

/** Other promises have further uses, such as `cancel`. Works in every realm: a subclass has a longer chain of prototypes. */
function isPlain(promise: unknown): boolean {
  let link = promise;
  for (let step = 0; step < 3 && link !== null && !isProxy(link); step++) link = getPrototypeOf(link);
  return link === null && getOwnPropertyNames(promise).length === 0;
}

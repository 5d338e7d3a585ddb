// Keeps the program's `destroy` hooks from running before a held callback. Libraries such as cls-hooked would lose its context.

import { createHook } from 'node:async_hooks';
import { stepTraits } from '../../model/schedule/stepKinds.ts';
import type { Internals } from '../internals.ts';
import type { Arrival } from '../operations.ts';
import { proxyMethod } from '../proxyMethod.ts';

type Hook = Record<symbol, ((asyncId: number) => void) | undefined>;

export class DestroyHooks {
  /** By async id: the number of held callbacks, and the hooks that wait for them. */
  readonly #held = new Map<number, { count: number; readonly postponed: (() => void)[] }>();
  #hasHooks = false;

  constructor({ hooks: { symbols } }: Internals) {
    const wrapped = new WeakSet<Hook>();
    proxyMethod(Object.getPrototypeOf(createHook({})), 'enable', (enable, self) => {
      const hook = self as Hook;
      const destroy = hook[symbols.destroy_symbol];
      if (destroy !== undefined && !wrapped.has(hook)) {
        wrapped.add(hook);
        hook[symbols.destroy_symbol] = (asyncId) => {
          if (this.#held.has(asyncId)) this.#held.get(asyncId)!.postponed.push(() => destroy.call(hook, asyncId));
          else destroy.call(hook, asyncId);
        };
        this.#hasHooks = true;
      }
      return enable.call(hook);
    });
  }

  /** Returns an arrival that runs the postponed hooks after the last callback of its resource. Input is followed by a close callback. */
  postpone(asyncId: number, arrival: Arrival): Arrival {
    if (!this.#hasHooks || stepTraits[arrival.kind].isInput) return arrival;
    const entry = this.#held.get(asyncId) ?? { count: 0, postponed: [] };
    this.#held.set(asyncId, entry);
    entry.count++;
    const run: Arrival['run'] = (bytes) => {
      if (--entry.count === 0) this.#held.delete(asyncId);
      arrival.run(bytes);
      if (entry.count === 0) for (const destroy of entry.postponed) destroy();
    };
    return { ...arrival, run };
  }
}

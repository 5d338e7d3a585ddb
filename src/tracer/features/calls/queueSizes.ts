// Reads how many calls wait for a connection in an `http.Agent`, or in a pool or client of undici.

import { EventEmitter } from 'node:events';
import { guarded } from '../../base/guard.ts';
import { apply, defineProperty, getPrototypeOf } from '../../base/intrinsics.ts';
import { dataProperty, getSymbolProperty } from '../../base/properties.ts';
import { refuse } from '../../base/refusals.ts';
import type { Listening } from '../../sources/feature.ts';

export type ReadSize = (owner: object) => number;

export function queuedInAgent(agent: object): number {
  const requests = dataProperty(agent, 'requests') as Readonly<Record<string, readonly unknown[]>>;
  let count = 0;
  for (const name in requests) count += requests[name]!.length;
  return count;
}

const queuedInPool: ReadSize = (pool) => Number(getSymbolProperty(pool, 'queued'));
const queuedInClient: ReadSize = (client) =>
  (getSymbolProperty(client, 'queue') as readonly unknown[]).length - Number(getSymbolProperty(client, 'pending index'));

/** A pool without a limit opens a connection for each call. */
const maxSearchesPerHost = 20;
const maxHosts = 100;
// Captured at startup, because the program may replace them.
const { deleteProperty, get } = Reflect;

/** The calls in the queue of a pool are on no channel, and a client does not refer to its pool. But the pool repeats its event `connect`. */
export function followUndiciPools(add: (owner: object, host: string, read: ReadSize) => void): Listening['undiciConnected'] {
  const searches = new Map<string, number>();
  return (socket, host) => {
    const count = searches.get(host) ?? (searches.size < maxHosts ? 0 : maxSearchesPerHost);
    const client = getSymbolProperty(socket, 'client');
    if (count === maxSearchesPerHost) return refuse('details');
    if (typeof client !== 'object' || client === null) return;
    searches.set(host, count + 1);
    findEmitters(client, (emitters) => {
      const pool = emitters.find((each) => typeof getSymbolProperty(each, 'queued') === 'number');
      if (pool === undefined) add(client, host, queuedInClient);
      else if (getSymbolProperty(pool, 'connections')) add(pool, host, queuedInPool);
    });
  };
}

/** Patches `emit` of all dispatchers until the client's next call of it has returned, which follows at once. */
function findEmitters(client: object, found: (emitters: readonly object[]) => void): void {
  let base: object | null = client;
  while (base !== null && getPrototypeOf(base) !== EventEmitter.prototype) base = getPrototypeOf(base);
  if (base === null || Object.hasOwn(base, 'emit')) return;
  const emitters: object[] = [];
  function emit(this: object, ...args: unknown[]): unknown {
    const isOutermost = emitters.push(this) === 1;
    try {
      return apply(get(EventEmitter.prototype, 'emit'), this, args);
    } finally {
      if (isOutermost && deleteProperty(base!, 'emit')) guarded('outgoing calls', () => found(emitters));
    }
  }
  defineProperty(base, 'emit', { value: emit, configurable: true, writable: true });
}

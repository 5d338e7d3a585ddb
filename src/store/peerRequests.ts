// The small objects by which a run with a trigger asks its peers to upload the same seconds.

import { attempt } from '../model/attempt.ts';
import { folders, minuteOf } from './keys.ts';
import type { ObjectStore } from './objectStore.ts';
import type { Contacts } from './scanRun.ts';

export interface PeerRequest extends Contacts {
  readonly key: string;
}

export interface Polled {
  readonly requests: readonly PeerRequest[];
  /** Of the requests that could not be read. The next poll tries them again. */
  readonly errors: readonly unknown[];
}

/** The wall clocks of two machines may differ by this much. */
export const maxSkewMs = 300_000;
const maxEntries = 1000;
const maxBytes = 1e6;
/** In one poll. After a failure of a whole fleet, each machine has triggers of its own. */
const maxReads = 100;

/** Has the trace ids of the slowest requests. */
export function encodeRequest({ addresses, peers, traceIds }: Contacts): Uint8Array {
  const slowest = [...traceIds].sort(([, a], [, b]) => b.maxMs - a.maxMs).map(([id]) => id);
  const first = (values: Iterable<string>): readonly string[] => [...values].slice(0, maxEntries);
  return Buffer.from(JSON.stringify({ addresses: first(addresses), peers: first(peers), traceIds: first(slowest) }));
}

function decodeRequest(key: string, bytes: Uint8Array): PeerRequest {
  const fields = Object(attempt(() => JSON.parse(Buffer.from(bytes).toString()))) as Record<string, unknown>;
  const listOf = (name: string): readonly string[] => (Array.isArray(fields[name]) ? fields[name].map(String) : []);
  const traceIds = new Map(listOf('traceIds').map((id) => [id, { count: 1, maxMs: 0 }]));
  return { key, addresses: new Set(listOf('addresses')), peers: new Set(listOf('peers')), traceIds };
}

export class RequestPoller {
  readonly #store: ObjectStore;
  /** Undefined before the first listing. */
  #seen: ReadonlySet<string> | undefined;
  readonly #startMs: number;

  /** `startMs`: of the run. It has no records for earlier requests. */
  constructor(store: ObjectStore, startMs: number) {
    this.#store = store;
    this.#startMs = startMs;
  }

  /** Resolves with the requests of other runs that no earlier call has returned. One listing, and one read for each. */
  async poll(isOwn: (key: string) => boolean, signal: AbortSignal): Promise<Polled> {
    const keys: string[] = [];
    for await (const key of this.#store.list(folders.requests, folders.requests + minuteOf(Date.now() - maxSkewMs), signal)) keys.push(key);
    const isNew = (key: string): boolean => this.#seen?.has(key) === false || (this.#seen === undefined && timeOf(key) >= this.#startMs);
    const added = keys.filter((key) => isNew(key) && !isOwn(key)).slice(-maxReads);
    const read = await Promise.allSettled(added.map(async (key) => decodeRequest(key, await this.#store.get(key, maxBytes, signal))));
    // The caller no longer waits for the result.
    signal.throwIfAborted();
    const unread = new Set(added.filter((_key, at) => read[at]!.status === 'rejected'));
    this.#seen = new Set(keys.filter((key) => !unread.has(key)));
    return {
      requests: read.flatMap((result) => (result.status === 'fulfilled' ? result.value : [])),
      errors: read.flatMap((result) => (result.status === 'rejected' ? [result.reason] : [])),
    };
  }
}

function timeOf(key: string): number {
  return Number.parseInt(key.slice(key.lastIndexOf('/') + 1), 10);
}

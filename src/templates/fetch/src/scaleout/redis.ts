// What coordinators and workers share in Redis. All of it can be lost: only the SQLite file of the coordinator decides what is done.

import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import type { FetcherStatus, Paused } from '../fetcher.ts';
import type { Range } from '../urls.ts';

export const queueName = 'fetch-ranges';
/** Keys expire after this time unless they are renewed, so workers stop fetching for a coordinator that has died. */
export const expiryMs = 10_000;
export const heartbeatMs = 250;

export interface RangeJob {
  readonly run: string;
  readonly range: Range;
}

export interface WorkerReport extends FetcherStatus {
  /** The number of ranges that the worker holds. */
  readonly ranges: number;
  readonly paused: Paused;
}

export const keys = {
  /** Exists while the run wants results. */
  settings: (run: string) => `fetch:${run}:settings`,
  /** A list of compressed batches. */
  results: (run: string) => `fetch:${run}:results`,
  /** A hash with the last report of each worker, which the coordinator empties. */
  reports: (run: string) => `fetch:${run}:reports`,
  nextToken: (origin: string) => `fetch:{${origin}}:next`,
  pause: (origin: string) => `fetch:{${origin}}:pause`,
};

const patienceMs = 60_000;

/** Repeats commands for a minute while Redis refuses them, for example because it is full, busy, or a replica during a failover. */
export async function patiently<Value>(send: () => Promise<Value>): Promise<Value> {
  for (let endMs: number | undefined; ; await sleep(heartbeatMs)) {
    try {
      return await send();
    } catch (error) {
      const { name, message } = error as Error;
      endMs ??= performance.now() + patienceMs;
      if (name !== 'ReplyError' || /^(NOAUTH|WRONGPASS)/.test(message) || performance.now() > endMs) throw error;
    }
  }
}

/** Rejects if Redis can't be reached now. If the connection is lost later, commands wait until it is back. */
export async function connectRedis(url: string): Promise<Redis> {
  const redis = new Redis(url, { lazyConnect: true, maxRetriesPerRequest: null });
  let cause: NodeJS.ErrnoException | undefined;
  redis.on('error', (error) => (cause = error));
  try {
    await redis.connect();
    return redis;
  } catch {
    redis.disconnect();
    const { host, port } = redis.options;
    throw new Error(`Can't connect to Redis at ${host}:${port}: ${cause?.message || cause?.code}. Start redis-server, or check --redis.`);
  }
}

// What a coordinator knows about the workers of its run.

import type { Redis } from 'ioredis';
import type { FetcherStatus, Paused } from '../fetcher.ts';
import { keys, type WorkerReport } from './redis.ts';

const deadAfterMs = 3000;

export class Reports {
  readonly #redis: Redis;
  readonly #key: string;
  readonly #byWorker = new Map<string, WorkerReport & { readonly receivedMs: number }>();

  constructor(redis: Redis, run: string) {
    this.#redis = redis;
    this.#key = keys.reports(run);
  }

  /** The reports of the workers that are alive. */
  get current(): WorkerReport[] {
    return [...this.#byWorker.values()].filter(({ receivedMs }) => performance.now() - receivedMs < deadAfterMs);
  }

  async update(): Promise<void> {
    const answers = await this.#redis.multi().hgetall(this.#key).del(this.#key).exec();
    for (const [worker, report] of Object.entries((answers?.[0][1] ?? {}) as Record<string, string>)) {
      this.#byWorker.set(worker, { ...JSON.parse(report), receivedMs: performance.now() });
    }
  }

  paused(): Paused {
    const all: Record<string, number> = {};
    for (const { paused = {} } of this.current)
      for (const [origin, count] of Object.entries(paused)) all[origin] = (all[origin] ?? 0) + count;
    return all;
  }

  status(): FetcherStatus {
    const { current } = this;
    return {
      requests: [...this.#byWorker.values()].reduce((total, { requests }) => total + requests, 0),
      rateLimited: [...this.#byWorker.values()].reduce((total, { rateLimited = 0 }) => total + rateLimited, 0),
      redirectedWrites: [...this.#byWorker.values()].reduce((total, { redirectedWrites = 0 }) => total + redirectedWrites, 0),
      inFlight: current.reduce((total, { inFlight }) => total + inFlight, 0),
      notice: current.length === 0 ? 'waiting for a worker' : current.find(({ notice }) => notice)?.notice,
    };
  }
}

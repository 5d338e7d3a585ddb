// The part of one run that a worker does: the same engine as on one machine, with its batches sent to Redis.

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { zstdCompressSync } from 'node:zlib';
import type { Redis } from 'ioredis';
import { Engine } from '../engine/engine.ts';
import type { Settings } from '../settings.ts';
import { Batcher } from '../storage/batcher.ts';
import type { Range } from '../urls.ts';
import { expiryMs, heartbeatMs, keys, patiently, type WorkerReport } from './redis.ts';
import { SharedPace } from './sharedPace.ts';

const maxUncollectedBatches = 32;

export class WorkerRun {
  readonly #id = randomUUID();
  readonly #redis: Redis;
  readonly #run: string;
  readonly #results: Batcher;
  readonly #engine: Engine;
  /** Keeps the connections busy. More would take work away from other workers. */
  readonly #enoughUrls: number;
  #ranges = 0;

  constructor(redis: Redis, run: string, settings: Settings, onError: (error: unknown) => void) {
    this.#redis = redis;
    this.#run = run;
    this.#results = new Batcher((batch) => this.#sendBatch(batch), onError);
    this.#enoughUrls = 2 * settings.connections;
    this.#engine = new Engine(settings, this.#results, (origin, wake) => new SharedPace(redis, origin, settings.rate, wake));
  }

  /** Resolves when the worker should take another range. */
  async waitForRoom(): Promise<void> {
    const engine = this.#engine;
    while (!engine.isClosed && (engine.isFull || engine.unanswered >= this.#enoughUrls)) {
      const isQuiet = await Promise.race([this.#results.nextCommit(), sleep(2 * heartbeatMs, true)]);
      // The origins of all waiting URLs are paused. The next range can have others.
      if (isQuiet && !engine.isFull && engine.status().inFlight === 0) return;
    }
  }

  /** Returns whether all results of the range are in Redis. */
  async fetchRange(range: Range): Promise<boolean> {
    if (this.#engine.isClosed) return false;
    if (this.#ranges++ === 0) void this.#report().catch(() => {});
    await this.#engine.fetchRange(range);
    const isComplete = !this.#engine.isClosed;
    await this.#results.flush();
    this.#ranges--;
    return isComplete;
  }

  /** Reports to the coordinator until the run or the worker stops, then drains. */
  async serve(signal: AbortSignal): Promise<void> {
    const reporting = setInterval(() => this.#report().catch(() => {}), heartbeatMs);
    try {
      while (!signal.aborted && (await this.#isWanted())) await sleep(heartbeatMs);
    } finally {
      await this.#engine.close();
      await this.#results.flush().finally(() => clearInterval(reporting));
    }
    await patiently(() => this.#report(0));
  }

  async #isWanted(): Promise<boolean> {
    return (await patiently(() => this.#redis.exists(keys.settings(this.#run)))) === 1;
  }

  async #report(ranges = this.#ranges): Promise<void> {
    const report: WorkerReport = { ...this.#engine.status(), ranges, paused: this.#engine.paused() };
    const key = keys.reports(this.#run);
    await this.#redis.multi().hset(key, this.#id, JSON.stringify(report)).pexpire(key, expiryMs).exec();
  }

  async #sendBatch(batch: Buffer): Promise<void> {
    const key = keys.results(this.#run);
    await patiently(() => this.#redis.multi().rpush(key, zstdCompressSync(batch)).pexpire(key, expiryMs).exec());
    while ((await patiently(() => this.#redis.llen(key))) > maxUncollectedBatches) await sleep(heartbeatMs);
  }
}

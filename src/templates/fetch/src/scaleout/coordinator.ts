// Fetches with workers on any number of machines: adds ranges to a BullMQ queue, and collects their results.
// Only the coordinator writes, so Redis may lose all its data. Its bandwidth and its disk therefore limit a run with many workers.

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { zstdDecompressSync } from 'node:zlib';
import { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { type Fetcher, type FetcherStatus, hasEnough, type Paused } from '../fetcher.ts';
import type { Settings } from '../settings.ts';
import { decodeBatch } from '../storage/batch.ts';
import type { Batcher } from '../storage/batcher.ts';
import { isIdempotent, type Page, type Range } from '../urls.ts';
import { expiryMs, heartbeatMs, keys, patiently, queueName, type RangeJob } from './redis.ts';
import { Reports } from './reports.ts';

interface OpenRange extends PromiseWithResolvers<void> {
  readonly range: Range;
  remaining: number;
}

const pollMs = 20;
const repairMs = 3000;

export class Coordinator implements Fetcher {
  readonly #run = randomUUID();
  readonly #redis: Redis;
  readonly #settings: Settings;
  readonly #results: Batcher;
  readonly #queue: Queue<RangeJob>;
  readonly #reports: Reports;
  /** By line. */
  readonly #unanswered = new Map<number, OpenRange>();
  /** By line: the page that it waits for, after the first. */
  readonly #pages = new Map<number, Page>();
  readonly #running: Promise<unknown>;
  #error: unknown;
  isClosed = false;

  constructor(redis: Redis, settings: Settings, results: Batcher) {
    this.#redis = redis;
    this.#settings = settings;
    this.#results = results;
    this.#reports = new Reports(redis, this.#run);
    this.#queue = new Queue(queueName, { connection: redis, defaultJobOptions: { removeOnComplete: true, removeOnFail: true } });
    // A lost connection is reopened, and shown in the status.
    this.#queue.on('error', () => {});
    this.#running = Promise.all([this.#sendHeartbeats(), this.#collect()]).catch((error) => {
      this.#error = error;
      for (const open of this.#openRanges()) open.reject(error);
    });
  }

  get isFull(): boolean {
    const readAhead = this.#settings.readAhead * Math.max(1, this.#reports.current.length);
    return !this.isClosed && hasEnough(this.#unanswered.size, readAhead, this.paused());
  }

  async fetchRange(range: Range): Promise<void> {
    if (this.#error) throw this.#error;
    if (this.#settings.idempotencyHeader === undefined && !range.every(isIdempotent)) {
      throw new Error('Workers repeat the requests of a worker that has died, so POST and PATCH need --idempotency-header.');
    }
    for (const { line, page } of range) if (page) this.#pages.set(line, page);
    const open = { ...Promise.withResolvers<void>(), range, remaining: range.length };
    for (const { line } of range) this.#unanswered.set(line, open);
    await Promise.all([this.#addJob(range), open.promise]);
  }

  paused(): Paused {
    return this.#reports.paused();
  }

  status(): FetcherStatus {
    const status = this.#reports.status();
    return this.#redis.status === 'ready' ? status : { ...status, notice: 'waiting for Redis' };
  }

  async close(): Promise<void> {
    this.isClosed = true;
    // Redis can also stop answering during the drain.
    const timeout = sleep(this.#settings.deadlineMs + repairMs, undefined, { ref: false });
    if (this.#redis.status === 'ready') await Promise.race([this.#running.then(() => patiently(() => this.#drain())), timeout]);
    for (const open of this.#openRanges()) open.resolve();
  }

  #openRanges(): Set<OpenRange> {
    return new Set(this.#unanswered.values());
  }

  #jobId(range: Range): string {
    return `${this.#run}-${range[0].line}`;
  }

  async #addJob(range: Range): Promise<void> {
    const remaining = range
      .filter(({ line }) => this.#unanswered.has(line))
      .map((entry) => (this.#pages.has(entry.line) ? { ...entry, page: this.#pages.get(entry.line) } : entry));
    await patiently(
      async () => this.isClosed || this.#queue.add('range', { run: this.#run, range: remaining }, { jobId: this.#jobId(range) }),
    );
  }

  async #sendHeartbeats(): Promise<void> {
    while (!this.isClosed) {
      await patiently(() => this.#redis.set(keys.settings(this.#run), JSON.stringify(this.#settings), 'PX', expiryMs));
      await patiently(() => this.#reports.update());
      await sleep(heartbeatMs);
    }
  }

  async #collect(): Promise<void> {
    let repairAtMs = performance.now() + repairMs;
    while (!this.isClosed) {
      if (!this.#results.isFull && (await patiently(() => this.#collectBatch()))) continue;
      await sleep(pollMs);
      if (this.#results.isFull || performance.now() < repairAtMs) continue;
      await patiently(() => this.#repair());
      repairAtMs = performance.now() + repairMs;
    }
  }

  /** Returns false if there is none. */
  async #collectBatch(): Promise<boolean> {
    const batch = await this.#redis.lpopBuffer(keys.results(this.#run));
    for (const result of batch === null ? [] : decodeBatch(zstdDecompressSync(batch))) {
      const open = this.#unanswered.get(result.line);
      // A worker that takes over a range starts at its first page again.
      if (open === undefined || JSON.stringify(result.page) !== JSON.stringify(this.#pages.get(result.line))) continue;
      this.#results.add(result);
      if (result.next) {
        this.#pages.set(result.line, result.next);
        continue;
      }
      this.#pages.delete(result.line);
      this.#unanswered.delete(result.line);
      if (--open.remaining === 0) open.resolve();
    }
    return batch !== null;
  }

  /** Adds the ranges again that have neither a job nor results, for example after a restart of Redis. */
  async #repair(): Promise<void> {
    const ranges = [...this.#openRanges()];
    const hasJob = await Promise.all(ranges.map(({ range }) => this.#redis.exists(this.#queue.toKey(this.#jobId(range)))));
    // A job that has just ended has sent its results before.
    await this.#collectWaitingBatches();
    await Promise.all(ranges.filter(({ remaining }, index) => !hasJob[index] && remaining > 0).map(({ range }) => this.#addJob(range)));
  }

  async #collectWaitingBatches(): Promise<void> {
    for (let count = await this.#redis.llen(keys.results(this.#run)); count > 0; count--) await this.#collectBatch();
  }

  async #drain(): Promise<void> {
    await this.#redis.del(keys.settings(this.#run));
    do {
      await sleep(pollMs);
      await this.#reports.update();
      await this.#collectWaitingBatches();
    } while (this.#reports.current.some(({ ranges }) => ranges > 0));
    await Promise.all([...this.#openRanges()].map(({ range }) => this.#queue.remove(this.#jobId(range))));
    await this.#queue.close();
  }
}

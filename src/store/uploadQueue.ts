// Uploads bundles one after the other, with a bound on the attempts and on the memory of those that wait.

import { setTimeout as sleep } from 'node:timers/promises';
import type { ObjectStore } from './objectStore.ts';

/** Its objects are uploaded in order, so that an index never names sections that are missing. */
export type Upload = readonly (readonly [key: string, bytes: Uint8Array])[];

export interface QueueLimits {
  /** Before each further attempt. */
  readonly delaysMs: readonly number[];
  readonly attemptMs: number;
  /** Above it, the oldest waiting uploads are dropped. */
  readonly maxBytes: number;
}

const defaultLimits: QueueLimits = { delaysMs: [1000, 2000, 4000, 8000, 15_000, 30_000], attemptMs: 60_000, maxBytes: 64e6 };

const noAnswer = new Error('the store did not answer in time');

export class UploadQueue {
  /** Number of uploads that were given up. */
  lost = 0;
  readonly #store: ObjectStore;
  readonly #onLoss: (why: unknown) => void;
  readonly #limits: QueueLimits;
  readonly #waiting: Upload[] = [];
  readonly #stopped = new AbortController();
  #working: Promise<void> | undefined;
  /** It is also why the uploads are lost that have waited behind a failing one. */
  #lastError: unknown = noAnswer;

  constructor(store: ObjectStore, onLoss: (why: unknown) => void, limits: QueueLimits = defaultLimits) {
    this.#store = store;
    this.#onLoss = onLoss;
    this.#limits = limits;
  }

  add(upload: Upload): void {
    this.#waiting.push(upload);
    while (this.#waiting.length > 1 && this.#waiting.flat().reduce((sum, [, bytes]) => sum + bytes.length, 0) > this.#limits.maxBytes) {
      this.#waiting.shift();
      this.#lose(new Error('the store is too slow'));
    }
    this.#working ??= this.#work();
  }

  /** Resolves when all uploads have ended. Those that take longer than `ms` are lost. */
  async drain(ms: number): Promise<void> {
    const timer = setTimeout(() => this.#stopped.abort(), ms);
    await this.#working;
    clearTimeout(timer);
  }

  async #work(): Promise<void> {
    for (let upload = this.#waiting.shift(); upload !== undefined; upload = this.#waiting.shift())
      await this.#send(upload).catch((error: unknown) => this.#lose(error));
    this.#working = undefined;
  }

  async #send(upload: Upload): Promise<void> {
    const { signal: stopped } = this.#stopped;
    const delaysMs = [...this.#limits.delaysMs];
    for (let next = 0; next < upload.length;) {
      if (stopped.aborted) throw this.#lastError;
      const signal = AbortSignal.any([stopped, AbortSignal.timeout(this.#limits.attemptMs)]);
      try {
        await untilAborted(this.#store.put(...upload[next]!, signal), signal);
        this.#lastError = noAnswer;
        next++;
      } catch (error) {
        if (!signal.aborted) this.#lastError = error;
        const delayMs = delaysMs.shift();
        if (delayMs === undefined) throw this.#lastError;
        // Machines that have failed together should not retry together.
        await sleep(delayMs * (0.5 + Math.random()), undefined, { signal: stopped, ref: false }).catch(() => {});
      }
    }
  }

  #lose(why: unknown): void {
    this.lost++;
    this.#onLoss(why);
  }
}

/** A call of the file system can't be aborted. */
export function untilAborted<Result>(work: Promise<Result>, signal: AbortSignal): Promise<Result> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason);
    signal.addEventListener('abort', abort, { once: true });
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
  });
}

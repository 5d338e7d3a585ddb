// Sends batches to the writer thread. SQLite is synchronous: in this thread, each commit would stop all requests.

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Counts } from '../outcomes.ts';
import type { Saved } from './store.ts';

export type Change = ArrayBuffer | { readonly unconfirmed: Saved['unconfirmed'] };

export class Writer {
  readonly #thread: Worker;
  readonly #exited: Promise<unknown>;
  /** The thread answers in order. */
  readonly #pending: PromiseWithResolvers<Counts>[] = [];
  #error: unknown;
  readonly saved: Saved;
  counts: Counts;
  /** Whether the file says that this run sends requests that must not be repeated. */
  isUnconfirmed = false;

  static async open(path: string, retryFailed: boolean, isPaginated = false): Promise<Writer> {
    // Nothing outlives its commit, so a small heap is enough.
    const resourceLimits = { maxYoungGenerationSizeMb: 6 };
    const workerData = { path, retryFailed, isPaginated };
    const thread = new Worker(new URL('writerThread.ts', import.meta.url), { name: 'writer', resourceLimits, workerData });
    const [saved] = (await once(thread, 'message')) as [Saved];
    return new Writer(thread, saved);
  }

  private constructor(thread: Worker, saved: Saved) {
    this.#thread = thread;
    this.saved = saved;
    this.counts = saved.counts;
    this.#exited = new Promise((resolve) => thread.once('exit', resolve));
    thread.on('message', (updated: Counts) => this.#pending.shift()?.resolve(updated));
    thread.on('error', (error) => {
      this.#error = error;
      for (const { reject } of this.#pending.splice(0)) reject(error);
    });
  }

  /** Resolves when the batch is on disk. */
  async commit({ buffer }: Buffer<ArrayBuffer>): Promise<void> {
    this.counts = await this.#ask(buffer, [buffer]);
  }

  async setUnconfirmed(unconfirmed: Saved['unconfirmed']): Promise<void> {
    this.isUnconfirmed = unconfirmed !== undefined;
    await this.#ask({ unconfirmed }, []);
  }

  #ask(change: Change, moved: ArrayBuffer[]): Promise<Counts> {
    if (this.#error) return Promise.reject(this.#error);
    const answer = Promise.withResolvers<Counts>();
    this.#pending.push(answer);
    this.#thread.postMessage(change, moved);
    return answer.promise;
  }

  async close(): Promise<void> {
    this.#thread.postMessage('close');
    await this.#exited;
  }
}

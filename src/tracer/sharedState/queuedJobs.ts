// Remembers the stores with which jobs were passed to queues, without keeping jobs or stores alive.

import { storeOf } from '../tasks/asyncResources.ts';
import { nameValue } from './operands.ts';
import { RecentValues } from './recentValues.ts';

interface QueuedJob {
  /** The name of the store; empty if there was none, or if callers with different stores have passed the same value. */
  readonly store: string;
  readonly site: number;
}

/** `worker`: the site of the function that a queue calls with its jobs. */
export class QueuedJobs {
  readonly #jobs = new RecentValues<QueuedJob>();
  readonly #callers = new RecentValues<true>();

  add(worker: number, storage: unknown, job: unknown, site: number): void {
    const [key, store] = [keyOf(worker, storage, job), nameValue(storeOf(storage))];
    if (key === '') return;
    this.#jobs.set(key, { store: (this.#jobs.get(key)?.store ?? store) === store ? store : '', site });
    this.#callers.set(`${worker} ${store}`, true);
  }

  /** Undefined also if no caller had `store`, which may then have been created for the job. */
  find(worker: number, storage: unknown, job: unknown, store: string): QueuedJob | undefined {
    return store === '' || this.#callers.get(`${worker} ${store}`) ? this.#jobs.get(keyOf(worker, storage, job)) : undefined;
  }
}

function keyOf(worker: number, storage: unknown, job: unknown): string {
  const name = nameValue(job);
  return name && `${worker} ${nameValue(storage)} ${name}`;
}

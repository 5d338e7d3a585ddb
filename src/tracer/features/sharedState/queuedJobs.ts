// Remembers the stores with which jobs were passed to queues, without keeping jobs or stores alive.

import { storeOf } from '../../tasks/asyncResources.ts';
import { nameValue } from './operands.ts';
import { RecentValues } from './recentValues.ts';

interface QueuedJob {
  /** The name of the store, or {@link someStore}; empty if any caller that has passed this value had none. */
  readonly store: string;
  readonly site: number;
}

/** Stands for the different stores of callers that have passed the same value. */
const someStore = '*';

/** `worker`: the site of the function that a queue calls with its jobs. */
export class QueuedJobs {
  readonly #jobs = new RecentValues<QueuedJob>();
  readonly #callers = new RecentValues<true>();

  add(worker: number, storage: unknown, job: unknown, site: number): void {
    const [key, store] = [keyOf(worker, storage, job), nameValue(storeOf(storage))];
    if (key === '') return;
    const known = this.#jobs.get(key)?.store ?? store;
    this.#jobs.set(key, { store: known === store ? store : known && store && someStore, site });
    this.#callers.set(`${worker} ${store}`, true);
  }

  /** Undefined also if no caller had `store`, which may then have been created for the job. */
  find(worker: number, storage: unknown, job: unknown, store: string): QueuedJob | undefined {
    const queued = this.#jobs.get(keyOf(worker, storage, job));
    return store === '' || (queued?.store !== someStore && this.#callers.get(`${worker} ${store}`)) ? queued : undefined;
  }
}

function keyOf(worker: number, storage: unknown, job: unknown): string {
  const name = nameValue(job);
  // A function is its own worker.
  return name && `${typeof job === 'function' ? 0 : worker} ${nameValue(storage)} ${name}`;
}

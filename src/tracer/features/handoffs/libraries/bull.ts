// Bull. As with BullMQ, the time at which a job was created is a part of its id.

import type { Retries } from '../../../../model/schedule/retries.ts';
import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { defineQueueScript } from '../../services/content/queueScripts.ts';
import { type BackOff, refusesBackOff } from '../backOffs.ts';
import type { Delivery, Id } from '../items.ts';
import type { Library } from '../library.ts';
import type { Sent } from '../sent.ts';

interface Job {
  readonly queue: {
    readonly name: string;
    readonly keyPrefix: string;
    readonly settings: {
      readonly maxStalledCount: number;
      readonly stalledInterval: number;
      readonly backoffStrategies: Readonly<Record<string, (...args: unknown[]) => unknown>>;
    };
  };
  readonly id: string | number;
  readonly name: string;
  readonly timestamp: number;
  readonly delay: number;
  readonly attemptsMade: number;
  /** Set once it has completed, or has failed for good. */
  readonly finishedOn?: number | null;
  readonly opts: { readonly jobId?: unknown; readonly debounce?: unknown; readonly attempts: number; readonly backoff?: BackOff };
  readonly _discarded?: boolean;
}

const jobFile = /\/lib\/job\.js$/;
const queueFile = /\/lib\/queue\.js$/;
const sends = new SafeWeakMap<Job, Sent | undefined>();

export const bull: Library = {
  name: 'Bull',
  kind: 'job',
  packages: { bull: ['3.29', '5'] },
  points: [
    {
      file: jobFile,
      inside: /create|createBulk/,
      call: /Job/,
      start: (handoffs) => ({
        fulfilled: (job: Job) =>
          sends.set(
            job,
            handoffs.send({ channel: job.queue.name, name: nameOf(job), delayMs: job.delay, awaitsId: true, isUnique: isUnique(job) }),
          ),
      }),
    },
    // Bull logs each job when it has got its id.
    { file: jobFile, inside: /create/, call: /debuglog/, values: 'job', start: (_, [job]: [Job]) => sends.get(job)?.settle(idOf(job)) },
    {
      file: jobFile,
      inside: /createBulk/,
      call: /debuglog/,
      values: 'jobs[index]',
      start: (_, [job]: [Job]) => sends.get(job)?.settle(idOf(job)),
    },
    {
      file: queueFile,
      inside: /processJob/,
      call: /handler/,
      callsHandler: true,
      start: (handoffs, _, [job]: [Job]) => handoffs.handle(deliveryOf(job)),
    },
    {
      file: /\/lib\/(?:queue|commands\/index)\.js$/,
      call: /client\.defineCommand/,
      isOptional: true,
      start: (_handoffs, _, [, script]: [string, { lua: unknown }]) => defineQueueScript(bull.name, script.lua),
    },
    {
      // If it is rejected, the queue fails the job next.
      file: queueFile,
      call: /job\.moveToCompleted/,
      values: 'job',
      start: (handoffs, [job]: [Job]) => ({ fulfilled: () => handoffs.find(job)?.settle('succeeded') }),
    },
    {
      file: queueFile,
      inside: /handleFailed/,
      call: /job\.moveToFailed/,
      values: 'job',
      start(handoffs, [job]: [Job], [error]: [unknown]) {
        const handling = handoffs.find(job) ?? handoffs.handleWithoutHandler(deliveryOf(job));
        handling.expire();
        return {
          fulfilled: () => handling.settle(job.finishedOn ? 'failed' : 'retried', error),
          // The queue has lost its lock, so the job stalls and is taken again.
          rejected: () => handling.settle('retried', error),
        };
      },
    },
  ],
};

function deliveryOf(job: Job): Delivery {
  const items = [{ channel: job.queue.name, id: idOf(job), attempt: job.attemptsMade + 1 }];
  return { items, name: nameOf(job), key: [job], isSettledByLibrary: true, findRetries: () => retriesOf(job) };
}

function retriesOf(job: Job): Retries {
  const { maxStalledCount, stalledInterval, backoffStrategies } = job.queue.settings;
  const attempt = job.attemptsMade + 1;
  const stall = (): Error => {
    const error = new Error('The worker has abandoned the job.');
    // The queue then stores no result, and no longer renews the lock.
    Object.assign(job, { moveToFailed: () => Promise.reject(error) });
    return error;
  };
  return {
    hasAttemptsLeft: attempt < job.opts.attempts,
    refusesRetry: async (error) =>
      job._discarded === true ||
      refusesBackOff(job.opts.backoff, ({ type, options }) => backoffStrategies[type]!(attempt, error, options ?? null)),
    stall: maxStalledCount > 0 && stalledInterval > 0 ? stall : undefined,
  };
}

function isUnique({ opts }: Job): boolean {
  return opts.jobId === undefined && opts.debounce === undefined;
}

function idOf({ queue, id, timestamp }: Job): Id {
  return [queue.keyPrefix, `${id}`, timestamp];
}

function nameOf({ name }: Job): string {
  return name === '__default__' ? '' : name;
}

// BullMQ. The time at which a job was created is a part of its id, so an add that the queue drops as a duplicate links nothing.

import type { Retries } from '../../../../model/schedule/retries.ts';
import { nameError } from '../../../base/describeError.ts';
import { getPrototypeOf } from '../../../base/intrinsics.ts';
import { dataProperty, isObject } from '../../../base/properties.ts';
import { makeRoom } from '../../../base/refusals.ts';
import { defineQueueScript } from '../../services/content/queueScripts.ts';
import { type BackOff, refusesBackOff } from '../backOffs.ts';
import { type Handling, nameOfFunction } from '../handling.ts';
import type { Handoffs } from '../handoffs.ts';
import type { CallObserver, Delivery, Id } from '../items.ts';
import type { Library } from '../library.ts';
import { redisDatabaseOf } from '../redisServers.ts';
import { type Sent, settleWith } from '../sent.ts';

type Strategy = (...args: unknown[]) => unknown;

interface Queue {
  readonly name: string;
  readonly processFn?: unknown;
  readonly jobsOpts?: unknown;
  readonly opts: {
    readonly connection?: unknown;
    readonly maxStalledCount?: number;
    readonly skipStalledCheck?: boolean;
    readonly maxStartedAttempts?: number;
    /** Before version 3, each type of back-off has its own strategy. */
    readonly settings?: { readonly backoffStrategy?: Strategy; readonly backoffStrategies?: Readonly<Record<string, Strategy>> };
  };
  /** The later versions have a backend. */
  readonly backend?: { readonly closing?: unknown };
  readonly connection?: { readonly closing?: unknown };
}

interface Job {
  readonly id: string;
  readonly name: string;
  readonly queueName: string;
  readonly queueQualifiedName: string;
  readonly timestamp: number;
  readonly delay?: number;
  readonly attemptsMade: number;
  /** Before version 5, `attemptsMade` counts the running attempt instead. */
  readonly attemptsStarted?: number;
  /** Set once it has completed, or has failed for good. */
  readonly finishedOn?: number;
  readonly opts: {
    readonly jobId?: unknown;
    readonly deduplication?: unknown;
    readonly debounce?: unknown;
    readonly attempts?: number;
    readonly backoff?: BackOff;
  };
  readonly discarded?: boolean;
}

interface Verdict {
  readonly hasFailed: boolean;
  readonly error?: unknown;
}

const jobFile = /\/classes\/job\.js$/;
const workerFile = /\/classes\/worker\.js$/;
/** The jobs whose result or error the worker has started to store. */
const moved = new WeakSet<Job>();
/** What a handler has last asked to store for its own job. */
const ownVerdicts = new WeakMap<Job, Verdict>();
/** The queues and ids of the jobs that this thread has added, and that can have duplicates. */
const addedIds = new Map<string, true>();
const maxAddedIds = 1000;
const unretriedErrors = /^(?:Unrecoverable|Delayed|Waiting|WaitingChildren)Error$/;

export const bullmq: Library = {
  name: 'BullMQ',
  kind: 'job',
  packages: { bullmq: ['2.4', '7'] },
  points: [
    {
      file: /\/classes\/queue\.js$/,
      inside: /add/,
      call: /this\.addJob|this\.Job\.create/,
      values: 'this, name, opts',
      start(handoffs, [queue, name, options]: [Queue, unknown, unknown]) {
        const sent = send(handoffs, queue, name, options);
        return settleWith([sent], (job?: Job) => job && noteAdded(job, sent));
      },
    },
    {
      file: /\/classes\/queue\.js$/,
      call: /this\.Job\.createBulk/,
      start(handoffs, _, [queue, jobs]: [Queue, { name: unknown; opts: unknown }[]]) {
        const sends = jobs.map(({ name, opts }) => send(handoffs, queue, name, opts));
        return settleWith(sends, (added: readonly Job[], at) => noteAdded(added[at]!, sends[at]));
      },
    },
    {
      file: /\/classes\/flow-producer\.js$/,
      inside: /addNode/,
      call: /this\.Job/,
      values: 'this.opts.connection, node',
      start: (handoffs, [connection, node]: [unknown, unknown]) => ({
        fulfilled: (job: Job) =>
          handoffs.send({
            channel: job.queueName,
            server: redisDatabaseOf(connection),
            waitsForOthers: Number(dataProperty(dataProperty(node, 'children'), 'length')) > 0,
            name: textOf(job.name),
            id: idOf(job),
            delayMs: job.delay,
          }),
      }),
    },
    {
      file: workerFile,
      call: /this\.callProcessJob/,
      callsHandler: true,
      values: 'this',
      start: (handoffs, [worker]: [Queue], [job]: [Job]) => handoffs.handle(deliveryOf(worker, job)),
    },
    {
      // If it is rejected, the worker fails the job next.
      file: workerFile,
      call: /job\.moveToCompleted/,
      values: 'this, job',
      start(handoffs, [worker, job]: [Queue, Job]) {
        moved.add(job);
        return {
          fulfilled: () => handoffs.find(worker, job)?.settle('succeeded'),
          rejected(error) {
            // JSON gives this error for a circular result. After an error of the connection, the worker stores the result again.
            if (nameError(error) === 'TypeError') handoffs.find(worker, job)?.refuseResult(error);
          },
        };
      },
    },
    {
      file: workerFile,
      call: /job\.moveToFailed/,
      values: 'this, job',
      start: (handoffs, [worker, job]: [Queue, Job], [error]: [unknown]) => observeFailure(handoffs, worker, job, error),
    },
    {
      file: jobFile,
      inside: /moveToCompleted/,
      values: 'this',
      start: (_, [job]: [Job]) => noteOwnVerdict(job, { hasFailed: false }),
    },
    {
      file: jobFile,
      inside: /moveToFailed/,
      values: 'this, arguments[0]',
      start: (_, [job, error]: [Job, unknown]) => noteOwnVerdict(job, { hasFailed: true, error }),
    },
    {
      file: workerFile,
      call: /this\.handle(?:Completed|Failed)/,
      isOptional: true,
      values: 'this',
      start: (handoffs, [worker]: [Queue], [, job]: [unknown, Job]) => observeDecision(handoffs, worker, job),
    },
    {
      // In the earlier versions, both are local functions.
      file: workerFile,
      call: /handle(?:Completed|Failed)/,
      isOptional: true,
      values: 'this, job',
      start: (handoffs, [worker, job]: [Queue, Job]) => observeDecision(handoffs, worker, job),
    },
    {
      file: /\/classes\/redis-connection\.js$/,
      call: /this\._client\.defineCommand/,
      isOptional: true,
      start: (_handoffs, _, [, script]: [string, { lua: unknown }]) => defineQueueScript(bullmq.name, script.lua),
    },
    {
      file: /\/classes\/lock-manager\.js$/,
      call: /this\.worker\.emit/,
      values: 'this.worker',
      start(handoffs, [worker]: [object], [event, ids]: [string, string[]]) {
        if (event !== 'lockRenewalFailed') return;
        for (const [job, handling] of handoffs.findAll(worker)) if (ids.includes((job as Job).id)) handling.expire();
      },
    },
  ],
};

function send(handoffs: Handoffs, queue: Queue, name: unknown, options: unknown): Sent | undefined {
  const optionOf = (key: string): unknown => dataProperty(options, key) ?? dataProperty(queue.jobsOpts, key);
  const isUnique = ['jobId', 'deduplication', 'debounce', 'repeat'].every((key) => optionOf(key) === undefined);
  // Only a delayed job can be replaced.
  const isReplacing = dataProperty(optionOf('deduplication'), 'replace') === true && optionOf('delay') !== undefined;
  return handoffs.send({
    channel: queue.name,
    server: redisDatabaseOf(queue.opts.connection),
    name: textOf(name),
    delayMs: optionOf('delay'),
    replaces: isReplacing ? dataProperty(optionOf('deduplication'), 'id') : undefined,
    awaitsId: true,
    isUnique,
  });
}

/** For a duplicate, the queue responds with the id of the earlier job. */
function noteAdded(job: Job, sent: Sent | undefined): Id {
  const { jobId, deduplication, debounce } = job.opts;
  if ((jobId ?? deduplication ?? debounce) === undefined) return idOf(job);
  const key = `${job.queueQualifiedName} ${job.id}`;
  if (addedIds.has(key)) sent?.markDuplicate();
  makeRoom(addedIds, maxAddedIds, null);
  addedIds.set(key, true);
  return idOf(job);
}

function deliveryOf(worker: Queue, job: Job): Delivery {
  const server = redisDatabaseOf(worker.opts.connection);
  return {
    items: [{ channel: worker.name, id: idOf(job), server, attempt: job.attemptsStarted ?? job.attemptsMade }],
    name: textOf(job.name),
    handler: worker.processFn,
    key: [worker, job],
    isSettledByLibrary: true,
    findRetries: () => retriesOf(worker, job),
  };
}

function retriesOf({ opts }: Queue, job: Job): Retries {
  const attempt = job.attemptsMade + (job.attemptsStarted === undefined ? 0 : 1);
  const canStartAgain = (job.attemptsStarted ?? 0) < (opts.maxStartedAttempts || Infinity);
  const deliversStalled = opts.maxStalledCount !== 0 && !opts.skipStalledCheck;
  // After this error, the worker presumes that the handler has moved the job, and no longer renews its lock.
  const stall = (): Error => Object.assign(new Error('The worker has abandoned the job.'), { name: 'DelayedError' });
  const callStrategy = ({ type }: BackOff, error: unknown): unknown => {
    const { backoffStrategy, backoffStrategies } = opts.settings ?? {};
    return backoffStrategy === undefined ? backoffStrategies![type]!(attempt, error, job) : backoffStrategy(attempt, type, error, job);
  };
  return {
    hasAttemptsLeft: canStartAgain && attempt < (job.opts.attempts ?? 0),
    refusesRetry: async (error) =>
      job.discarded === true || isUnretried(error) || refusesBackOff(job.opts.backoff, (backOff) => callStrategy(backOff, error)),
    // After an error of the connection, the worker stores the same result again. So only a stall can lose it.
    isSuccessFinal: opts.maxStalledCount === 0,
    stall: canStartAgain && deliversStalled ? stall : undefined,
  };
}

/** The library tests the name of an error and its class, and a subclass has a name of its own. */
function isUnretried(error: unknown): boolean {
  if (unretriedErrors.test(String(dataProperty(error, 'name')))) return true;
  for (let heir = error; isObject(heir); heir = getPrototypeOf(heir))
    if (unretriedErrors.test(nameOfFunction(dataProperty(heir, 'constructor')))) return true;
  return false;
}

/** The worker starts to move the job before its first `await`. It does not if it is closing, or if the handler has postponed the job. */
function observeDecision(handoffs: Handoffs, worker: Queue, job: Job): CallObserver {
  return {
    returned() {
      const handling = moved.has(job) ? undefined : handoffs.find(worker, job);
      if (job.finishedOn) settleFinished(job, handling);
      else if ((worker.backend ?? worker.connection)?.closing) handling?.leaveUnsettled();
      else handling?.settle('skipped');
    },
  };
}

function observeFailure(handoffs: Handoffs, worker: Queue, job: Job, error: unknown): CallObserver | undefined {
  // After an error of the connection, the worker stores the same failure again.
  if (moved.has(job) && handoffs.find(worker, job) === undefined) return undefined;
  moved.add(job);
  const handling = handoffs.find(worker, job) ?? handoffs.handleWithoutHandler({ ...deliveryOf(worker, job), handler: undefined });
  return {
    fulfilled: () => handling.settle(job.finishedOn ? 'failed' : 'retried', error),
    // The worker has lost its lock, so the job stalls and is taken again. Or the handler has finished the job by itself.
    rejected: () => (job.finishedOn ? settleFinished(job, handling) : handling.settle('retried', ownVerdicts.get(job)?.error ?? error)),
  };
}

function noteOwnVerdict(job: Job, verdict: Verdict): void {
  if (!moved.has(job) && !job.finishedOn) ownVerdicts.set(job, verdict);
}

/** For a job that has finished without the worker. */
function settleFinished(job: Job, handling: Handling | undefined): void {
  const own = ownVerdicts.get(job);
  if (own === undefined) handling?.settle('unknown');
  else handling?.settle(own.hasFailed ? 'failed' : 'succeeded', own.error);
}

function idOf({ queueQualifiedName, id, timestamp }: Job): Id {
  return [`${queueQualifiedName}`, `${id}`, timestamp];
}

function textOf(name: unknown): string {
  return typeof name === 'string' ? name : '';
}

// BullMQ. The time at which a job was created is a part of its id, so an add that the queue drops as a duplicate links nothing.

import { nameError } from '../../../base/describeError.ts';
import { dataProperty } from '../../../base/properties.ts';
import { defineQueueScript } from '../../services/content/queueScripts.ts';
import type { Handoffs } from '../handoffs.ts';
import type { CallObserver, Id } from '../items.ts';
import type { Library } from '../library.ts';
import { redisDatabaseOf } from '../redisServers.ts';
import { type Sent, settleWith } from '../sent.ts';

interface Queue {
  readonly name: string;
  readonly processFn?: unknown;
  readonly jobsOpts?: unknown;
  readonly opts: { readonly maxStartedAttempts?: number; readonly connection?: unknown };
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
  readonly discarded?: boolean;
  readonly opts: { readonly attempts?: number; readonly backoff?: { readonly type?: string } };
}

/** A handler throws these to put its job back. */
const postponements = /^(?:Delayed|Waiting|WaitingChildren|RateLimit)Error$/;
const builtInBackoffs = [undefined, 'fixed', 'exponential'];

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
      start: (handoffs, [queue, name, options]: [Queue, unknown, unknown]) =>
        settleWith([send(handoffs, queue, name, options)], (job?: Job) => job && idOf(job)),
    },
    {
      file: /\/classes\/queue\.js$/,
      call: /this\.Job\.createBulk/,
      start: (handoffs, _, [queue, jobs]: [Queue, { name: unknown; opts: unknown }[]]) =>
        settleWith(
          jobs.map(({ name, opts }) => send(handoffs, queue, name, opts)),
          (added: readonly Job[], at) => idOf(added[at]!),
        ),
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
      file: /\/classes\/worker\.js$/,
      call: /this\.callProcessJob/,
      values: 'this',
      start: (handoffs, [worker]: [Queue], [job]: [Job]) => handle(handoffs, worker, job),
    },
    {
      file: /\/classes\/job\.js$/,
      call: /(?:\w+\.)?Backoffs\.calculate/,
      values: 'this.queue, this.id',
      start(handoffs, [worker, id]: [object, string]) {
        const failure = undecided.get(handoffs.find(worker, id) ?? worker);
        const end = (delay: unknown): void => handoffs.find(worker, id)?.end(delay === -1 ? 'failed' : 'retried', failure?.error);
        return failure && { fulfilled: end, rejected: () => end(-1) };
      },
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
        if (event === 'lockRenewalFailed') for (const id of ids) handoffs.find(worker, id)?.expire();
      },
    },
  ],
};

/** By handling: its error, while the user's strategy has not said whether to retry. */
const undecided = new WeakMap<object, { readonly error: unknown }>();

function send(handoffs: Handoffs, queue: Queue, name: unknown, options: unknown): Sent | undefined {
  const isSet = (key: string): boolean => (dataProperty(options, key) ?? dataProperty(queue.jobsOpts, key)) !== undefined;
  const isUnique = !['jobId', 'deduplication', 'debounce', 'repeat'].some(isSet);
  return handoffs.send({
    channel: queue.name,
    server: redisDatabaseOf(queue.opts.connection),
    name: textOf(name),
    delayMs: dataProperty(options, 'delay'),
    awaitsId: true,
    isUnique,
  });
}

function handle(handoffs: Handoffs, worker: Queue, job: Job): CallObserver {
  const handling = handoffs.handle({
    items: [
      {
        channel: worker.name,
        id: idOf(job),
        server: redisDatabaseOf(worker.opts.connection),
        attempt: job.attemptsStarted ?? job.attemptsMade,
      },
    ],
    name: textOf(job.name),
    handler: worker.processFn,
    key: [worker, job.id],
  });
  const rejected = (error: unknown): void => {
    const name = `${dataProperty(error, 'name') ?? nameError(error)}`;
    const attempts = job.attemptsStarted === undefined ? job.attemptsMade : job.attemptsMade + 1;
    const hasStartsLeft = (job.attemptsStarted ?? 0) < (worker.opts.maxStartedAttempts || Infinity);
    const mayRetry = attempts < (job.opts.attempts ?? 0) && hasStartsLeft && !job.discarded && name !== 'UnrecoverableError';
    if (postponements.test(name) || dataProperty(error, 'message') === 'bullmq:rateLimitExceeded') handling.end('skipped');
    else if (mayRetry && !builtInBackoffs.includes(job.opts.backoff?.type)) undecided.set(handling, { error });
    else handling.end(mayRetry ? 'retried' : 'failed', error);
  };
  return { returned: () => handling.returned(), fulfilled: () => handling.fulfilled(), rejected };
}

function idOf({ queueQualifiedName, id, timestamp }: Job): Id {
  return [`${queueQualifiedName}`, `${id}`, timestamp];
}

function textOf(name: unknown): string {
  return typeof name === 'string' ? name : '';
}

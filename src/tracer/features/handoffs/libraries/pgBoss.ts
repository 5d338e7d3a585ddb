// Describes pg-boss. A handler gets a batch of jobs. `insert` learns no ids unless the user asks for them, so its jobs also have payloads.

import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { dataProperty } from '../../../base/properties.ts';
import { makeRoom } from '../../../base/refusals.ts';
import type { Handoffs } from '../handoffs.ts';
import type { Id } from '../items.ts';
import type { Library } from '../library.ts';
import { jsonPayloadOf } from '../payloads.ts';
import { type Sent, settleWith } from '../sent.ts';

interface Manager {
  readonly queues?: Readonly<Record<string, { readonly retryLimit?: number } | undefined>> | null;
}

interface Job {
  readonly id: string;
  readonly name: string;
  readonly data: unknown;
  /** Most of these need `includeMetadata`. Version 9 has no capitals. */
  readonly retryCount?: number;
  readonly retrycount?: number;
  readonly retryLimit?: number;
  readonly retrylimit?: number;
}

interface Request {
  readonly name: string;
  readonly options?: { readonly singletonNextSlot?: boolean };
}

interface Inserted {
  readonly rows: readonly { readonly id: string }[];
}

const file = /\/(?:dist|src)\/manager\.js$/;
const handling = /#processJobs|onFetch/;
/** By the request or the list of jobs that the library passes on. */
const sends = new SafeWeakMap<object, readonly (Sent | undefined)[]>();
/** By id: how often a job has failed in this thread, for the versions that don't count its attempts. */
const failures = new Map<string, number>();
const maxFailures = 10_000;

export const pgBoss: Library = {
  name: 'pg-boss',
  kind: 'job',
  packages: { 'pg-boss': ['9.0', '13'] },
  points: [
    {
      // From version 11 on, the statement follows an `await`, after which the stack may lack the user's line.
      file,
      inside: /createJob/,
      values: 'arguments[0]',
      start(handoffs, [request]: [Request | string]) {
        if (typeof request === 'object') sends.set(request, [send(handoffs, request.name)]);
      },
    },
    {
      file,
      inside: /#?createJob/,
      call: /insert|db\.executeSql/,
      isAwaited: true,
      values: "typeof request === 'object' ? request : name",
      start(handoffs, [request]: [Request | string]) {
        const sent = typeof request === 'string' ? send(handoffs, request) : sends.get(request)?.[0];
        const hasSecondTry = typeof request === 'object' && request.options?.singletonNextSlot;
        return {
          fulfilled: ({ rows }: Inserted) => (rows[0] || !hasSecondTry) && sent?.settle(idOf(rows[0])),
          rejected: (error) => sent?.fail(error),
        };
      },
    },
    {
      file,
      inside: /insert/,
      // A function within `createJob` has the same name.
      values: "typeof jobs === 'object' && jobs, arguments[0]",
      start(handoffs, [jobs, name]: [unknown, unknown]) {
        if (Array.isArray(jobs))
          sends.set(
            jobs,
            jobs.map((job) => insert(handoffs, typeof name === 'string' ? name : dataProperty(job, 'name'), job)),
          );
      },
    },
    {
      file,
      inside: /#?insert/,
      call: /db\.executeSql.*/,
      isAwaited: true,
      values: 'jobs',
      start: (_, [jobs]: [readonly unknown[]]) =>
        settleWith(sends.get(jobs) ?? [], ({ rows }: Inserted, at) => (rows.length === jobs.length ? idOf(rows[at]) : undefined)),
    },
    {
      file,
      inside: handling,
      call: /callback/,
      values: 'this, callback',
      start(handoffs, [manager, handler]: [Manager, unknown], [taken]: [Job | Job[]]) {
        const jobs = [taken].flat();
        if (jobs.length === 0 || isInternal(jobs[0]!.name)) return undefined;
        const payloadOf = (job: Job): Id | undefined => (handoffs.hashesPayloads ? jsonPayloadOf(job.data) : undefined);
        return handoffs.handle({
          items: jobs.map((job) => ({ channel: job.name, id: idOf(job), payload: payloadOf(job), attempt: attemptOf(job) })),
          handler,
          key: [taken],
          willRetry: () => noteFailure(manager, jobs),
        });
      },
    },
    {
      // A handler that has failed has ended by the time that this call fails.
      file,
      inside: handling,
      call: /(?:\(0,\w+\.)?resolveWithinSeconds\)?/,
      values: "this, typeof job === 'object' ? job : jobs",
      start: (handoffs, [manager, taken]: [Manager, Job | Job[]]) => ({
        rejected: () => handoffs.find(taken)?.expire(noteFailure(manager, [taken].flat()) ? 'retried' : 'failed'),
      }),
    },
  ],
};

function send(handoffs: Handoffs, name: string): Sent | undefined {
  return isInternal(name) ? undefined : handoffs.send({ channel: name, awaitsId: true });
}

function insert(handoffs: Handoffs, name: unknown, job: unknown): Sent | undefined {
  if (typeof name !== 'string' || isInternal(name)) return undefined;
  const payload = handoffs.hashesPayloads ? jsonPayloadOf(dataProperty(job, 'data')) : undefined;
  return handoffs.send({ channel: name, payload, awaitsId: true });
}

/** @returns whether the jobs are known to be retried. Without `includeMetadata`, only the limit of their queue is. */
function noteFailure({ queues }: Manager, jobs: readonly Job[]): boolean {
  makeRoom(failures, maxFailures, null);
  for (const { id } of jobs) failures.set(id, (failures.get(id) ?? 0) + 1);
  return jobs.every((job) => (retriesOf(job) ?? Infinity) < (job.retryLimit ?? job.retrylimit ?? queues?.[job.name]?.retryLimit ?? 0));
}

function attemptOf(job: Job): number {
  return (retriesOf(job) ?? failures.get(job.id) ?? -1) + 1;
}

function retriesOf(job: Job): number | undefined {
  return job.retryCount ?? job.retrycount;
}

function idOf(row: { readonly id: string } | undefined): Id | undefined {
  return row && [`${row.id}`];
}

function isInternal(queue: string): boolean {
  return queue.startsWith('__pgboss__');
}

// pg-boss. A handler gets a batch of jobs. `insert` learns no ids unless the user asks for them, so its jobs also have payloads.

import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { dataProperty, isObject } from '../../../base/properties.ts';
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
  readonly data: unknown;
  readonly retryCount?: number;
  /** Only with `includeMetadata`. */
  readonly retryLimit?: number;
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

export const pgBoss: Library = {
  name: 'pg-boss',
  kind: 'job',
  packages: { 'pg-boss': ['10.0', '13'] },
  points: [
    {
      file,
      inside: /createJob/,
      values: 'request',
      start(handoffs, [request]: [Request]) {
        if (!isObject(request) || isInternal(request.name)) return;
        sends.set(request, [handoffs.send({ channel: request.name, awaitsId: true })]);
      },
    },
    {
      file,
      inside: /#?createJob/,
      call: /insert|db\.executeSql/,
      isAwaited: true,
      values: 'request',
      start(_, [request]: [Request]) {
        const sent = isObject(request) ? sends.get(request)?.[0] : undefined;
        // A debounced job gets a second try.
        const settle = ({ rows }: Inserted): unknown => (rows[0] || !request.options?.singletonNextSlot) && sent?.settle(idOf(rows[0]));
        return { fulfilled: settle, rejected: (error) => sent?.fail(error) };
      },
    },
    {
      file,
      inside: /insert/,
      values: 'jobs, arguments[0]',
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
      values: 'this, name, callback',
      start(handoffs, [manager, name, handler]: [Manager, string, unknown], [jobs]: [readonly Job[]]) {
        if (isInternal(name)) return undefined;
        const payloadOf = (job: Job): Id | undefined => (handoffs.hashesPayloads ? jsonPayloadOf(job.data) : undefined);
        return handoffs.handle({
          items: jobs.map((job) => ({ channel: name, id: idOf(job), payload: payloadOf(job), attempt: (job.retryCount ?? -1) + 1 })),
          handler,
          key: [jobs],
          willRetry: () => willRetry(manager, name, jobs),
        });
      },
    },
    {
      // A handler that has failed has ended by the time that this call fails.
      file,
      inside: handling,
      call: /(?:\(0,\w+\.)?resolveWithinSeconds\)?/,
      values: 'this, name, jobs',
      start: (handoffs, [manager, name, jobs]: [Manager, string, readonly Job[]]) => ({
        rejected: () => handoffs.find(jobs)?.expire(willRetry(manager, name, jobs) ? 'retried' : 'failed'),
      }),
    },
  ],
};

function insert(handoffs: Handoffs, name: unknown, job: unknown): Sent | undefined {
  if (typeof name !== 'string' || isInternal(name)) return undefined;
  const payload = handoffs.hashesPayloads ? jsonPayloadOf(dataProperty(job, 'data')) : undefined;
  return handoffs.send({ channel: name, payload, awaitsId: true });
}

/** Without `includeMetadata`, only the limit of the queue is known. */
function willRetry({ queues }: Manager, name: string, jobs: readonly Job[]): boolean {
  return jobs.every(({ retryCount = Infinity, retryLimit = queues?.[name]?.retryLimit ?? 0 }) => retryCount < retryLimit);
}

function idOf(row: { readonly id: string } | undefined): Id | undefined {
  return row && [`${row.id}`];
}

function isInternal(queue: string): boolean {
  return queue.startsWith('__pgboss__');
}

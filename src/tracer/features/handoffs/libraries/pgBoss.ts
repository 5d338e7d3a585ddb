// Describes pg-boss. A handler gets a batch of jobs. `insert` learns no ids unless the user asks for them, so its jobs also have payloads.

import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { util } from '../../../base/nodeUtil.ts';
import { dataProperty } from '../../../base/properties.ts';
import type { Handoffs } from '../handoffs.ts';
import type { Id, Outgoing } from '../items.ts';
import type { Library } from '../library.ts';
import { jsonPayloadOf } from '../payloads.ts';
import { type Sent, settleWith } from '../sent.ts';
import {
  commitAttempts,
  expireAttempts,
  failAttempts,
  type Job,
  type Manager,
  observeCompletion,
  observeFailure,
  startAttempts,
} from './pgBossAttempts.ts';

interface Request {
  readonly name: string;
  readonly options?: { readonly singletonNextSlot?: boolean };
}

interface Inserted {
  readonly rows: readonly { readonly id: string }[];
}

const file = /\/(?:dist|src)\/manager\.js$/;
const handling = /#processJobs|onFetch/;
const takenJobs = "typeof job === 'object' ? job : jobs";
/** By the request or the list of jobs that the library passes on. */
const sends = new SafeWeakMap<object, readonly (Sent | undefined)[]>();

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
        if (typeof request === 'object') sends.set(request, [send(handoffs, request.name, request.options)]);
      },
    },
    {
      file,
      inside: /#?createJob/,
      call: /insert|db\.executeSql/,
      isAwaited: true,
      values: "typeof request === 'object' ? request : name, options",
      start(handoffs, [request, options]: [Request | string, unknown]) {
        const sent = typeof request === 'string' ? send(handoffs, request, options) : sends.get(request)?.[0];
        const hasSecondTry = typeof request === 'object' && request.options?.singletonNextSlot;
        return {
          fulfilled({ rows: [row] }: Inserted) {
            if (row === undefined && hasSecondTry) return;
            if (row === undefined) sent?.markDuplicate();
            sent?.settle(idOf(row));
          },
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
      inside: /upsert/,
      call: /this\.#telemetry\.send/,
      isOptional: true,
      values: 'request',
      start(handoffs, [{ name, options }]: [Request]) {
        const sent = send(handoffs, name, options);
        return settleWith([sent], ({ jobs }: { jobs: readonly string[] }) => (jobs.length === 1 ? [`${jobs[0]}`] : undefined));
      },
    },
    {
      file,
      inside: /flow/,
      call: /this\.#telemetry\.send/,
      isOptional: true,
      values: 'jobs',
      start: (handoffs, [jobs]: [readonly unknown[]]) =>
        settleWith(
          jobs.map((job) => sendInFlow(handoffs, job)),
          (idsByRef: Record<string, string>, at) => [`${idsByRef[dataProperty(jobs[at], 'ref') as string]}`],
        ),
    },
    {
      file,
      inside: handling,
      call: /callback/,
      callsHandler: true,
      values: 'this, callback',
      start(handoffs, [manager, handler]: [Manager, unknown], [taken]: [Job | Job[]]) {
        const jobs = [taken].flat();
        return jobs.length === 0 || isInternal(jobs[0]!.name) ? undefined : startAttempts(handoffs, manager, jobs, handler);
      },
    },
    {
      // A handler that has failed has ended by the time that this call fails.
      file,
      inside: handling,
      call: /(?:\(0,\w+\.)?resolveWithinSeconds\)?/,
      values: `this, ${takenJobs}`,
      start: (_, [manager, jobs]: [Manager, unknown]) => ({ rejected: () => expireAttempts(manager, jobs) }),
    },
    {
      file,
      inside: handling,
      call: /this\.complete/,
      values: `this, ${takenJobs}, typeof transaction === 'object' && transaction !== null`,
      start: (_, [manager, jobs, isInTransaction]: [Manager, unknown, boolean]) => observeCompletion(manager, jobs, isInTransaction),
    },
    {
      file,
      inside: handling,
      call: /transaction\.commit/,
      isOptional: true,
      values: 'this, jobs',
      start: (_, [manager, jobs]: [Manager, unknown]) => ({ fulfilled: () => commitAttempts(manager, jobs) }),
    },
    {
      // It also sees the calls of a handler that completes its own jobs.
      file,
      inside: /complete/,
      call: /this\.#telemetry\.settle/,
      isOptional: true,
      values: 'this, id, options',
      start: (_, [manager, jobs, options]: [Manager, unknown, unknown]) =>
        observeCompletion(manager, jobs, dataProperty(options, 'db') !== undefined),
    },
    {
      file,
      inside: handling,
      call: /this\.fail/,
      values: `this, ${takenJobs}`,
      start: (_, [manager, jobs]: [Manager, unknown]) => observeFailure(manager, jobs),
    },
    {
      file,
      inside: /fail/,
      values: 'this, id, data',
      start: (_, [manager, jobs, output]: [Manager, unknown, unknown]) => failAttempts(manager, jobs, errorIn(output)),
    },
    {
      file,
      call: /this\.#completeWithOutputs/,
      isOptional: true,
      values: 'this',
      start: (_, [manager]: [Manager], [, items]: [string, unknown]) => observeCompletion(manager, items, false),
    },
    {
      file,
      inside: /#failWithOutputs/,
      isOptional: true,
      values: 'this, items, arguments[2]',
      start(_, [manager, items, isFinal]: [Manager, readonly { readonly output: unknown }[], boolean | undefined]) {
        for (const item of items) failAttempts(manager, item, errorIn(item.output), isFinal);
      },
    },
  ],
};

function send(handoffs: Handoffs, name: unknown, options: unknown, traits: Partial<Outgoing> = {}): Sent | undefined {
  if (typeof name !== 'string' || isInternal(name)) return undefined;
  const retryLimit = dataProperty(options, 'retryLimit');
  const maxAttempts = Number.isSafeInteger(retryLimit) ? Math.max(0, Number(retryLimit)) + 1 : undefined;
  return handoffs.send({ channel: name, awaitsId: true, delayMs: delayOf(dataProperty(options, 'startAfter')), maxAttempts, ...traits });
}

function insert(handoffs: Handoffs, name: unknown, job: unknown): Sent | undefined {
  return send(handoffs, name, job, { payload: handoffs.hashesPayloads ? jsonPayloadOf(dataProperty(job, 'data')) : undefined });
}

function sendInFlow(handoffs: Handoffs, job: unknown): Sent | undefined {
  const waitsForOthers = Number(dataProperty(dataProperty(job, 'dependsOn'), 'length')) > 0;
  return send(handoffs, dataProperty(job, 'name'), dataProperty(job, 'options'), { waitsForOthers });
}

/** `startAfter`: seconds or a date, perhaps as a string. The result is 0 for an interval of Postgres, such as `1 hour`. */
function delayOf(startAfter: unknown): number {
  if (util.types.isDate(startAfter)) return startAfter.getTime() - Date.now();
  if (typeof startAfter !== 'string' && typeof startAfter !== 'number') return 0;
  const isDate = /^\d{4}-\d\d-\d\d/.test(`${startAfter}`);
  return isDate ? Date.parse(`${startAfter}`) - Date.now() : Number(startAfter) * 1000 || 0;
}

/** Any other output of a failed job is its data. */
function errorIn(output: unknown): unknown {
  return util.types.isNativeError(output) ? output : undefined;
}

function idOf(row: { readonly id: string } | undefined): Id | undefined {
  return row && [`${row.id}`];
}

function isInternal(queue: string): boolean {
  return queue.startsWith('__pgboss__');
}

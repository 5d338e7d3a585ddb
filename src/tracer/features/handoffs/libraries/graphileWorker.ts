// Graphile Worker. A job that replaces another one by its key keeps the id, and gets the next revision.

import { util } from '../../../base/nodeUtil.ts';
import { dataProperty } from '../../../base/properties.ts';
import type { Handoffs } from '../handoffs.ts';
import { retriesOfLimit } from '../injectedJobs.ts';
import type { Id } from '../items.ts';
import type { Library } from '../library.ts';
import { type Sent, settleWith } from '../sent.ts';

interface Job {
  readonly id: string;
  readonly task_identifier: string;
  readonly created_at: unknown;
  readonly revision: number;
  readonly attempts: number;
  readonly max_attempts: number;
}

interface JobEvent {
  readonly job: Job;
  readonly error?: unknown;
  readonly batchJobErrors?: readonly unknown[];
}

const worker = /\/dist\/worker\.js$/;
const helpers = /\/dist\/helpers\.js$/;

export const graphileWorker: Library = {
  name: 'Graphile Worker',
  kind: 'job',
  packages: { 'graphile-worker': ['0.16', '0.19'] },
  points: [
    {
      file: helpers,
      inside: /makeAddJob/,
      call: /withPgClient/,
      values: 'identifier, spec',
      start(handoffs, [task, spec]: [unknown, unknown]) {
        const keepsOlderJob = dataProperty(spec, 'jobKeyMode') === 'unsafe_dedupe';
        const sent = send(handoffs, task, spec);
        return settleWith([sent], (job: Job) => (keepsOlderJob && job.revision > 0 ? void sent?.markDuplicate() : idOf(job)));
      },
    },
    {
      file: helpers,
      inside: /makeAddJobs/,
      call: /withPgClient/,
      isOptional: true,
      values: 'jobSpecs',
      start(handoffs, [specs]: [unknown]) {
        const sends = Array.isArray(specs) ? specs.map((spec) => send(handoffs, dataProperty(spec, 'identifier'), spec)) : [];
        return settleWith(sends, (jobs: readonly Job[], at) => jobs[at] && idOf(jobs[at]));
      },
    },
    {
      file: worker,
      call: /task/,
      callsHandler: true,
      values: 'job, task',
      start: (handoffs, [job, handler]: [Job, unknown]) =>
        handoffs.handle({
          items: [{ channel: job.task_identifier, id: idOf(job), attempt: job.attempts }],
          handler,
          key: [job],
          isSettledByLibrary: true,
          findRetries: () => retriesOfLimit(job.attempts < job.max_attempts),
        }),
    },
    {
      // A task can return a list of promises, which the worker awaits before it emits the verdict.
      file: worker,
      call: /events\.emit|safeEmit|\(0,\w+\.safeEmit\)/,
      start: (handoffs, _, args: readonly unknown[]) => settle(handoffs, args.at(-2), args.at(-1) as JobEvent),
    },
  ],
};

function send(handoffs: Handoffs, task: unknown, spec: unknown): Sent | undefined {
  if (typeof task !== 'string') return undefined;
  const replaces = dataProperty(spec, 'jobKeyMode') === 'unsafe_dedupe' ? undefined : dataProperty(spec, 'jobKey');
  return handoffs.send({ channel: task, awaitsId: true, isUnique: true, replaces });
}

function settle(handoffs: Handoffs, name: unknown, event: JobEvent): void {
  if (name === 'job:success') handoffs.find(event.job)?.settle('succeeded');
  if (name !== 'job:error') return;
  const { job, error, batchJobErrors } = event;
  handoffs.find(job)?.settle(job.attempts < job.max_attempts ? 'retried' : 'failed', batchJobErrors?.[0] ?? error);
}

/** The ids of two databases can be equal. */
function idOf({ id, created_at: created, revision }: Job): Id {
  return [`${id}`, util.types.isDate(created) ? created.getTime() : '', revision];
}

// The attempts of pg-boss's jobs. The library settles each job of a batch by its id, and so can the handler.

import type { Retries } from '../../../../model/schedule/retries.ts';
import type { ActivityOutcome } from '../../../../model/vocabulary.ts';
import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { dataProperty } from '../../../base/properties.ts';
import { makeRoom } from '../../../base/refusals.ts';
import type { Handling } from '../handling.ts';
import type { Handoffs } from '../handoffs.ts';
import { retriesOfLimit } from '../injectedJobs.ts';
import type { CallObserver } from '../items.ts';
import { jsonPayloadOf } from '../payloads.ts';

export interface Manager {
  readonly queues?: Readonly<Record<string, { readonly retryLimit?: number } | undefined>> | null;
}

export interface Job {
  readonly id: string;
  readonly name: string;
  readonly data: unknown;
  /** Most of these need `includeMetadata`. Version 9 has no capitals. */
  readonly retryCount?: number;
  readonly retrycount?: number;
  readonly retryLimit?: number;
  readonly retrylimit?: number;
}

/** Version 9 has `updated`, and only the latest versions have the ids. */
interface Completion {
  readonly affected?: number;
  readonly updated?: number;
  readonly settled?: readonly string[];
}

interface Attempt {
  readonly id: string;
  readonly handling: Handling;
  readonly item: number;
  readonly retries: number | undefined;
  /** Without `includeMetadata`, only the limit of its queue is known. */
  readonly hasRetriesLeft: boolean;
  isCompleted: boolean;
  /** Set while the worker fails it. The response then shows whether the job was still active. */
  failing?: { readonly outcome: ActivityOutcome; readonly error?: unknown };
}

/** The attempts without a verdict, by manager and id. */
const open = new SafeWeakMap<Manager, Map<unknown, Attempt>>();
/** How often each job has failed in this thread, for the versions that don't count its attempts. */
const failures = new Map<string, number>();
const maxFailures = 10_000;

export function startAttempts(handoffs: Handoffs, manager: Manager, jobs: readonly Job[], handler: unknown): Handling {
  if (!open.has(manager)) open.set(manager, new Map());
  const attempts = open.get(manager)!;
  // An earlier attempt that is still open has lost its claim.
  for (const earlier of jobs.flatMap(({ id }) => attempts.get(id) ?? [])) {
    earlier.handling.expire();
    settle(manager, earlier, 'retried');
  }

  const items = jobs.map((job) => ({
    channel: job.name,
    id: [`${job.id}`],
    payload: handoffs.hashesPayloads ? jsonPayloadOf(job.data) : undefined,
    attempt: (retriesOf(job) ?? failures.get(job.id) ?? -1) + 1,
  }));
  const findRetries = (): Retries => retriesOfLimit(jobs.every(mayBeRetried));
  const handling = handoffs.handle({ items, handler, isSettledByLibrary: true, findRetries });
  for (const [item, job] of jobs.entries()) {
    const retries = retriesOf(job);
    const limit = job.retryLimit ?? job.retrylimit ?? manager.queues?.[job.name]?.retryLimit ?? 0;
    attempts.set(job.id, { id: job.id, handling, item, retries, hasRetriesLeft: (retries ?? Infinity) < limit, isCompleted: false });
  }
  return handling;
}

/** `jobs`, here and below: an id or a job, or a list of them. */
export function expireAttempts(manager: Manager, jobs: unknown): void {
  for (const { handling } of findAttempts(manager, jobs)) handling.expire();
}

export function failAttempts(manager: Manager, jobs: unknown, error: unknown, isFinal = false): void {
  for (const attempt of findAttempts(manager, jobs)) {
    makeRoom(failures, maxFailures, null);
    failures.set(attempt.id, (failures.get(attempt.id) ?? 0) + 1);
    const outcome = attempt.hasRetriesLeft && !isFinal ? 'retried' : 'failed';
    if (attempt.failing === undefined) settle(manager, attempt, outcome, error);
    else attempt.failing = { outcome, error };
  }
}

/** Observes the call with which a worker fails its jobs. That leaves a job as it is if its handler has completed it. */
export function observeFailure(manager: Manager, jobs: unknown): CallObserver {
  const attempts = findAttempts(manager, jobs);
  for (const attempt of attempts) attempt.failing = { outcome: 'unknown' };
  const settleAll = (hasFailed: (attempt: Attempt) => boolean): void => {
    for (const attempt of attempts) {
      const { outcome, error } = attempt.failing!;
      if (hasFailed(attempt)) settle(manager, attempt, outcome, error);
      else settle(manager, attempt, attempt.isCompleted ? 'succeeded' : 'unknown');
    }
  };
  return {
    fulfilled: (response: Completion | undefined) => settleAll(changesIn(response, attempts.length)),
    rejected: () => settleAll(() => true),
  };
}

/** Returns whether a call for `count` attempts has changed the job of one of them. */
function changesIn(response: Completion | undefined, count: number): (attempt: Attempt) => boolean {
  const hasAll = (response?.affected ?? response?.updated ?? 0) >= count;
  const settled = new Set(response?.settled);
  return ({ id }) => hasAll || settled.has(id);
}

/** Observes a call that completes jobs. Within a transaction, a failure can still follow, so only its commit settles them. */
export function observeCompletion(manager: Manager, jobs: unknown, isInTransaction: boolean): CallObserver {
  const attempts = findAttempts(manager, jobs);
  return {
    fulfilled(response: Completion | undefined) {
      const isChanged = changesIn(response, attempts.length);
      for (const attempt of attempts) attempt.isCompleted ||= isChanged(attempt);
      if (!isInTransaction) commitAttempts(manager, jobs);
    },
  };
}

/** A job that was not completed has been canceled, deleted or settled by other code. */
export function commitAttempts(manager: Manager, jobs: unknown): void {
  for (const attempt of findAttempts(manager, jobs)) settle(manager, attempt, attempt.isCompleted ? 'succeeded' : 'unknown');
}

function settle(manager: Manager, attempt: Attempt, outcome: ActivityOutcome, error?: unknown): void {
  const attempts = open.get(manager)!;
  // The next attempt can start before the response to a failure arrives.
  if (attempts.get(attempt.id) === attempt) attempts.delete(attempt.id);
  attempt.handling.settleItem(attempt.item, outcome, error);
}

function findAttempts(manager: Manager, jobs: unknown): readonly Attempt[] {
  return [jobs].flat().flatMap((job) => {
    const attempt = open.get(manager)?.get(typeof job === 'string' ? job : dataProperty(job, 'id'));
    const retries = dataProperty(job, 'retryCount') ?? attempt?.retries;
    return attempt !== undefined && retries === attempt.retries ? [attempt] : [];
  });
}

/** Without `includeMetadata`, the limit of a job is unknown. */
function mayBeRetried(job: Job): boolean {
  return (retriesOf(job) ?? 0) < (job.retryLimit ?? job.retrylimit ?? Infinity);
}

function retriesOf(job: Job): number | undefined {
  return job.retryCount ?? job.retrycount;
}

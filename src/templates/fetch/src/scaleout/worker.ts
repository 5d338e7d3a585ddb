// A worker: takes ranges from the queue while it has room for them, and renews their locks until they are done.

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Job, Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import { mark } from '../marks.ts';
import type { Settings } from '../settings.ts';
import { heartbeatMs, keys, patiently, queueName, type RangeJob } from './redis.ts';
import { WorkerRun } from './workerRun.ts';

/** With the defaults of BullMQ, the job of a dead worker waits for a minute, and fails if that happens twice. */
const takeover = { lockDuration: 2500, stalledInterval: 500, maxStalledCount: 1000 };

/** Serves all runs that use this Redis until the signal aborts. `own` replaces the settings that depend on the machine. */
export async function work(redis: Redis, own: Pick<Settings, 'connections' | 'cache' | 'hooks'>, stop: AbortSignal): Promise<void> {
  const queue = new Worker<RangeJob>(queueName, null, { connection: redis, drainDelay: 0.5, ...takeover });
  const failed = new AbortController();
  const fail = (error: unknown) => failed.abort(error);
  const signal = AbortSignal.any([stop, failed.signal]);
  const runs = new Map<string, WorkerRun>();
  const tasks = new Set<Promise<unknown>>();

  function track(task: Promise<unknown>): void {
    tasks.add(task);
    task.then(() => tasks.delete(task), fail);
  }

  /** Returns undefined if the run has ended. */
  async function join(id: string): Promise<WorkerRun | undefined> {
    const settings = await patiently(() => redis.get(keys.settings(id)));
    if (settings === null) return undefined;
    if (runs.has(id)) return runs.get(id);
    const shared = JSON.parse(settings) as Settings;
    // Code does not travel through Redis.
    if (shared.hooks && !own.hooks) throw new Error('The run uses hooks. Start this worker with the same --hooks.');
    const run = new WorkerRun(redis, id, { ...shared, ...own, hooks: shared.hooks && own.hooks }, fail);
    runs.set(id, run);
    track(run.serve(signal).finally(() => runs.delete(id)));
    return run;
  }

  async function takeRanges(): Promise<void> {
    await queue.startStalledCheckTimer();
    while (!signal.aborted) {
      const job = await queue.getNextJob(randomUUID()).catch(() => sleep(heartbeatMs, undefined));
      if (!job) continue;
      const run = await join(job.data.run);
      track(holdRange(job, run));
      await run?.waitForRoom();
    }
  }

  // Lost connections are reopened.
  queue.on('error', () => {});
  await takeRanges().catch(fail);
  await Promise.allSettled(tasks);
  await queue.close(true);
  failed.signal.throwIfAborted();
}

/** If the lock is lost, another worker fetches the range too. That is harmless, because commits are idempotent. */
async function holdRange(job: Job<RangeJob>, run: WorkerRun | undefined): Promise<void> {
  const token = job.token!;
  const ignoreLostLock = () => {};
  if (job.stalledCounter > 0) mark(`took over the range at line ${job.data.range[0].line}`);
  const renewal = setInterval(() => job.extendLock(token, takeover.lockDuration).catch(ignoreLostLock), takeover.lockDuration / 4);
  try {
    const isDone = run === undefined || (await run.fetchRange(job.data.range));
    await (isDone ? job.moveToCompleted(null, token, false) : job.moveToWait(token)).catch(ignoreLostLock);
  } finally {
    clearInterval(renewal);
  }
}

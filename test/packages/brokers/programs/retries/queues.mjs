// The same interface for each library: runs one job until it has succeeded or has failed for good.

export const host = '127.0.0.1';
const ports = JSON.parse(process.env.PORTS);
export const redis = { host, port: ports.redis };
export const postgres = { host, port: ports.postgres, user: 'postgres' };
/** A stalled job returns after some seconds instead of a minute. */
const locks = { lockDuration: 4000, stalledInterval: 1000 };

export const queues = {
  async bullmq(name, handler, attempts, { backoff, ...options }) {
    const { Queue, Worker } = await import('bullmq');
    const queue = new Queue(name, { connection: redis });
    await queue.obliterate({ force: true });
    const worker = new Worker(name, handler, { connection: redis, ...locks, ...options, settings: { backoffStrategy: () => -1 } });
    const ended = new Promise((resolve) => worker.on('completed', resolve).on('failed', (job) => job.finishedOn && resolve()));
    await queue.add('run', {}, { attempts, backoff });
    await ended;
    await Promise.all([worker.close(), queue.close()]);
  },
  async bull(name, handler, attempts) {
    const { default: Queue } = await import('bull');
    const queue = new Queue(name, { redis, prefix: 'older', settings: { ...locks, lockRenewTime: 1000 } });
    await queue.obliterate({ force: true });
    const ended = new Promise((resolve) => queue.on('completed', resolve).on('failed', (job) => job.finishedOn && resolve()));
    queue.process(handler);
    await queue.add({}, { attempts });
    await ended;
    await queue.close();
  },
  async pgBoss(name, handler, attempts) {
    const { PgBoss } = await import('pg-boss');
    const boss = await new PgBoss({ ...postgres, schema: 'retries', supervise: false, schedule: false }).start();
    await boss.createQueue(name);
    const id = await boss.send(name, {}, { retryLimit: attempts - 1 });
    await boss.work(name, { pollingIntervalSeconds: 0.5 }, handler);
    while (!(await boss.getJobById(name, id)).completedOn) await new Promise((resolve) => setTimeout(resolve, 50));
    await boss.stop();
  },
  async graphileWorker(name, handler, attempts) {
    const { run, Logger } = await import('graphile-worker');
    const connectionString = `postgres://postgres@${host}:${postgres.port}`;
    const logger = new Logger(() => () => {});
    const runner = await run({ connectionString, logger, pollInterval: 100, noHandleSignals: true, taskList: { [name]: handler } });
    const ended = new Promise((resolve) => runner.events.on('job:success', resolve).on('job:failed', resolve));
    await runner.addJob(name, {}, { maxAttempts: attempts });
    await ended;
    await runner.stop();
  },
};

// The verdicts are from the stream of events that the scripts of BullMQ write.

import { setTimeout as sleep } from 'node:timers/promises';
import { DelayedError, FlowProducer, Queue, UnrecoverableError, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { each, host, ports, report, sendCases, until } from './cases.mjs';

class Refused extends UnrecoverableError {}
class Later extends DelayedError {}
const connection = { host, port: ports.redis };
const redis = new Redis(connection);
const queue = new Queue('cases', { connection });
const tries = new Map();
const handlers = {
  error: (_, isFirst) => isFirst && Promise.reject(new Error('busy')),
  final: () => Promise.reject(new Refused('no')),
  unstorable: () => 1n,
  child: () => Promise.reject(new Error('no')),
  expiry: (job, isFirst) => isFirst && redis.del(`bull:cases:${job.id}:lock`),
  manual: (job, _, token) => job.moveToFailed(new Refused('by hand'), token),
  async completed(job, _, token) {
    await job.moveToCompleted('early', token, false);
    throw new Error('too late');
  },
  async postponed(job, isFirst, token) {
    if (!isFirst) return;
    await job.moveToDelayed(Date.now() + 10, token);
    throw Object.assign(new Later(), { name: 'Later' });
  },
};
async function handle(job, token) {
  tries.set(job.id, (tries.get(job.id) ?? 0) + 1);
  return handlers[job.name]?.(job, tries.get(job.id) === 1, token);
}

const deduplication = { id: 'one', replace: true };
const children = [{ name: 'child', queueName: 'parts', opts: { failParentOnFailure: true } }];
const addOnce = (name) => queue.add(name, {}, { deduplication: { id: name } });
const replaced = Promise.withResolvers();
const jobs = await sendCases({
  ...each(['success', 'error', 'final', 'unstorable', 'expiry', 'postponed', 'manual', 'completed'], (name) =>
    queue.add(name, {}, { attempts: 2 }),
  ),
  parent: async (name) => (await new FlowProducer({ connection }).add({ name, queueName: 'cases', children })).job,
  // A job is told from its duplicate by the millisecond of its creation.
  twice: (name) =>
    addOnce(name)
      .then(() => sleep(2))
      .then(() => addOnce(name)),
  replaced: (name) => queue.add(name, {}, { deduplication, delay: 600_000 }).finally(replaced.resolve),
  replacing: (name) => replaced.promise.then(() => queue.add(name, {}, { deduplication, delay: 1 })),
});
const workers = ['cases', 'parts'].map((name) => new Worker(name, handle, { connection, stalledInterval: 200 }).on('error', () => {}));
await until(async () => (await queue.getJobCountByTypes('completed', 'failed')) === Object.keys(jobs).length - 1);
await Promise.all(workers.map((worker) => worker.close()));

const entries = await redis.xrange('bull:cases:events', '-', '+');
const verdicts = { completed: 'succeeded', failed: 'failed', waiting: 'retried', delayed: 'skipped' };
function verdictsOfJob({ id }) {
  const events = entries.flatMap(([, fields]) => (fields[fields.indexOf('jobId') + 1] === id ? [fields[1]] : []));
  return events.flatMap((event, at) => (event === 'active' ? [verdicts[events.slice(at).find((next) => next in verdicts)]] : []));
}
report(Object.fromEntries(Object.entries(jobs).map(([name, job]) => [name, verdictsOfJob(job)])));

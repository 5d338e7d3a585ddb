// The verdicts are from the rows of the jobs.

import { once } from 'node:events';
import { PgBoss } from 'pg-boss';
import { each, host, ports, report, sendCases, until, verdictsOf } from './cases.mjs';

const boss = await new PgBoss({ host, port: ports.postgres, user: 'postgres', supervise: false, schedule: false }).start();
const statuses = { kept: 'completed', dropped: 'deadletter' };
const throwLate = () => Promise.reject(new Error('too late'));
/** By queue: its limit of retries, the options of its worker, and its handler. */
const queues = {
  success: [0, {}, async () => {}],
  error: [0, {}, async ([job]) => job.retryCount === 0 && Promise.reject(new Error('busy'))],
  final: [3, {}, () => Promise.reject(new Error('no'))],
  expiry: [0, {}, ([job]) => once(job.signal, 'abort').then(() => new Promise(setImmediate))],
  manual: [0, {}, ([job]) => boss.fail(job.name, job.id)],
  completed: [0, {}, ([job]) => boss.complete(job.name, job.id).then(throwLate)],
  ownDatabase: [0, {}, ([job]) => boss.complete(job.name, job.id, null, { db: boss.getDb() }).then(throwLate)],
  rolledBack: [0, { transactional: true }, ([job], db) => boss.complete(job.name, job.id, null, { db }).then(throwLate)],
  committed: [0, { transactional: true }, async () => {}],
  aborted: [0, { transactional: true }, (_, db) => db.executeSql('SELECT 1 / 0').catch(() => {})],
  batch: [
    1,
    { batchSize: 3, perJobResults: true },
    async (jobs) => jobs.map(({ id, data, retryCount }) => ({ id, status: statuses[data.name] ?? (retryCount ? 'completed' : 'failed') })),
  ],
};
for (const [name, [retryLimit]] of Object.entries(queues)) await boss.createQueue(name, { retryLimit });

const inBatch = ['kept', 'dropped', 'repeated'];
const options = { error: { retryLimit: 1 }, final: { retryLimit: 0 }, expiry: { expireInSeconds: 1 }, success: { startAfter: 1 } };
const id = crypto.randomUUID();
const sendOnce = () => boss.send('success', {}, { id });
const sent = await sendCases({
  ...each(
    Object.keys(queues).filter((name) => name !== 'batch'),
    async (name) => [name, await boss.send(name, {}, options[name] ?? {})],
  ),
  ...each(inBatch, async (name) => ['batch', await boss.send('batch', { name })]),
  flow: async () => [
    'success',
    (
      await boss.flow([
        { ref: 'a', name: 'success' },
        { ref: 'b', name: 'committed', dependsOn: ['a'] },
      ])
    ).a,
  ],
  twice: async () => ['success', await sendOnce().finally(sendOnce)],
  upsert: async () => ['success', (await boss.upsert('success', {}, { singletonKey: 'one' })).jobs[0]],
});
for (const [name, [, own, handler]] of Object.entries(queues)) await boss.work(name, { pollingIntervalSeconds: 0.5, ...own }, handler);

const verdicts = {};
for (const [name, [queue, jobId]] of Object.entries(sent))
  await until(async () => {
    const { state, retryCount } = await boss.getJobById(queue, jobId);
    verdicts[name] = verdictsOf(retryCount + 1, state === 'completed');
    return state === 'completed' || state === 'failed';
  });
await boss.stop();
report(verdicts);

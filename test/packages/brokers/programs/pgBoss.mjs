// pg-boss, with batches. Each fifth order is inserted without learning its id.

import { PgBoss } from 'pg-boss';
import { finished, host, isWorker, ports, ready, startWorker, takeOrders, work } from './flows.mjs';

const start = () => new PgBoss({ host, port: ports.postgres, user: 'postgres', supervise: false, schedule: false }).start();
if (isWorker) {
  const boss = await start();
  await boss.createQueue('payments');
  await boss.work('payments', { batchSize: 30, pollingIntervalSeconds: 0.5 }, async (jobs) => {
    await Promise.all(jobs.map(({ data }) => work(data.order)));
    jobs.forEach(finished);
  });
  ready(0, () => boss.offWork('payments'));
} else {
  const worker = await startWorker();
  const boss = await start();
  await takeOrders(async (order) => {
    if (order % 5 === 0)
      await boss.insert('payments', [{ data: { order, at: new Date(0) } }]); // sends
    else await boss.send('payments', { order }); // sends
  });
  await worker.end();
}

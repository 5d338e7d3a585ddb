// Graphile Worker. One job has no further attempt.

import { Logger, makeWorkerUtils, run } from 'graphile-worker';
import { finished, host, isWorker, ports, ready, startWorker, takeOrders, unlucky, work } from './flows.mjs';

const options = { connectionString: `postgres://postgres@${host}:${ports.postgres}/postgres`, logger: new Logger(() => () => {}) };
if (isWorker) {
  async function charge({ order }) {
    await work(order);
    finished();
    if (order === unlucky) throw new RangeError('declined');
  }
  await run({ ...options, concurrency: 5, noHandleSignals: true, crontab: '', taskList: { charge } });
  ready();
} else {
  const worker = await startWorker();
  const utils = await makeWorkerUtils(options);
  await takeOrders(async (order) => {
    if (order % 5 === 1)
      await utils.addJobs([{ identifier: 'charge', payload: { order } }]); // sends
    else await utils.addJob('charge', { order }, { maxAttempts: 1 }); // sends
  });
  await worker.end();
}

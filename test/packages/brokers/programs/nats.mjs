// Core NATS. A callback and a loop each get every message.

import { connect, headers } from '@nats-io/transport-node';
import { finished, host, isWorker, payloadOf, ports, ready, startWorker, takeOrders, work } from './flows.mjs';

const connection = await connect({ servers: `${host}:${ports.nats}` });
async function handle(message) {
  await work(Number(message.headers.get('order')));
  finished();
}
if (isWorker) {
  connection.subscribe('shop.*.paid', { callback: (_, message) => handle(message) });
  const messages = connection.subscribe('shop.*.paid');
  await connection.flush();
  ready();
  for await (const message of messages) await handle(message);
} else {
  const worker = await startWorker(200);
  await takeOrders((order) => {
    const own = headers();
    own.set('order', `${order}`);
    connection.publish('shop.4711.paid', payloadOf(order), { headers: own }); // sends
  });
  await worker.end();
}

// JetStream, with a loop over prefetched messages, a callback, and single pulls. The loop puts one message back.

import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, headers } from '@nats-io/transport-node';
import { finished, host, isWorker, payloadOf, ports, ready, startWorker, takeOrders, unlucky, work } from './flows.mjs';

const connection = await connect({ servers: `${host}:${ports.nats}` });
const client = jetstream(connection);
async function handle(message, putsBack = false) {
  const order = Number(message.headers.get('order'));
  await work(order);
  if (putsBack && order === unlucky && !message.redelivered) return message.nak();
  message.ack();
  finished();
}
async function pull(consumer) {
  for (;;) {
    const message = await consumer.next();
    if (message !== null) await handle(message);
  }
}
if (isWorker) {
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], storage: 'memory' });
  const consumerOf = async (name) => {
    await manager.consumers.add('ORDERS', { durable_name: name, ack_policy: 'explicit', ack_wait: 600e9 });
    return client.consumers.get('ORDERS', name);
  };
  await (await consumerOf('callback')).consume({ callback: handle });
  pull(await consumerOf('pull'));
  const messages = await (await consumerOf('loop')).consume();
  ready();
  for await (const message of messages) await handle(message, true);
} else {
  const worker = await startWorker(300);
  await takeOrders(async (order) => {
    const own = headers();
    own.set('order', `${order}`);
    await client.publish('orders.paid', payloadOf(order), { headers: own, timeout: 60_000 }); // sends
  });
  await worker.end();
}

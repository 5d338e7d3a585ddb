// RabbitMQ. The listener returns no promise, and puts one message back. Each tenth equal payload has a `traceparent`.

import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import amqp from 'amqplib';
import { finished, host, isWorker, payloadOf, ports, ready, startWorker, takeOrders, unlucky, work } from './flows.mjs';

const channel = await (await amqp.connect(`amqp://${host}:${ports.rabbitMq}`)).createChannel();
await channel.assertQueue('mail');
if (isWorker) {
  async function handle(message) {
    const { order } = message.properties.headers;
    await work(order);
    if (order === unlucky && !message.fields.redelivered) return channel.nack(message);
    channel.ack(message);
    finished();
  }
  await channel.prefetch(10);
  await channel.consume('mail', (message) => void handle(message));
  ready();
} else {
  const worker = await startWorker();
  await takeOrders(async (order) => {
    const hasParent = order >= 100 && order % 10 === 0;
    const parent = hasParent ? { traceparent: `00-${randomBytes(16).toString('hex')}-${randomBytes(8).toString('hex')}-01` } : {};
    channel.sendToQueue('mail', Buffer.from(payloadOf(order)), { headers: { order, ...parent } }); // sends
    // The request is still open when the library writes.
    await sleep(5);
  });
  await worker.end();
}

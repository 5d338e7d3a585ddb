// A producer, a worker of BullMQ and a subscriber, in three processes that exchange their orders only through Redis.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { ioredis, redis } from './setup.mjs';

const [role, name = `${['hu', 'sh'].join('')}${process.pid}`] = [process.env.ROLE, process.env.QUEUE];
const orders = 5;

if (role === 'worker') {
  const { Worker } = await import('bullmq');
  const publisher = await ioredis();
  const ship = async ({ data }) => {
    console.log(`shipped ${data.order}`);
    await publisher.publish(name, JSON.stringify(data));
  };
  await new Worker(name, ship, { connection: redis }).waitUntilReady();
  process.on('disconnect', () => process.exit()).send('ready');
} else if (role === 'subscriber') {
  const subscriber = await ioredis();
  await subscriber.subscribe(name);
  let count = 0;
  subscriber.on('message', (_channel, text) => {
    console.log(`notified ${JSON.parse(text).order}`);
    if (++count === orders) process.send('done');
  });
  process.on('disconnect', () => process.exit()).send('ready');
} else {
  const children = ['worker', 'subscriber'].map((ROLE) => fork(import.meta.filename, { env: { ...process.env, ROLE, QUEUE: name } }));
  await Promise.all(children.map((child) => once(child, 'message')));
  const done = once(children[1], 'message');
  const { Queue } = await import('bullmq');
  const queue = new Queue(name, { connection: redis });
  for (let order = 0; order < orders; order++) {
    console.log(`ordered ${order}`);
    await queue.add('ship', { order, note: name });
  }
  await done;
  await queue.close();
  for (const child of children) child.disconnect();
}

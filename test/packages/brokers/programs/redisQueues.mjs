// A list, a stream and a channel of Redis, by the number of the order. `CLIENT` is ioredis or redis.

import { finished, host, isWorker, ports, ready, startWorker, takeOrders, work } from './flows.mjs';

const prefix = `${process.env.CLIENT}${isWorker ? process.ppid : process.pid}`;
const list = `${prefix}:mails`;
const stream = `${prefix}:entries`;
const channel = `${prefix}:news`;

const clients = {
  async ioredis() {
    const client = new (await import('ioredis')).Redis(ports.redis, host);
    return {
      push: (text) => client.lpush(list, text),
      add: (text) => client.xadd(stream, '*', 'text', text),
      publish: (text) => client.publish(channel, text),
      pop: () => client.brpop(list, 0),
      popped: (reply) => reply[1],
      read: (after) => client.xread('COUNT', 10, 'BLOCK', 0, 'STREAMS', stream, after),
      entries: (reply) => reply[0][1].map(([id, fields]) => ({ id, text: fields[1] })),
      subscribe: (handle) => client.on('message', (_, text) => handle(text)).subscribe(channel),
    };
  },
  async redis() {
    const client = await (await import('redis')).createClient({ socket: { host, port: ports.redis } }).connect();
    return {
      push: (text) => client.multi().lPush(list, text).exec(),
      add: (text) => client.xAdd(stream, '*', { text }),
      publish: (text) => client.publish(channel, text),
      pop: () => client.brPop(list, 0),
      popped: (reply) => reply.element,
      read: (id) => client.xRead({ key: stream, id }, { COUNT: 10, BLOCK: 0 }),
      entries: (reply) => reply[0].messages.map(({ id, message }) => ({ id, text: message.text })),
      subscribe: (handle) => client.subscribe(channel, handle),
    };
  },
};
const connect = clients[process.env.CLIENT];

async function handle(text) {
  await work(Number(text));
  finished();
}

async function popAll(client) {
  for (;;) await handle(client.popped(await client.pop()));
}

async function readAll(client) {
  for (let after = '0'; ;) {
    const entries = client.entries(await client.read(after));
    for (const { text } of entries) await handle(text);
    after = entries.at(-1).id;
  }
}

if (isWorker) {
  void popAll(await connect());
  void readAll(await connect());
  await (await connect()).subscribe(handle);
  ready();
} else {
  const worker = await startWorker();
  const { push, add, publish } = await connect();
  await takeOrders((order) => [push, add, publish][order % 3](`${order}`));
  await worker.end();
}

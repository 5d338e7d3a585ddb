// A client orders from a server in a child process. The server prices each order in a worker, takes a lock, and appends to a file.
// Usage: node warehouse.mjs ORDERS
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { appendFile, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

const clients = 8;

function serve() {
  const worker = new Worker(import.meta.filename);
  const waiting = new Map();
  const log = `orders-${process.pid}.log`;
  let lock = Promise.resolve();
  let stock = 1e6;
  worker.on('message', ({ id, cents }) => {
    waiting.get(id)(cents);
    waiting.delete(id);
  });
  async function price(order) {
    worker.postMessage({ type: 'price', ...order });
    return await new Promise((resolve) => waiting.set(order.id, resolve));
  }
  async function reserve({ id, count }) {
    if (id % 97 === 5) throw new RangeError('Out of stock');
    stock -= count;
    await appendFile(log, `${id} ${stock}\n`);
  }
  const server = createServer(async (request, response) => {
    try {
      const order = await json(request);
      const cents = await price(order);
      const reserved = lock.then(() => reserve(order));
      lock = reserved.catch(() => {});
      await reserved;
      response.end(String(cents));
    } catch {
      response.writeHead(500).end('0');
    }
  });
  server.listen(0, '127.0.0.1', () => process.send(server.address().port));
  process.once('disconnect', async () => {
    server.close();
    await Promise.all([worker.terminate(), rm(log)]);
  });
}

async function buy(orders) {
  const server = fork(import.meta.filename, ['server']);
  const [port] = await once(server, 'message');
  let next = 0;
  let total = 0;
  async function client() {
    while (next < orders) {
      const body = JSON.stringify({ id: next++, count: 1 + (next % 3) });
      const response = await fetch(`http://127.0.0.1:${port}/orders`, { method: 'POST', body });
      const cents = Number(await response.text());
      total += cents;
    }
  }
  await Promise.all(Array.from({ length: clients }, client));
  console.log(`total ${total}`);
  server.disconnect();
}

if (!isMainThread) parentPort.on('message', ({ id, count }) => parentPort.postMessage({ type: 'priced', id, cents: count * 250 }));
else if (process.argv[2] === 'server') serve();
else await buy(Number(process.argv[2]));

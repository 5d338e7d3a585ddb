// A counter in a stand-in for Redis, behind a gateway in another process. Every second request is late, so only a hold makes two overlap.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import http from 'node:http';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { post, serve } from './serve.mjs';

const encode = (...words) => `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

async function startService() {
  const values = new Map();
  const store = createServer((socket) =>
    socket.on('data', (bytes) => {
      const [verb, key, value] = String(bytes).match(/(?<=\$\d+\r\n).+(?=\r\n)/g);
      if (verb === 'SET') values.set(key, value);
      const stored = values.get(key) ?? '0';
      socket.write(verb === 'SET' ? '+OK\r\n' : `$${stored.length}\r\n${stored}\r\n`);
    }),
  );
  await once(store.listen(0, '127.0.0.1').unref(), 'listening');

  const send = (socket, ...words) =>
    new Promise((resolve) => socket.once('data', (bytes) => resolve(String(bytes).split('\r\n')[1])).write(encode(...words)));
  let arrivals = 0;
  async function count(key) {
    const socket = connect(store.address().port, '127.0.0.1');
    await once(socket, 'connect');
    const value = await send(socket, 'GET', key);
    await send(socket, 'SET', key, String(Number(value) + 1));
    socket.end();
  }
  async function countLate(key) {
    if (arrivals++ % 3 === 1) await sleep(40);
    await count(key);
  }
  // No call of the program waits for these commands.
  function redeem(response) {
    const socket = connect(store.address().port, '127.0.0.1', () => socket.write(encode('GET', 'code')));
    socket.once('data', (bytes) => {
      if (!String(bytes).endsWith('\r\n0\r\n')) return socket.end(() => response.writeHead(401).end());
      socket.once('data', () => socket.end(() => response.end())).write(encode('SET', 'code', `user${socket.localPort}`));
    });
  }
  const plain = http.createServer((_, response) => redeem(response));
  await once(plain.listen(0, '127.0.0.1').unref(), 'listening');

  let line = Promise.resolve();
  const service = await serve({
    late: () => countLate('a'),
    forwarded: () => countLate('b'),
    mutex() {
      line = line.then(() => count('c'));
      return line;
    },
    values: (_, response) => response.end(JSON.stringify(Object.fromEntries(values))),
  });
  return { service, callbacks: `http://127.0.0.1:${plain.address().port}/callbacks` };
}

if (process.send) {
  process.send(await serve({ gateway: async () => (await post(`${process.argv[2]}/forwarded`)).status }));
  process.on('message', () => {});
} else {
  const { service, callbacks } = await startService();
  const child = fork(import.meta.filename, [service]);
  const [gateway] = await once(child, 'message');
  for (const url of [`${service}/late`, `${service}/mutex`, `${gateway}/gateway`, callbacks]) await post(url);
  console.log(await (await fetch(`${service}/values`)).text());
  child.disconnect();
}
